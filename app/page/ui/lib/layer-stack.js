/**
 * What lies over the first screen, such as a chat, its details and a menu. The back gesture closes the topmost.
 *
 * Each layer has one entry in the browser's history, which holds nothing but its depth. One entry that is added again
 * after each step back would not do: browsers skip entries that a page adds without a gesture of the user.
 */

/** @typedef {Pick<History, 'state' | 'length' | 'pushState' | 'go'>} Entries */

export class LayerStack {
  /** @type {{close: () => void}[]} */
  #layers = [];
  /** Whether the history is on a way that this stack has asked for. */
  #isMoving = false;
  #history;
  /** Depth of the current entry. */
  #depth;

  /** @param {Entries} history A reload leaves it at the entry of a layer that is gone. */
  constructor(history) {
    this.#history = history;
    this.#depth = this.#storedDepth;
    this.#alignSoon();
  }

  get size() {
    return this.#layers.length;
  }

  /**
   * Adds a layer. Returns a function that its owner calls when it has closed, for whatever reason.
   * @param {() => void} close
   */
  add(close) {
    const layer = {close};
    this.#layers.push(layer);
    this.#alignSoon();
    return () => {
      this.#layers = this.#layers.filter((other) => other !== layer);
      this.#alignSoon();
    };
  }

  /** Call it at each `popstate`. */
  onMoved() {
    this.#depth = this.#storedDepth;
    if (!this.#isMoving) for (const {close} of this.#layers.splice(this.#depth).reverse()) close();
    this.#isMoving = false;
    this.#alignSoon();
  }

  /** A browser that restores a page may have dropped earlier entries, and would never arrive at them. */
  get #storedDepth() {
    return Math.min(Number(this.#history.state?.depth) || 0, this.#history.length - 1);
  }

  /** Not at once, so that a layer that replaces another takes over its entry. */
  #alignSoon() {
    queueMicrotask(() => {
      if (this.#isMoving) return;
      while (this.#depth < this.size) this.#history.pushState({depth: ++this.#depth}, '');
      this.#isMoving = this.#depth > this.size;
      if (this.#isMoving) this.#history.go(this.size - this.#depth);
    });
  }
}
