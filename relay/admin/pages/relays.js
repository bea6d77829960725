/** The other relays, and the rules for them. */

/** @import {Content} from '../dom.js' */
/** @import {PeerSummary} from '../routes.js' */

import {call} from '../api.js';
import {button, table} from '../controls.js';
import {show} from '../view.js';

/** @returns {Promise<Content>} */
export async function relaysPage() {
  return [
    table(await call('GET /peers'), {
      columns: [
        {heading: 'relay', cell: ({domain}) => domain},
        {heading: 'state', cell: ({state}) => state.is.replaceAll('-', ' ')},
        {heading: 'waiting', cell: ({backlog}) => backlog.reduce((sum, lane) => sum + lane.items, 0), isNumber: true},
        {heading: 'last error', cell: ({last_error}) => last_error},
      ],
      actions: (peer) => button(peer.rule ? `Remove the rule (${peer.rule.rule})` : 'Deny', () => toggleRule(peer)),
      empty: 'This relay knows no other relay yet.',
    }),
  ];
}

/** @param {PeerSummary} peer */
async function toggleRule({domain, rule}) {
  const path = {domain};
  const question = `Deny ${domain}? No message passes between its users and yours until you allow it again.`;
  if (rule) await call('DELETE /peers/{domain}/rule', {path});
  else if (confirm(question)) await call('PUT /peers/{domain}/rule', {path, body: {rule: 'deny'}});
  await show(relaysPage);
}
