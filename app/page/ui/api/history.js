/** @import {Params} from './connection.js' */

import {call} from './connection.js';

/**
 * Returns stored messages of a chat, oldest first, without marking them as read.
 * @param {Params<'history'>} query
 */
export async function readHistory(query) {
  const {messages} = await call('history', {offline: true, mark_read: false, ...query});
  return messages.filter((line) => line.type === 'message');
}
