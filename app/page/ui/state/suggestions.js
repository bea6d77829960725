/** Completion in the composer: emoji after a colon, and members after an at sign. */

/** @import {ShownName} from '#api' */

import {wrap} from '../lib/numbers.js';
import {isInCode} from './markup.js';

/** Maximum number of emoji that are suggested. Their list scrolls. */
const MAX_EMOJI = 30;
/** A character after which a word can begin. It is tested alone: before `$`, V8 14.6 matches no emoji with this. */
const BOUNDARY = /[\s(\p{Extended_Pictographic}\p{Emoji_Modifier}]|\u{fe0f}/u;
/** An emoji needs two letters, so that `:D` is left alone. */
const TRIGGER = /(?::[\p{L}\p{N}_+-]{2,40}|@[\p{L}\p{N}_.@-]{0,60})$/u;
/** Smileys that would pass for the beginning of a name: `:-D`, `:DDD`, `:xD`, `:o_o`. `:-1` is a name. */
const SMILEY = /^:(?:[-_](?!1$).*|(.)_?\1+|xd+)$/iu;
/** Number of characters before the caret in which a trigger is looked for. */
const TRIGGER_RANGE = 64;

/** @typedef {{text: string, alias: string, shown: ShownName}} Member */
/** @typedef {{text: string, name: string, shortName?: string}} EmojiSuggestion */
/** @typedef {{text: string, group: string}} GroupSuggestion All members, or a team. */
/** @typedef {EmojiSuggestion | Member | GroupSuggestion} Suggestion Its `text` is inserted. */

/**
 * @typedef {object} Sources
 * @property {(query: string, limit: number) => Promise<{items: EmojiSuggestion[], hasMore: boolean}>} emoji
 * @property {(query: string) => Promise<{items: (Member | GroupSuggestion)[], hasMore: boolean}>} members
 */

/**
 * Returns the word to complete at the end of a text, with its colon or at sign. There is none in code.
 * @param {string} text
 */
function triggerOf(text) {
  const tail = text.slice(-TRIGGER_RANGE);
  const match = TRIGGER.exec(tail);
  if (!match || SMILEY.test(match[0])) return '';
  const before = [...tail.slice(0, match.index)].at(-1) ?? ' ';
  return BOUNDARY.test(before) && !isInCode(text) ? match[0] : '';
}

/**
 * Returns the short name of an emoji that a text ends with, such as `smile` for `:smile:`.
 * @param {string} text
 */
export function closedNameOf(text) {
  const word = text.endsWith(':') ? triggerOf(text.slice(0, -1)) : '';
  return word.startsWith(':') ? word.slice(1) : '';
}

/**
 * Returns those of the mentions of all members and of teams in which a word begins with a query. Without a query,
 * there is only `@all`, because an organisation may have hundreds of teams.
 * @param {string[]} available Each with its at sign.
 * @param {string} query
 * @returns {GroupSuggestion[]}
 */
export function groupSuggestions(available, query) {
  const typed = query.toLowerCase();
  const fits = (/** @type {string} */ group) =>
    typed ? ` ${group.slice(1).toLowerCase()}`.includes(` ${typed}`) : group === '@all';
  return available.filter(fits).map((group) => ({group, text: `${group} `}));
}

/** The current suggestions, and which one is selected. */
export class Suggestions {
  /** @type {Suggestion[]} */
  items = [];
  /** Whether more emoji or members fit than `items` has. */
  hasMore = false;
  selected = 0;
  /** Where the word begins that a suggestion replaces. */
  start = 0;
  #updates = 0;
  #sources;

  /** @param {Sources} sources */
  constructor(sources) {
    this.#sources = sources;
  }

  get isOpen() {
    return this.items.length > 0;
  }

  /**
   * Finds the suggestions for the word at the caret. They are dropped if the text changes meanwhile.
   * @param {{value: string, selectionStart: number}} field
   */
  async update(field) {
    const {value, selectionStart} = field;
    const word = triggerOf(value.slice(0, selectionStart));
    if (!word) return this.close();
    const update = ++this.#updates;
    const query = word.slice(1);
    const {items, hasMore} = word.startsWith(':')
      ? await this.#sources.emoji(query, MAX_EMOJI)
      : await this.#sources.members(query);
    if (field.value !== value || update !== this.#updates) return;
    this.items = items;
    this.hasMore = hasMore;
    this.selected = 0;
    this.start = selectionStart - word.length;
  }

  /** @param {number} step */
  move(step) {
    this.selected = wrap(this.selected + step, this.items.length);
  }

  close() {
    this.#updates++;
    this.items = [];
  }
}
