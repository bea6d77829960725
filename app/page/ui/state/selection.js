/** @import {MessageView} from '#api' */

import {Signal} from '../lib/signal.js';
import {byOrder} from './messages.js';

/** Maximum number of messages that are selected at once. */
export const MAX_SELECTED = 100;

/** The messages that the user has selected. They stay selected when they leave the loaded part of the history. */
export class MessageSelection {
  changed = new Signal();
  /** @type {Map<number, MessageView>} */
  #selected = new Map();
  /**
   * Where a range begins, and what was selected without the range.
   * @type {{message: MessageView, others: MessageView[]} | null}
   */
  #start = null;

  get isEmpty() {
    return this.#selected.size === 0;
  }

  /** Oldest first. */
  get messages() {
    return [...this.#selected.values()].sort(byOrder);
  }

  /** @param {number} local */
  has(local) {
    return this.#selected.has(local);
  }

  /** @param {MessageView} message */
  toggle(message) {
    if (!this.#selected.delete(message.local)) this.#add(message);
    this.#start = this.isEmpty ? null : {message, others: this.messages};
    this.changed.emit();
  }

  /**
   * Selects all from the message that was toggled last to this one, in the place of the previous range.
   * @param {MessageView} message
   * @param {MessageView[]} loaded
   */
  extendTo(message, loaded) {
    if (!this.#start) return this.toggle(message);
    const {message: start, others} = this.#start;
    const range = loaded.filter((other) => byOrder(other, start) * byOrder(other, message) <= 0);
    if (byOrder(message, start) < 0) range.reverse();
    this.#selected.clear();
    for (const one of [...others, ...range]) this.#add(one);
    this.changed.emit();
  }

  /**
   * Takes over the changes of the loaded messages, and forgets those that are gone.
   * @param {{messages: MessageView[], hasEarlier: boolean, hasLater: boolean}} timeline
   */
  update({messages, hasEarlier, hasLater}) {
    if (this.isEmpty) return;
    const loaded = new Map(messages.map((message) => [message.local, message]));
    const isOutside = (/** @type {MessageView} */ message) =>
      (hasEarlier && messages.every((other) => byOrder(message, other) < 0)) ||
      (hasLater && messages.every((other) => byOrder(message, other) > 0));
    const current = (/** @type {MessageView} */ message) =>
      loaded.get(message.local) ?? (isOutside(message) ? message : []);
    this.#selected = new Map(this.messages.flatMap(current).map((message) => [message.local, message]));
    this.#start = this.isEmpty ? null : this.#start && {...this.#start, others: this.#start.others.flatMap(current)};
    this.changed.emit();
  }

  clear() {
    if (this.isEmpty) return;
    this.#selected.clear();
    this.#start = null;
    this.changed.emit();
  }

  /** @param {MessageView} message */
  #add(message) {
    if (message.content !== 'event' && this.#selected.size < MAX_SELECTED) this.#selected.set(message.local, message);
  }
}
