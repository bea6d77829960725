/** @import {Request} from '#api' */
/** @import {Chat} from './chats.js' */

import {clamp} from '../lib/numbers.js';
import {isUnread, needsAttention} from './chats.js';

/** Rows that are rendered above and below the visible ones. */
const OVERSCAN = 4;

/**
 * @typedef {{kind: 'chat', key: string, chat: Chat}
 *   | {kind: 'request', key: string, request: Request}
 *   | {kind: 'open-archive', key: string, count: number, unread: number, failed: number}
 *   | {kind: 'close-archive', key: string}} Row
 */

export const FILTERS = /** @type {const} */ (['all', 'unread', 'groups']);

/** @typedef {(typeof FILTERS)[number]} Filter */

/**
 * Returns the key of the row of a request.
 * @param {Request} request
 */
export const requestKey = (request) => `request ${request.room}`;

/** The rows of the chat list, with the selected one and the keyboard's cursor. */
export class ChatRows {
  /** @type {Row[]} */
  rows = [];
  /** The key of the open chat or request. */
  selected = '';
  /** The key of the row that Enter opens. */
  active = '';
  /** @type {Filter} */
  filter = 'all';
  #showsArchive = false;
  #source;

  /** @param {{all: Chat[], requests: Request[]}} source */
  constructor(source) {
    this.#source = source;
  }

  get activeIndex() {
    return this.rows.findIndex(({key}) => key === this.active);
  }

  /** Builds the rows again from the source. */
  update() {
    const {all, requests} = this.#source;
    const archived = all.filter((chat) => chat.archived);
    const current = all.filter((chat) => !chat.archived);
    this.#showsArchive &&= archived.length > 0;
    if (this.filter === 'unread') {
      // The open chat stays, so that the list does not change below the pointer while the user reads.
      const unread = all.filter((chat) => isUnread(chat) || needsAttention(chat) || chat.key === this.selected);
      this.rows = [...requests.map(requestRow), ...unread.map(chatRow)];
    } else if (this.filter === 'groups') {
      this.rows = [...requests.filter(isGroup).map(requestRow), ...current.filter(isGroup).map(chatRow)];
    } else if (this.#showsArchive) {
      this.rows = [{kind: 'close-archive', key: 'archive'}, ...archived.map(chatRow)];
    } else {
      this.rows = [...requests.map(requestRow), ...current.map(chatRow)];
      if (archived.length > 0) this.#addArchive(archived);
    }
  }

  /** @param {Filter} filter */
  setFilter(filter) {
    this.filter = filter;
    this.#showsArchive = false;
    this.update();
  }

  toggleArchive() {
    this.#showsArchive = !this.#showsArchive;
    this.update();
  }

  /**
   * Selects a row, and opens the archive if it is there.
   * @param {string} key
   */
  select(key) {
    this.selected = this.active = key;
    if (this.#source.all.some((chat) => chat.key === key && chat.archived)) this.#showsArchive = true;
    this.update();
  }

  /**
   * Moves the cursor by some rows. It stops at the ends.
   * @param {number} step
   */
  move(step) {
    const index = this.rows.findIndex(({key}) => key === (this.active || this.selected));
    this.active = this.rows[clamp(index + step, 0, this.rows.length - 1)]?.key ?? this.active;
  }

  /**
   * Returns the indexes of the rows to render; `end` is exclusive. All lengths are in pixels.
   * @param {{scrollTop: number, clientHeight: number}} viewport
   * @param {number} rowHeight
   */
  visibleRange({scrollTop, clientHeight}, rowHeight) {
    return {
      start: Math.max(0, Math.floor(scrollTop / rowHeight) - OVERSCAN),
      end: Math.min(this.rows.length, Math.ceil((scrollTop + clientHeight) / rowHeight) + OVERSCAN),
    };
  }

  /**
   * Adds the row of the archive. It comes first while something in it needs the user, who would miss it at the end.
   * @param {Chat[]} archived
   */
  #addArchive(archived) {
    const unread = archived.filter(needsAttention).length;
    const failed = archived.reduce((sum, chat) => sum + chat.failed, 0);
    /** @type {Row} */
    const row = {kind: 'open-archive', key: 'archive', count: archived.length, unread, failed};
    if (unread + failed > 0) this.rows.unshift(row);
    else this.rows.push(row);
  }
}

/** @param {Chat | Request} item */
const isGroup = ({kind}) => kind !== 'direct';

/** @type {(chat: Chat) => Row} */
const chatRow = (chat) => ({kind: 'chat', key: chat.key, chat});

/** @type {(request: Request) => Row} */
const requestRow = (request) => ({kind: 'request', key: requestKey(request), request});
