/**
 * A list of listeners for one kind of event.
 * @template [T=void]
 */
export class Signal {
  /** @type {Set<(value: T) => unknown>} */
  #listeners = new Set();

  /**
   * Adds a listener. Returns a function that removes it.
   * @param {(value: T) => unknown} listener
   */
  subscribe(listener) {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** @param {T} value */
  emit(value) {
    // A copy, because a listener may add another one.
    for (const listener of [...this.#listeners]) listener(value);
  }
}
