/** The list of emoji or members above the text field. */

/** @import {Sources, Suggestion} from '../state/suggestions.js' */

import {arrowStep, fill, h} from '../lib/dom.js';
import {Suggestions} from '../state/suggestions.js';
import {plainButton} from '../widgets/controls.js';

export class SuggestionList {
  element = h('div.suggestions', {role: 'listbox', hidden: true, id: 'suggestions'});
  #input;
  #suggestions;
  #onInsert;

  /**
   * @param {HTMLTextAreaElement} input
   * @param {Sources} sources
   * @param {() => void} onInsert
   */
  constructor(input, sources, onInsert) {
    this.#input = input;
    this.#suggestions = new Suggestions(sources);
    this.#onInsert = onInsert;
  }

  async update() {
    await this.#suggestions.update(this.#input);
    this.#render();
  }

  /**
   * Returns whether the list has used the key.
   * @param {KeyboardEvent} event
   */
  handleKey(event) {
    const suggestions = this.#suggestions;
    if (!suggestions.isOpen) return false;
    if (event.key === 'Escape') suggestions.close();
    else if (event.key === 'Enter' || event.key === 'Tab') this.#insert(suggestions.items[suggestions.selected]);
    else if (arrowStep(event)) suggestions.move(arrowStep(event));
    else return false;
    event.preventDefault();
    this.#render();
    return true;
  }

  /** @param {Suggestion} suggestion */
  #insert({text, replaces}) {
    const caret = this.#input.selectionStart;
    this.#input.setRangeText(text, caret - replaces, caret, 'end');
    this.#suggestions.close();
    this.#input.focus();
    this.#render();
    this.#onInsert();
  }

  #render() {
    const {items, selected, isOpen} = this.#suggestions;
    const options = items.map((item, index) => {
      const props = {'role': 'option', 'tabindex': -1, 'aria-selected': String(index === selected)};
      return plainButton('', () => this.#insert(item), props, item.label);
    });
    this.element.hidden = !isOpen;
    fill(this.element, options);
  }
}
