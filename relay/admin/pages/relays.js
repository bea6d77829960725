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
        {heading: 'status', cell: ({state}) => state.is.replaceAll('-', ' ')},
        {heading: 'queued', cell: ({backlog}) => backlog.reduce((sum, lane) => sum + lane.items, 0), isNumber: true},
        {heading: 'last error', cell: ({last_error}) => last_error},
      ],
      actions: (peer) => button(peer.rule ? `Remove rule (${peer.rule.rule})` : 'Deny', () => toggleRule(peer)),
      empty: 'No other relays are known yet.',
    }),
  ];
}

/** @param {PeerSummary} peer */
async function toggleRule({domain, rule}) {
  const path = {domain};
  const question = `Deny ${domain}? Its users and yours cannot exchange messages until you allow the relay again.`;
  if (rule) await call('DELETE /peers/{domain}/rule', {path});
  else if (confirm(question)) await call('PUT /peers/{domain}/rule', {path, body: {rule: 'deny'}});
  await show(relaysPage);
}
