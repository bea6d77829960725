/** The accounts, with their suspension, quota and deletion. */

/** @import {Content} from '../dom.js' */
/** @import {AccountSummary} from '../routes.js' */

import {call} from '../api.js';
import {button, form, table} from '../controls.js';
import {h, quiet} from '../dom.js';
import {GIB, formatDay, formatSize, parseQuota} from '../format.js';
import {show} from '../view.js';

/** Number of accounts on a page. */
const PAGE_SIZE = 100;

/**
 * @param {string} [search]
 * @param {string} [after] The last name of the previous page.
 * @returns {Promise<Content>}
 */
export async function peoplePage(search = '', after = '') {
  const accounts = await call('GET /accounts', {query: {limit: PAGE_SIZE, search, after}});
  const showNext = () => show(() => peoplePage(search, accounts[PAGE_SIZE - 1].alias.split('@')[0]));
  return [
    form({search: {label: 'Name', value: search, type: 'search'}}, 'Search', ({search}) =>
      show(() => peoplePage(search)),
    ),
    table(accounts, {
      columns: [
        {heading: 'address', cell: addressCell},
        {heading: 'devices', cell: ({devices}) => devices, isNumber: true},
        {heading: 'waiting', cell: ({waiting}) => waiting, isNumber: true},
        {heading: 'files', cell: filesCell, isNumber: true},
        {heading: 'last seen', cell: ({active}) => formatDay(active)},
      ],
      actions: (account) =>
        h(
          'span',
          {},
          actions(account, () => show(() => peoplePage(search, after))),
        ),
      empty: 'There is nobody of this name.',
    }),
    accounts.length === PAGE_SIZE && button('More', showNext),
  ];
}

/** @param {AccountSummary} account */
function addressCell({alias, deleted, suspended, moved_to}) {
  if (deleted) return h('span', {}, alias, quiet(` (deleted by the ${deleted.by})`));
  return h(
    'span',
    {},
    alias,
    moved_to && quiet(` (moved to ${moved_to})`),
    suspended && quiet(suspended.reason ? ` (suspended: ${suspended.reason})` : ' (suspended)'),
  );
}

/** @param {AccountSummary} account */
function filesCell({files_bytes, files_quota}) {
  return formatSize(files_bytes) + (typeof files_quota === 'number' ? ` of ${formatSize(files_quota)}` : '');
}

/**
 * @param {AccountSummary} account
 * @param {() => Promise<void>} reload
 */
function actions({alias, deleted, suspended, files_quota}, reload) {
  if (deleted) return [];
  const path = {name: alias};

  async function suspend() {
    const reason = prompt(
      `Suspend ${alias}? Their devices cannot connect until you restore the account. The reason, which they can read:`,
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
    const typed = prompt(
      `Delete ${alias} and everything that the relay stores for them? This cannot be undone. ` +
        'Type the address to delete it:',
    );
    if (typed === null) return;
    if (typed.trim().toLowerCase() !== alias) {
      throw new Error(`Nothing was deleted: you typed "${typed}", and the address is ${alias}.`);
    }
    await call('DELETE /accounts/{name}', {path}).then(reload);
  }

  const restore = () => call('DELETE /accounts/{name}/suspension', {path}).then(reload);
  return [
    suspended ? button('Restore', restore) : button('Suspend', suspend),
    button('Files', setQuota),
    button('Delete', remove, 'danger'),
  ];
}
