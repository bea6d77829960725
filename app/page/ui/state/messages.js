/** How messages are arranged and worded in a timeline. */

/** @import {MessageView, PeerRef} from '#api' */

import {formatTime, isSameDay} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {callText} from './call-texts.js';
import {nameText, plainName, senderOf} from './names.js';

/** Maximum pause between messages of one sender that are shown as one block, milliseconds. */
const MAX_BLOCK_PAUSE = 5 * 60 * 1000;

/**
 * Compares messages or chats by the sort key of the service.
 * @param {{order: string}} one
 * @param {{order: string}} other
 */
export const byOrder = (one, other) => Number(one.order > other.order) - Number(one.order < other.order);

/**
 * Returns whether a message is the first of its day, the first unread one, and the first of a block of one sender.
 * @param {MessageView} message
 * @param {MessageView | undefined} previous
 * @param {number | null} [firstUnread] The line above this message ends a block.
 */
export function grouping(message, previous, firstUnread) {
  const isFirstUnread = message.local === firstUnread;
  if (!previous || !isSameDay(previous.time, message.time)) return {isNewDay: true, isFirstUnread, isFirst: true};
  const isSameAuthor = previous.account === message.account && previous.origin?.author === message.origin?.author;
  const isSameSender = isSameAuthor && previous.direction === message.direction;
  const continues = isSameSender && previous.content !== 'event' && message.time - previous.time <= MAX_BLOCK_PAUSE;
  return {isNewDay: false, isFirstUnread, isFirst: isFirstUnread || !continues};
}

/**
 * Returns what a person whom a message names is called. The user is "You".
 * @param {MessageView} message
 * @param {{account: string | null, alias: string | null}} person
 * @param {string} ownAccount
 */
export function nameIn({names}, {account, alias}, ownAccount) {
  if (account === ownAccount) return plainName(t('you'));
  return names[account ?? ''] ?? plainName(alias ?? t('event.somebody'));
}

/**
 * Sums up the people who gave a reaction or a vote.
 * @param {MessageView} message
 * @param {PeerRef[]} people
 * @param {string} ownAccount
 */
export function tally(message, people, ownAccount) {
  return {
    count: people.length,
    names: people.map((person) => nameText(nameIn(message, person, ownAccount))).join(', '),
    isOwn: people.some(({account}) => account === ownAccount),
  };
}

/**
 * Returns what a message says, without markup and spoilers, and the names of its files.
 * @param {MessageView} message
 */
export function gist(message) {
  const {deleted, content, plain, text, files = []} = message;
  if (deleted) return t('message.deleted');
  if (content === 'call') return callText(message) ?? '';
  return [plain ?? text, ...files.map(({voice, name}) => (voice ? t('file.voice') : name))].filter(Boolean).join(', ');
}

/**
 * Returns messages as a text for the clipboard. Of several, each has its time and its sender.
 * @param {MessageView[]} messages
 */
export function transcript(messages) {
  const words = (/** @type {MessageView} */ message) => message.text || gist(message);
  if (messages.length === 1) return words(messages[0]);
  const sender = (/** @type {MessageView} */ message) => nameText(senderOf(message));
  return messages.map((message) => `[${formatTime(message.time)}] ${sender(message)}: ${words(message)}`).join('\n');
}
