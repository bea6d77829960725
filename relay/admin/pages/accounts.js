/** The list of accounts. */

/** @import {Content} from '../dom.js' */
/** @import {AccountSummary} from '../routes.js' */

import {call} from '../api.js';
import {PAGE_SIZE, button, searchForm, table} from '../controls.js';
import {h} from '../dom.js';
import {formatDay, nameOf} from '../format.js';
import {show} from '../view.js';
import {accountButtons, addressCell, deletedAccountPage, filesCell} from './account.js';
import {personPage} from './person.js';

/**
 * @param {string} [search]
 * @param {string} [after] The last name of the previous page.
 * @returns {Promise<Content>}
 */
export async function accountsPage(search = '', after = '') {
  const accounts = await call('GET /accounts', {query: {limit: PAGE_SIZE, search, after}});
  const reload = () => show(() => accountsPage(search, after));
  const showNext = () => show(() => accountsPage(search, nameOf(accounts[PAGE_SIZE - 1].alias)));
  const open = (/** @type {AccountSummary} */ entry) =>
    entry.deleted ? deletedAccountPage(entry, reload) : personPage(entry.alias, reload);
  // An account whose name was released has its id as its name. Nothing is left to do with it.
  const named = accounts.filter(({alias, account, deleted}) => !deleted || nameOf(alias) !== account);
  return [
    searchForm('Name', search, accountsPage),
    table(named, {
      columns: [
        {
          heading: 'account',
          cell: (entry) => h('span', {}, entry.full_name && h('div', {}, entry.full_name), addressCell(entry)),
        },
        {heading: 'devices', cell: ({devices}) => devices, isNumber: true},
        {heading: 'queued', cell: ({waiting}) => waiting ?? 'unknown', isNumber: true},
        {heading: 'files', cell: filesCell, isNumber: true},
        {heading: 'last seen', cell: ({active}) => formatDay(active)},
      ],
      actions: (entry) =>
        h(
          'span',
          {},
          accountButtons(entry, reload),
          button('Open', () => show(() => open(entry))),
        ),
      empty: 'No accounts found. People appear here once they have registered.',
    }),
    accounts.length === PAGE_SIZE && button('Show more', showNext),
  ];
}
