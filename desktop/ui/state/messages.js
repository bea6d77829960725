/** How messages are arranged in a timeline. */

/** @import {MessageView, PeerRef} from '#api' */

import {isSameDay} from '../i18n/format.js';

/** Maximum pause between messages of one sender that are shown as one block, milliseconds. */
const MAX_BLOCK_PAUSE = 5 * 60 * 1000;

/**
 * Compares messages or chats by the sort key of the service.
 * @param {{order: string}} one
 * @param {{order: string}} other
 */
export const byOrder = (one, other) => Number(one.order > other.order) - Number(one.order < other.order);

/**
 * Returns whether a message is the first of its day, and the first of a block of one sender.
 * @param {MessageView} message
 * @param {MessageView | undefined} previous
 */
export function grouping(message, previous) {
  if (!previous || !isSameDay(previous.time, message.time)) return {isNewDay: true, isFirst: true};
  const isSameSender = previous.account === message.account && previous.direction === message.direction;
  const continues = isSameSender && previous.content !== 'event' && message.time - previous.time <= MAX_BLOCK_PAUSE;
  return {isNewDay: false, isFirst: !continues};
}

/**
 * Sums up the people who gave a reaction or a vote.
 * @param {PeerRef[]} people
 * @param {string} ownAccount
 */
export function tally(people, ownAccount) {
  return {
    count: people.length,
    names: people.map(({alias}) => alias ?? '').join(', '),
    isOwn: people.some(({account}) => account === ownAccount),
  };
}
