/** The accounts of the window. The page reloads to show another one, so that nothing of the last stays in memory. */

/** @import {AccountSummary} from '#api' */

import {answersTo, call, chooseProfile, on, previousProfile, session} from '../api/connection.js';
import {isTransferring} from '../api/files.js';
import {t} from '../i18n/texts.js';
import {reload} from '../lib/reload.js';
import {Signal} from '../lib/signal.js';
import {isInCall} from './calls.js';
import {erasure} from './erasure.js';

/**
 * In the order in which they were added.
 * @type {AccountSummary[]}
 */
export const accounts = [];
export const accountsChanged = new Signal();
/** Fires before the page leaves its account. The calls that listeners make are answered first. */
export const leavingAccount = new Signal();
/** Fires if the shown account stays, because the page is busy. */
export const leavingRefused = new Signal();

/** Returns whether a reload would interrupt a call, or a file that is on its way. */
export const isBusy = () => isInCall() || isTransferring();

/** @param {AccountSummary} account */
export const isShown = ({profile}) => profile === session.profile;

/**
 * Returns what an account is called: its address, as soon as that is known.
 * @param {AccountSummary} account
 */
export const accountTitle = ({phase, address, profile}) => (phase === 'new' ? t('accounts.new') : (address ?? profile));

/** Returns the number of unread chats of the accounts that are not shown. */
export const unreadElsewhere = () =>
  accounts.reduce((sum, account) => sum + (isShown(account) ? 0 : account.unread), 0);

/** Loads the accounts, and follows their changes. */
export function followAccounts() {
  // A failure means that the program has ended, which the page says by itself.
  on('accounts-changed', () => load().catch(() => undefined));
  return load();
}

/** @param {string} profile */
export async function showAccount(profile) {
  if (profile === session.profile) return;
  if (isBusy()) return leavingRefused.emit();
  await answersTo(() => leavingAccount.emit());
  chooseProfile(profile);
  reload();
}

/** Shows the first run of another account. One that was begun earlier goes on. */
export async function addAccount() {
  if (isBusy()) return leavingRefused.emit();
  const begun = accounts.find(({phase, replaces}) => phase === 'new' && !replaces);
  await showAccount((begun ?? (await call('desktop.add_account'))).profile);
}

/** Shows the recovery of the shown account, in a new profile. The locked vault stays as it is. */
export async function recoverShownAccount() {
  const begun = accounts.find(({replaces}) => replaces === session.profile);
  await showAccount((begun ?? (await call('desktop.add_account', {replaces: session.profile}))).profile);
}

/**
 * Takes an account out of the window.
 * @param {string} profile
 * @param {string} [next] The profile that takes its place if it is shown.
 */
export async function removeAccount(profile, next = previousProfile()) {
  if (profile === session.profile) {
    await answersTo(() => leavingAccount.emit());
    chooseProfile(next);
  }
  await call('desktop.remove_account', {profile});
}

/** Locks all accounts, after what the user has begun to write is stored. */
export async function lockAccounts() {
  await answersTo(() => leavingAccount.emit());
  await call('desktop.lock_all');
}

async function load() {
  const listed = await call('desktop.accounts');
  if (erasure.isRunning) return;
  accounts.splice(0, Infinity, ...listed.accounts);
  if (accounts.some(isShown)) accountsChanged.emit();
  else reload();
}
