/** @import {Request} from '#api' */
/** @import {Chat} from './chats.js' */

import {clamp} from '../lib/numbers.js';

/** Rows that are rendered above and below the visible ones. */
const OVERSCAN = 4;

/**
 * @typedef {{kind: 'chat', key: string, chat: Chat}
 *   | {kind: 'request', key: string, request: Request}
 *   | {kind: 'open-archive', key: string, count: number}
 *   | {kind: 'close-archive', key: string}} Row
 */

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
    if (this.#showsArchive) {
      this.rows = [{kind: 'close-archive', key: 'archive'}, ...archived.map(chatRow)];
    } else {
      this.rows = [...requests.map(requestRow), ...all.filter((chat) => !chat.archived).map(chatRow)];
      if (archived.length > 0) this.rows.push({kind: 'open-archive', key: 'archive', count: archived.length});
    }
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
}

/** @type {(chat: Chat) => Row} */
const chatRow = (chat) => ({kind: 'chat', key: chat.key, chat});

/** @type {(request: Request) => Row} */
const requestRow = (request) => ({kind: 'request', key: requestKey(request), request});
