/** The open account, kept current by the program's events. */

import {codeOf} from '../api/call-error.js';
import {call, on} from '../api/connection.js';
import {draftApi} from '../api/drafts.js';
import {Signal} from '../lib/signal.js';
import {callsChanged} from './calls.js';
import {ChatStore} from './chats.js';
import {DraftStore} from './drafts.js';

/** Events after which any chat, request or name may have changed. */
const WIDE_CHANGES = /** @type {const} */ ([
  'request',
  'room-changed',
  'join',
  'disappeared',
  'caught-up',
  'history-news',
  'listening',
]);

/**
 * The user. The fields are empty until `followAccount` has resolved. `name` is the one that the organisation has given
 * if `isListed`, and otherwise the one in the profile.
 */
export const me = {alias: '', name: '', isListed: false, account: '', domain: '', hasUnseenWords: false};
export const meChanged = new Signal();
/** Fires when the user asks to see the recovery phrase that they have not saved. */
export const wordsWanted = new Signal();
export const chats = new ChatStore(call);
/** Says that this window has moved a group, which adds lines to its chat. No event reports them. */
export const groupMoved = new Signal();
export const drafts = new DraftStore(draftApi, readThread);
let online = false;
/** Returns whether the program is connected to the relay. */
export const isOnline = () => online;
export const onlineChanged = new Signal();

/** Loads the user and the chats, and follows their changes. */
export async function followAccount() {
  on('message', (message) => chats.onMessage(message));
  on('typing', (event) => chats.onTyping(event));
  on('presence', (event) => chats.onPresence(event));
  on('delivery', ({room}) => chats.invalidate(room));
  on('chats-changed', (event) => chats.onChanged(event));
  on('applicant', ({room}) => chats.invalidate(room));
  on('change', ({room}) => chats.invalidate(room));
  on('call-updated', ({chat}) => chats.invalidate(chat));
  on('call-merged', () => chats.invalidate());
  // The list shows whether the call of a chat is still running.
  callsChanged.subscribe(() => chats.changed.emit());
  on('marked', ({message}) => chats.invalidate(message.room));
  on('notice', ({code}) => code === 'events-missed' && chats.invalidate());
  for (const type of WIDE_CHANGES) on(type, () => chats.invalidate());
  on('notice', ({code}) => code === 'account-moved' && loadAddress().catch(() => undefined));
  // The user's name is that of their own chat. An empty list stands for all chats.
  on('chats-changed', ({chats: keys}) => {
    if (keys.length === 0 || keys.includes(me.alias)) loadOwnName().catch(() => undefined);
  });
  on('caught-up', () => loadOwnName().catch(() => undefined));
  followDrafts();
  await Promise.all([loadAddress().then(loadOwnName), chats.load(), drafts.load()]);
}

function followDrafts() {
  const load = (/** @type {string | undefined} */ key) => drafts.load(key).catch(() => undefined);
  on('chats-changed', (event) => (event.chats.length > 0 ? event.chats.forEach(load) : load(undefined)));
  on('notice', ({code}) => code === 'events-missed' && load(undefined));
  for (const type of /** @type {const} */ (['caught-up', 'listening'])) on(type, () => load(undefined));
  drafts.changed.subscribe(() => chats.changed.emit());
}

/**
 * Returns the thread of a message, which is empty if the message is gone.
 * @param {number} message
 */
async function readThread(message) {
  try {
    return (await call('thread', {message})).messages;
  } catch (error) {
    if (codeOf(error) === 'unknown-message') return [];
    throw error;
  }
}

/** Reads the user's address, which a move changes, and whether they have saved the recovery phrase. */
export async function loadAddress() {
  const {alias, account, domain, warnings} = await call('whoami');
  Object.assign(me, {alias, account, domain, hasUnseenWords: warnings.some(({code}) => code === 'words-unseen')});
  chats.ownAccount = account;
  meChanged.emit();
}

/** Returns the recovery phrase, which the vault has until the user has saved it. */
export async function unsavedWords() {
  try {
    return (await call('setup.words')).words;
  } catch (error) {
    if (codeOf(error) !== 'no-words') throw error;
    // The user has saved it in another window.
    await loadAddress();
    return undefined;
  }
}

/** Reads the user's name again. */
export async function loadOwnName() {
  const {name, listed_name} = await call('profile_show');
  Object.assign(me, {name: listed_name ?? name, isListed: Boolean(listed_name)});
  meChanged.emit();
}

let lastFailure = '';

/** Returns why the last connection has failed, in the program's words, or an empty text while there is one. */
export const offlineReason = () => lastFailure;

/**
 * @param {boolean} value
 * @param {string} [reason]
 */
function setOnline(value, reason = '') {
  online = value;
  lastFailure = reason;
  onlineChanged.emit();
}

// The first of these events may arrive before `followAccount` is called.
on('connected', () => setOnline(true));
on('disconnected', ({reason}) => setOnline(false, reason));
on('vault-closed', () => (me.hasUnseenWords = false));
