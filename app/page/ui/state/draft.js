/** @import {FileOptions, MessageView} from '#api' */
/** @import {AttachedFile, AttachedFiles} from './attached-files.js' */

import {Signal} from '../lib/signal.js';

/** Maximum length of the text of a message, bytes. */
const MAX_TEXT_BYTES = 48 * 1024;

/** @typedef {{message: MessageView, text: string}} Editing A message that was sent, and its new text. */

/**
 * What is on its way.
 * @typedef {object} Outgoing
 * @property {string} text
 * @property {AttachedFile[]} files
 * @property {FileOptions} options
 * @property {MessageView | null} quote
 * @property {MessageView} [edited] The message whose text it replaces.
 * @property {boolean} [isVoice]
 */

/**
 * A question above the field. It waits for a click, and typing goes on meanwhile.
 * @typedef {{text: string, action?: {label: string, run: () => unknown}}} Question
 */

/** @typedef {{text: string, quote: MessageView}} Answer What is written in the field of a thread. */

/** The message that is being written in a chat: text, quote, files and recording. An edit only covers it. */
export class Draft {
  /** The text of the new message. */
  written = '';
  /** @type {MessageView | null} */
  quote = null;
  /** @type {Editing | null} */
  editing = null;
  /** @type {Question | null} */
  question = null;
  /**
   * By the first message of their thread.
   * @type {Map<number, Answer>}
   */
  answers = new Map();
  /** The links whose preview the user has removed from this message. */
  withoutPreview = '';
  /** Number of messages that were taken from it, and may still come back. */
  sending = 0;
  /** Fires after each change but typing. */
  changed = new Signal();

  /** @param {AttachedFiles} files */
  constructor(files) {
    this.files = files;
  }

  /** The text in the field. */
  get text() {
    return this.editing?.text ?? this.written;
  }

  set text(text) {
    if (this.editing) this.editing.text = text;
    else this.written = text;
  }

  /** Whether the field has nothing to send. */
  get isEmpty() {
    return this.text.trim() === '' && (this.editing !== null || this.files.isEmpty);
  }

  /** What the vault keeps. It has one draft for a chat, so the answers in threads follow the text. */
  get kept() {
    const answers = [...this.answers.values()];
    const text = [this.written, ...answers.map(({text}) => text)].filter(Boolean).join('\n');
    const isOnlyAnswer = answers.length === 1 && this.written === '' && this.files.isEmpty;
    return {text, replyTo: (isOnlyAnswer ? answers[0].quote : this.quote)?.local};
  }

  get isTooLong() {
    return new TextEncoder().encode(this.text.trim()).length > MAX_TEXT_BYTES;
  }

  /**
   * Makes a change, and reports it. An open question was about the draft as it was before.
   * @template T
   * @param {() => T} change
   */
  update(change) {
    this.question = null;
    const result = change();
    this.changed.emit();
    return result;
  }

  /** @param {Question | null} question */
  ask(question) {
    this.update(() => (this.question = question));
  }

  /** @param {MessageView} message */
  replyTo(message) {
    this.update(() => Object.assign(this, {quote: message, editing: null}));
  }

  /** @param {MessageView} message */
  edit(message) {
    this.update(() => (this.editing = {message, text: message.text ?? ''}));
  }

  /** Ends the edit, or else removes the quote. */
  cancel() {
    this.update(() => (this.editing ? (this.editing = null) : (this.quote = null)));
  }

  /** Replaces the text by a file that contains it, if there is room for one. */
  attachText() {
    const file = new File([this.written.trim()], 'text.txt', {type: 'text/plain'});
    this.update(() => this.files.add([file]) && (this.written = ''));
  }

  /**
   * Removes and returns what the field shows: the edit, or else all but the recording.
   * @returns {Outgoing}
   */
  take() {
    const {editing, quote} = this;
    const text = this.text.trim();
    this.sending++;
    return this.update(() => {
      if (editing) {
        this.editing = null;
        return {text, files: [], options: {}, quote: null, edited: editing.message};
      }
      Object.assign(this, {written: '', quote: null});
      return {text, quote, ...this.files.take()};
    });
  }

  /**
   * Removes and returns the recording, with the quote.
   * @returns {Outgoing | null}
   */
  takeRecording() {
    const [{recording}, {quote}] = [this.files, this];
    if (!recording) return null;
    this.sending++;
    this.update(() => (this.files.recording = this.quote = null));
    return {text: '', files: [recording], options: {}, quote, isVoice: true};
  }

  /**
   * Forgets what was sent.
   * @param {Outgoing} outgoing
   */
  finish({files, edited}) {
    this.sending--;
    if (!edited && this.written === '') this.withoutPreview = '';
    for (const file of files) file.release();
    this.changed.emit();
  }

  /**
   * Puts back what could not be sent. What was written meanwhile follows it.
   * @param {Outgoing} outgoing
   */
  restore({text, files, options, quote, edited}) {
    this.sending--;
    this.update(() => {
      if (edited) this.editing = {message: edited, text};
      else this.written = [text, this.written].filter(Boolean).join('\n');
      this.quote = quote ?? this.quote;
      this.files.restore(files, options);
    });
  }
}
