/** Changes of the text field that the user can undo. */

/** @import {Edit} from '../state/markup.js' */

/**
 * Changes the text as if the user had typed: the field gets the focus, and fires `input`.
 * @param {HTMLTextAreaElement} field
 * @param {Edit} edit
 */
export function applyEdit(field, {start, end, text, select}) {
  field.focus();
  field.setSelectionRange(start, end);
  // Deprecated, but nothing else keeps the browser's history for undo. It fails in a field that is hidden.
  const isDone = document.activeElement === field && document.execCommand('insertText', false, text);
  if (!isDone) {
    field.setRangeText(text, start, end, 'end');
    field.dispatchEvent(new InputEvent('input'));
  }
  if (select) field.setSelectionRange(start + select[0], start + select[1]);
}
