/** The scrolling grid of the emoji picker. A section gets its buttons when it comes into view, so it opens quickly. */

/** @import {Emoji} from '#api' */
/** @import {Cell} from '../state/grid.js' */

import {arrowStep, childrenOf, fill, h} from '../lib/dom.js';
import {toned} from '../state/emoji.js';
import {neighbour} from '../state/grid.js';
import {plainButton} from './controls.js';

export const COLUMNS = 8;

/** @typedef {{title: string, emoji: Emoji[]}} Section */

/**
 * @typedef {object} Host
 * @property {(emoji: Emoji) => void} pick
 * @property {(emoji: Emoji) => void} describe The pointer or the focus is on an emoji.
 * @property {(section: number) => void} onScroll Gets the section at the top.
 * @property {() => void} leave The focus moves out above the first row.
 */

export class EmojiGrid {
  element = h('div.emoji-grid', {style: {'--columns': String(COLUMNS)}, onscroll: () => this.#onScroll()});
  /** @type {(Section & {box: HTMLElement, cells: HTMLElement})[]} */
  #sections = [];
  /**
   * The only button that Tab reaches.
   * @type {HTMLElement | undefined}
   */
  #stop;
  #host;

  /** @param {Host} host */
  constructor(host) {
    this.#host = host;
  }

  /** @param {Section[]} sections None is empty. */
  show(sections) {
    this.#sections = sections.map(({title, emoji}) => {
      const cells = h('div.emoji-cells', {style: {'--rows': String(Math.ceil(emoji.length / COLUMNS))}});
      const box = h('div', {'role': 'group', 'aria-label': title}, h('h3', {}, title), cells);
      return {title, emoji, box, cells};
    });
    fill(
      this.element,
      this.#sections.map(({box}) => box),
    );
    if (sections.length > 0) this.scrollTo(0);
  }

  /** @param {number} section */
  scrollTo(section) {
    this.element.scrollTop = this.#sections[section].box.offsetTop;
    this.#setStop({section, index: 0});
    this.#onScroll();
  }

  /** Draws the emoji again, in the current skin tone. */
  retone() {
    for (const {emoji, cells} of this.#sections)
      childrenOf(cells).forEach((button, index) => (button.textContent = toned(emoji[index])));
  }

  focus() {
    if (this.#stop?.isConnected) this.#stop.focus();
  }

  #onScroll() {
    const {scrollTop, clientHeight} = this.element;
    const inView = [...this.#sections.keys()].filter((section) => {
      const {offsetTop, offsetHeight} = this.#sections[section].box;
      return offsetTop < scrollTop + 2 * clientHeight && offsetTop + offsetHeight > scrollTop + 1;
    });
    for (const section of inView) this.#buttonsOf(section);
    this.#host.onScroll(inView[0]);
  }

  /** @param {number} section */
  #buttonsOf(section) {
    const {emoji, cells} = this.#sections[section];
    if (!cells.firstChild) cells.append(...emoji.map((one, index) => this.#button(one, {section, index})));
    return childrenOf(cells);
  }

  /**
   * @param {Emoji} emoji
   * @param {Cell} cell
   */
  #button(emoji, cell) {
    const describe = () => this.#host.describe(emoji);
    const onkeydown = (/** @type {KeyboardEvent} */ event) => this.#onKey(event, cell);
    const props = {
      'aria-label': emoji.name,
      'tabindex': -1,
      'onfocus': describe,
      'onpointerenter': describe,
      onkeydown,
    };
    return plainButton('', () => this.#host.pick(emoji), props, toned(emoji));
  }

  /**
   * @param {KeyboardEvent} event
   * @param {Cell} cell
   */
  #onKey(event, cell) {
    const step = {across: sideStep(event), down: arrowStep(event)};
    if (!step.across && !step.down) return;
    event.preventDefault();
    const next = neighbour({sizes: this.#sections.map(({emoji}) => emoji.length), columns: COLUMNS}, cell, step);
    if (next) {
      this.#setStop(next);
      this.#stop?.scrollIntoView({block: 'nearest'});
      this.focus();
    } else if (step.down < 0) this.#host.leave();
  }

  /** @param {Cell} cell */
  #setStop({section, index}) {
    if (this.#stop) this.#stop.tabIndex = -1;
    this.#stop = this.#buttonsOf(section)[index];
    this.#stop.tabIndex = 0;
  }
}

/**
 * Returns 1 for the arrow in the direction of writing, -1 for the opposite one, and 0 for other keys.
 * @param {KeyboardEvent} event
 */
export function sideStep({key}) {
  return (Number(key === 'ArrowRight') - Number(key === 'ArrowLeft')) * (document.dir === 'rtl' ? -1 : 1);
}
