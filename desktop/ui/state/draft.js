/** @import {MessageView} from '#api' */
/** @import {AttachedFile} from './attached-files.js' */

import {AttachedFiles} from './attached-files.js';

/** Maximum length of the text of a message, bytes. */
const MAX_TEXT_BYTES = 48 * 1024;

/**
 * The message that a draft refers to. During an edit, `suspended` is the text that was being written before.
 * @typedef {{mode: 'reply', message: MessageView} | {mode: 'edit', message: MessageView, suspended: string}} Target
 */

/** @typedef {{text: string, files: AttachedFile[], target: Target | null}} Outgoing */

/** The message that is being written: its text, its files, and the message that it answers or edits. */
export class Draft {
  files = new AttachedFiles();
  /** @type {Target | null} */
  target = null;
  #field;

  /** @param {{value: string}} field Holds the text: a `textarea`, or any object. */
  constructor(field) {
    this.#field = field;
  }

  get isEmpty() {
    return this.#field.value.trim() === '' && this.files.isEmpty;
  }

  get isTooLong() {
    return new TextEncoder().encode(this.#field.value.trim()).length > MAX_TEXT_BYTES;
  }

  get isEdit() {
    return this.target?.mode === 'edit';
  }

  /** The text to store as the draft of the chat. An edit is never stored. */
  get storedText() {
    return this.target?.mode === 'edit' ? this.target.suspended : this.#field.value;
  }

  /** @param {MessageView} message */
  replyTo(message) {
    this.clearTarget();
    this.target = {mode: 'reply', message};
  }

  /** @param {MessageView} message */
  edit(message) {
    this.target = {mode: 'edit', message, suspended: this.storedText};
    this.#field.value = message.text ?? '';
  }

  /** Ends a reply or an edit. After an edit, the suspended text returns. */
  clearTarget() {
    if (this.target?.mode === 'edit') this.#field.value = this.target.suspended;
    this.target = null;
  }

  /** Replaces the text by a file that contains it. */
  attachText() {
    this.files.add([new File([this.#field.value.trim()], 'text.txt', {type: 'text/plain'})]);
    this.#field.value = '';
  }

  /**
   * Empties the draft, and returns what is to be sent.
   * @returns {Outgoing}
   */
  take() {
    const outgoing = {text: this.#field.value.trim(), files: this.files.take(), target: this.target};
    this.#field.value = '';
    this.clearTarget();
    return outgoing;
  }

  /**
   * Puts back what could not be sent. What was written meanwhile follows it.
   * @param {Outgoing} outgoing
   */
  restore({text, files, target}) {
    const meanwhile = target?.mode === 'edit' ? '' : this.#field.value;
    this.#field.value = [text, meanwhile].filter(Boolean).join('\n');
    this.files.restore(files);
    this.target = target;
  }
}
