/** The accounts of the window. */

/** @import {AccountSummary} from '#api' */

import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {isWeb} from '../../lib/form.js';
import {accountTitle, accounts, accountsChanged, addAccount, isShown, showAccount} from '../../state/accounts.js';
import {accountAvatar, confirmRemoval} from '../../widgets/account.js';
import {choice, iconButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';

export function accountsPage() {
  const list = h('div.account-list', {}, accounts.map(row));
  const stop = accountsChanged.subscribe(() => (list.isConnected ? fill(list, accounts.map(row)) : stop()));
  return [
    h('p.quiet', {}, t('accounts.about')),
    list,
    choice(() => attempt(addAccount), icon('add'), t('accounts.add')),
  ];
}

/** @param {AccountSummary} account */
function row(account) {
  const title = accountTitle(account);
  const names = h('span.names', {}, h('bdi', {}, title), h('small', {}, stateOf(account)));
  const label = t('accounts.remove.named', {name: title});
  return h('div.account-row', {}, [
    choice(() => showAccount(account.profile), accountAvatar(account), names),
    accounts.length > 1 && iconButton('close', label, () => confirmRemoval(account), {title: t('accounts.remove')}),
  ]);
}

/** @param {AccountSummary} account */
function stateOf(account) {
  const state =
    account.phase === 'locked' ? t('accounts.locked') : account.unread > 0 && t('accounts.unread', {n: account.unread});
  return [!isWeb && t('accounts.profile', {profile: account.profile}), isShown(account) ? t('accounts.shown') : state]
    .filter(Boolean)
    .join(' · ');
}
