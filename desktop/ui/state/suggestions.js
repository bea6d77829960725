/** Completion in the composer: emoji after a colon, and members after an at sign. */

import {wrap} from '../lib/numbers.js';

/** Maximum number of suggestions. */
const MAX_SUGGESTIONS = 6;
/** Minimum length of the name of an emoji, so that `:D` is left alone. */
const MIN_EMOJI_NAME = 2;
const TRIGGER = /(?:^|\s)([:@])([\p{L}\p{N}_.+-]{1,30})$/u;

/**
 * @typedef {object} Suggestion
 * @property {string} label
 * @property {string} text What it inserts.
 * @property {number} replaces Number of characters before the caret that it replaces.
 */

/**
 * @typedef {object} Sources
 * @property {(query: string, limit: number) => Promise<import('./emoji.js').Emoji[]>} emoji
 * @property {() => Promise<{alias: string, name: string}[]>} members
 */

/** The current suggestions, and which one is selected. */
export class Suggestions {
  /** @type {Suggestion[]} */
  items = [];
  selected = 0;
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
    const text = field.value;
    const found = await this.#find(text.slice(0, field.selectionStart));
    if (field.value !== text) return;
    this.items = found;
    this.selected = 0;
  }

  /** @param {number} step */
  move(step) {
    this.selected = wrap(this.selected + step, this.items.length);
  }

  close() {
    this.items = [];
  }

  /**
   * @param {string} beforeCaret
   * @returns {Promise<Suggestion[]>}
   */
  async #find(beforeCaret) {
    const match = TRIGGER.exec(beforeCaret);
    if (!match) return [];
    const [, trigger, word] = match;
    const replaces = trigger.length + word.length;
    if (trigger === ':') {
      const found = word.length < MIN_EMOJI_NAME ? [] : await this.#sources.emoji(word, MAX_SUGGESTIONS);
      return found.map(([emoji, name]) => ({label: `${emoji}  ${name}`, text: emoji, replaces}));
    }
    return (await this.#sources.members())
      .filter(({alias, name}) => `${alias} ${name}`.toLowerCase().includes(word.toLowerCase()))
      .slice(0, MAX_SUGGESTIONS)
      .map(({alias, name}) => ({label: name === alias ? alias : `${name}  ${alias}`, text: `@${alias} `, replaces}));
  }
}
