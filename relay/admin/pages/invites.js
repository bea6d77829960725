/** The open invitations, and the form for a new one. */

/** @import {Content} from '../dom.js' */

import {call, session} from '../api.js';
import {button, form, table} from '../controls.js';
import {h, quiet} from '../dom.js';
import {formatTime} from '../format.js';
import {show} from '../view.js';

const FIELDS = {
  note: {label: 'For whom'},
  uses: {label: 'People', type: 'number', min: 1, value: 1},
  days: {label: 'Days', type: 'number', min: 1, max: 3650, value: 7},
};

/**
 * @param {string} [newLink] The link of an invitation that was just created.
 * @returns {Promise<Content>}
 */
export async function invitesPage(newLink) {
  return [
    session.mayWrite && form(FIELDS, 'Invite', create),
    newLink && linkNotice(newLink),
    table(await call('GET /invites'), {
      columns: [
        {heading: 'invitation', cell: ({id, note}) => h('span', {}, note && `${note} `, quiet(id))},
        {heading: 'people left', cell: ({uses_left}) => uses_left, isNumber: true},
        {heading: 'expires', cell: ({expires}) => formatTime(expires)},
      ],
      actions: ({id}) => button('Withdraw', () => withdraw(id)),
      empty: 'No invitation is open.',
    }),
  ];
}

/** @param {Record<keyof typeof FIELDS, string>} values */
async function create({note, uses, days}) {
  const {link} = await call('POST /invites', {body: {note, uses: Number(uses), expires_days: Number(days)}});
  await show(() => invitesPage(link));
}

/** @param {string} id */
async function withdraw(id) {
  await call('DELETE /invites/{id}', {path: {id}});
  await show(invitesPage);
}

/** @param {string} link */
function linkNotice(link) {
  const copy = button('Copy', async () => {
    await navigator.clipboard.writeText(link);
    copy.textContent = 'Copied';
  });
  const text = 'Send this link to the new person. It is shown only once:';
  // Browsers offer the clipboard only with TLS or on loopback.
  return h('p', {class: 'made'}, text, h('code', {}, link), isSecureContext && copy);
}
