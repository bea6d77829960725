/** Lets the user type without clicking into the field first. */

import {closestTo} from './dom.js';

/**
 * Moves the focus to a field when the user types or pastes anywhere in an area. The browser then delivers the key or
 * the clipboard there. Returns a function that ends this.
 * @param {HTMLElement} area The first one also gets the keys that no element has.
 * @param {() => void} focusField
 */
export function redirectTyping(area, focusField) {
  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const {target, defaultPrevented} = event;
    const isInArea =
      target === document.activeElement && (target === document.body || area.contains(document.activeElement));
    if (!isInArea || defaultPrevented || closestTo(event, 'input:not([type=range]), textarea')) return;
    if (entersText(event) && !document.querySelector('dialog[open], :popover-open')) focusField();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}

/** @param {KeyboardEvent} event */
function entersText(event) {
  const {key, ctrlKey, metaKey, altKey, shiftKey} = event;
  if ((ctrlKey || metaKey || altKey) && !event.getModifierState('AltGraph'))
    return !altKey && key.toLowerCase() === 'v';
  // The space bar presses buttons, and scrolls.
  return (key.length === 1 && key !== ' ') || key === 'Dead' || key === 'Process' || (key === 'Insert' && shiftKey);
}
