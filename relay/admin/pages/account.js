/** One account: its suspension, quota and deletion, and the help for an owner who has lost devices. */

/** @import {Content} from '../dom.js' */
/** @import {AccountDetail, AccountSummary, DeviceSummary} from '../routes.js' */

import {call} from '../api.js';
import {button, table, toolbar} from '../controls.js';
import {h, quiet} from '../dom.js';
import {GIB, parseQuota, shortId} from '../format.js';
import {personalLinkNote} from '../notes.js';
import {show} from '../view.js';

/**
 * @param {string} name The id of the account.
 * @param {() => Promise<void>} back
 * @returns {Promise<Content>}
 */
export async function accountPage(name, back) {
  const account = await call('GET /accounts/{name}', {path: {name}});
  const reload = () => show(() => accountPage(name, back));

  async function release() {
    if (!confirmByAddress(`Give ${account.alias} to a new account, and delete the old one?`, account.alias)) return;
    const person = await call('POST /accounts/{name}/release', {path: {name}});
    await show(() => [h('h2', {}, 'The name is released'), personalLinkNote(person), toolbar(button('Back', back))]);
  }

  const text = account.deleted
    ? 'The name stays taken until you release it. You then get a link for its next owner.'
    : 'If all devices and the 24 words are lost, release the name. This deletes the account, and makes a link for ' +
      'a new one with the same name and teams. Earlier messages do not come back.';
  return [
    h('h2', {}, addressCell(account)),
    toolbar(button('Back', back), accountButtons(account, reload)),
    !account.deleted && devices(account, reload),
    h('h2', {}, 'A new account'),
    h('p', {}, text),
    button('Release the name', release, 'danger'),
  ];
}

/** @param {AccountSummary} account */
export function addressCell({alias, deleted, suspended, moved_to}) {
  if (deleted) return h('span', {}, alias, quiet(` (deleted by the ${deleted.by})`));
  return h(
    'span',
    {},
    alias,
    moved_to && quiet(` (moved to ${moved_to})`),
    suspended && quiet(suspended.reason ? ` (suspended: ${suspended.reason})` : ' (suspended)'),
  );
}

/**
 * @param {AccountSummary} account
 * @param {() => Promise<void>} reload
 */
export function accountButtons({account, alias, deleted, suspended, files_quota}, reload) {
  if (deleted) return [];
  const path = {name: account};

  async function suspend() {
    const reason = prompt(
      `Suspend ${alias}? Their devices cannot connect until you restore the account. ` +
        'They leave the groups of their teams, and lose their roles there. The reason, which they can read:',
    );
    if (reason !== null) await call('PUT /accounts/{name}/suspension', {path, body: {reason}}).then(reload);
  }

  async function setQuota() {
    const current = typeof files_quota === 'number' ? String(files_quota / GIB) : '';
    const typed = prompt(`GiB of files that ${alias} may keep. Leave it empty for the relay's default:`, current);
    if (typed === null) return;
    await call('PUT /accounts/{name}/quota', {path, body: {files_quota: parseQuota(typed)}}).then(reload);
  }

  async function remove() {
    if (!confirmByAddress(`Delete ${alias} and everything that the relay stores for them?`, alias)) return;
    await call('DELETE /accounts/{name}', {path}).then(reload);
  }

  const restore = () => call('DELETE /accounts/{name}/suspension', {path}).then(reload);
  return [
    suspended ? button('Restore', restore) : button('Suspend', suspend),
    button('Files', setQuota),
    button('Delete', remove, 'danger'),
  ];
}

/**
 * @param {AccountDetail} account
 * @param {() => Promise<void>} reload
 */
function devices({account: name, each}, reload) {
  const toggle = (/** @type {DeviceSummary} */ {device, shut_out}) =>
    call('PATCH /accounts/{name}/devices', {path: {name}, body: {device, shut_out: !shut_out}}).then(reload);
  const text =
    'Shut out a device that is lost or stolen. The owner sees its id on their other devices, and is asked to ' +
    'revoke it. Until then, new devices are shut out too.';
  return [
    h('h2', {}, 'Devices'),
    h('p', {}, text),
    table(each, {
      columns: [
        {heading: 'device', cell: ({device}) => h('code', {}, shortId(device))},
        {heading: 'state', cell: deviceState},
        {heading: 'waiting', cell: ({waiting}) => waiting, isNumber: true},
      ],
      actions: (device) => button(device.shut_out ? 'Let in' : 'Shut out', () => toggle(device)),
    }),
  ];
}

/** @param {DeviceSummary} device */
function deviceState({shut_out, connected}) {
  if (shut_out) return 'shut out';
  return connected ? 'connected' : 'not connected';
}

/**
 * Returns `false` if the question is cancelled, and throws if something else than the address is typed.
 * @param {string} question
 * @param {string} alias
 */
function confirmByAddress(question, alias) {
  const typed = prompt(`${question} This cannot be undone. Type the address to go on:`);
  if (typed !== null && typed.trim().toLowerCase() !== alias) {
    throw new Error(`Nothing was deleted: you typed "${typed}", and the address is ${alias}.`);
  }
  return typed !== null;
}
