/** The rail that switches between the accounts of the window, and the count of all of them in the title. */

/** @import {AccountSummary} from '#api' */

import {t} from '../i18n/texts.js';
import {fill, focused, h} from '../lib/dom.js';
import {chats} from '../state/account.js';
import {accountTitle, accounts, accountsChanged, addAccount, isShown, showAccount} from '../state/accounts.js';
import {accountAvatar, confirmRemoval} from '../widgets/account.js';
import {iconButton, plainButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {openMenu} from '../widgets/menu.js';
import {attempt} from '../widgets/toast.js';

/** Largest count that a badge shows. */
const MAX_BADGE = 99;

/**
 * The page knows the count of its own account sooner than the program.
 * @param {AccountSummary} account
 */
const unreadOf = (account) => (isShown(account) ? chats.unreadCount : account.unread);

/** Returns the rail. It is hidden while the window has only one account. */
export function accountRail() {
  const rail = h('nav.account-rail');
  let drawn = '';
  const render = () => {
    const counts = accounts.map(unreadOf);
    const total = counts.reduce((sum, count) => sum + count, 0);
    document.title = total > 0 ? `(${total}) Posthouse` : 'Posthouse';
    rail.hidden = accounts.length < 2;
    // The chats change far more often than their count.
    const state = JSON.stringify([accounts, counts]);
    if (rail.hidden || state === drawn) return;
    drawn = state;
    const focus = [...rail.children].findIndex((child) => child === focused());
    const add = iconButton('add', t('accounts.add'), () => attempt(addAccount), {title: t('accounts.add')});
    rail.setAttribute('aria-label', t('accounts'));
    fill(rail, accounts.map(accountButton), add);
    /** @type {HTMLElement | undefined} */ (rail.children[focus])?.focus();
  };
  accountsChanged.subscribe(render);
  chats.changed.subscribe(render);
  render();
  return rail;
}

/**
 * Handles Ctrl and a digit, which shows the account at that place.
 * @param {KeyboardEvent} event
 */
export function onAccountKey(event) {
  // The code, because some layouts have the digits on the second level.
  const account = accounts[Number(/^Digit(\d)$/.exec(event.code)?.[1]) - 1];
  if (!account || accounts.length < 2 || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey) return;
  event.preventDefault();
  // A dialog may hold something that is not saved.
  if (!document.querySelector('dialog[open]')) void showAccount(account.profile);
}

/**
 * @param {AccountSummary} account
 * @param {number} index
 */
function accountButton(account, index) {
  const [title, unread, isLocked] = [accountTitle(account), unreadOf(account), account.phase === 'locked'];
  const state = isLocked ? t('accounts.locked') : unread > 0 && t('accounts.unread', {n: unread});
  const oncontextmenu = (/** @type {MouseEvent} */ event) => {
    event.preventDefault();
    openMenu(element, [{label: t('accounts.remove'), icon: 'close', run: () => confirmRemoval(account)}]);
  };
  const props = {
    'aria-current': isShown(account) && 'true',
    'aria-keyshortcuts': `Control+${index + 1}`,
    'title': `${title}\n${t('accounts.key', {n: index + 1})}`,
    oncontextmenu,
  };
  /** @type {HTMLElement} */
  const element = plainButton('account-button', () => showAccount(account.profile), props, [
    h('span.hidden-text', {}, state ? `${title}, ${state}` : title),
    accountAvatar(account),
    isLocked && h('span.account-lock', {}, icon('lock')),
    unread > 0 && h('span.badge', {'aria-hidden': 'true'}, unread > MAX_BADGE ? `${MAX_BADGE}+` : unread),
    h('small', {'aria-hidden': 'true'}, account.phase === 'new' ? t('accounts.new.short') : shortTitle(account)),
  ]);
  return element;
}

/**
 * Returns the part of an address that tells it from the others: the domain, unless they share it.
 * @param {AccountSummary} account
 */
function shortTitle({address, profile}) {
  if (!address) return profile;
  const [name, domain] = address.split('@');
  return accounts.filter((other) => other.address?.endsWith(`@${domain}`)).length > 1 ? name : domain;
}
