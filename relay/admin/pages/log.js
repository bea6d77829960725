/** What administrators have changed. */

/** @import {LogEntry} from '../routes.js' */

import {call} from '../api.js';
import {table} from '../controls.js';
import {h, quiet} from '../dom.js';
import {formatTime} from '../format.js';

export async function logPage() {
  return [
    table(await call('GET /log'), {
      columns: [
        {heading: 'time', cell: ({at}) => formatTime(at)},
        {heading: 'who', cell: ({who}) => who},
        {heading: 'request', cell: ({request, detail}) => h('span', {}, request, detail && quiet(` ${detail}`))},
        {heading: 'result', cell: resultCell},
      ],
      empty: 'No changes yet.',
    }),
  ];
}

/** @param {LogEntry} entry */
function resultCell({done, unfinished}) {
  if (done) return 'done';
  return unfinished ? 'result unknown' : 'rejected';
}
