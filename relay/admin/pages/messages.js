/** Reports from users, and notices to them. */

/** @import {Content} from '../dom.js' */
/** @import {ReportSummary} from '../routes.js' */

import {call, session} from '../api.js';
import {button, form, table} from '../controls.js';
import {h} from '../dom.js';
import {formatTime} from '../format.js';
import {show} from '../view.js';

const FIELDS = {
  text: {label: 'Text', required: true, size: 50, maxlength: 2000},
  to: {label: 'To (empty for everyone)'},
};

/** @returns {Promise<Content>} */
export async function messagesPage() {
  const [reports, notices] = await Promise.all([call('GET /reports'), call('GET /notices')]);
  return [
    h('h2', {}, 'Reports'),
    table(reports, {
      columns: [
        {heading: 'time', cell: ({created}) => formatTime(created)},
        {heading: 'by', cell: ({by}) => by ?? 'deleted'},
        {heading: 'about', cell: ({about, about_account}) => about ?? about_account},
        {heading: 'reason and quoted messages (not verified)', cell: reasonCell},
      ],
      actions: ({id}) => button('Close', () => call('POST /reports/{id}/close', {path: {id}}).then(reload)),
      empty: 'No reports.',
    }),
    h('h2', {}, 'Notices'),
    session.mayWrite && form(FIELDS, 'Send', sendNotice),
    table(notices, {
      columns: [
        {heading: 'time', cell: ({created}) => formatTime(created)},
        {heading: 'to', cell: ({to}) => to ?? 'everyone'},
        {heading: 'text', cell: ({text}) => text},
      ],
      actions: ({id}) => button('Withdraw', () => call('DELETE /notices/{id}', {path: {id}}).then(reload)),
    }),
  ];
}

const reload = () => show(messagesPage);

/** @param {Record<keyof typeof FIELDS, string>} values */
const sendNotice = ({text, to}) => call('POST /notices', {body: {text, to: to.trim() || null}}).then(reload);

/** @param {ReportSummary} report */
function reasonCell({why, messages}) {
  const quoted = messages.map(({at, text}) => h('p', {class: 'quiet'}, `${formatTime(at)}: ${text}`));
  return h('span', {}, why, quoted);
}
