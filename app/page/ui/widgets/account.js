/** What the rail, the settings and the menu of the user share about an account of the window. */

/** @import {AccountSummary} from '#api' */

import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {accountTitle, removeAccount} from '../state/accounts.js';
import {fixedAvatar} from './avatar.js';
import {confirmDialog} from './dialog.js';
import {icon} from './icons.js';
import {attempt} from './toast.js';

/** @param {AccountSummary} account */
export function accountAvatar({phase, address, profile, name, picture}) {
  if (phase === 'new') return h('span.avatar.new-account', {}, icon('person'));
  return fixedAvatar(address ?? profile, name || address || profile, picture);
}

/**
 * Takes an account out of the window, after a question.
 * @param {AccountSummary} account
 */
export async function confirmRemoval(account) {
  const question = {
    title: t('accounts.remove.question', {name: accountTitle(account)}),
    text: t('accounts.remove.about', {profile: account.profile}),
    action: t('accounts.remove'),
  };
  if (account.phase === 'new' || (await confirmDialog(question))) await attempt(() => removeAccount(account.profile));
}
