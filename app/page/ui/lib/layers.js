/** Connects the layers of the page with the back gesture. */

import {isWeb} from './form.js';
import {LayerStack} from './layer-stack.js';
import {isTouch} from './touch.js';

const stack = new LayerStack(history);
addEventListener('popstate', () => {
  stack.onMoved();
  showCount();
});

/**
 * Lets the back gesture close something that has just opened. Returns a function to call when it has closed.
 * @param {() => void} close
 * @returns {() => void}
 */
export function addLayer(close) {
  // The window of the desktop program could not close itself if it had a history. A tab may have one already.
  if (!isTouch() || (!isWeb && history.length === 1)) return () => undefined;
  const remove = stack.add(close);
  showCount();
  return () => {
    remove();
    showCount();
  };
}

/** A layer that opens and closes many times. */
export class Layer {
  /** @type {(() => void) | undefined} */
  #remove;
  #close;

  /** @param {() => void} close Must lead to `toggle(false)`. */
  constructor(close) {
    this.#close = close;
  }

  /** @param {boolean} isOpen */
  toggle(isOpen) {
    if (!isOpen) this.#remove?.();
    this.#remove = isOpen ? (this.#remove ?? addLayer(this.#close)) : undefined;
  }
}

/** The history has caught up when its depth is this count. */
function showCount() {
  document.documentElement.dataset.layers = String(stack.size);
}
