/** The files of a draft. Each goes to the program as soon as it is attached, and so outlasts the page. */

/** @import {FileOptions, Upload} from '#api' */
/** @import {draftFiles} from '../api/draft-files.js' */

import {t} from '../i18n/texts.js';
import {isPicture} from './files.js';

/** Maximum number of files in a message. */
export const MAX_FILES = 30;
/** Maximum size of a picture that gets a thumbnail, bytes. */
const MAX_SHOWN_SIZE = 32 * 1024 * 1024;

/** @typedef {typeof draftFiles} Store */
/** @typedef {{chat: string, name: string, type: string, size: number, isRecording: boolean}} Label */

/** A file or a recording that is about to be sent. */
export class AttachedFile {
  /** How much of it the program has, from 0 to 1. */
  progress = 1;
  /** Set by the element that shows the progress. */
  onProgress = () => {};
  /**
   * Empty if an earlier page has attached it, and it was not read yet.
   * @type {Blob[]}
   */
  #pieces = [];
  /** @type {Promise<string>} */
  #id;
  /** @type {Promise<string | null> | undefined} */
  #url;
  #removed = new AbortController();
  #store;

  /**
   * @param {Store} store
   * @param {Label} label
   * @param {Blob | string} source The content, or the id under which the program has it.
   * @param {Promise<unknown>} [turn] The upload waits for it, so that the program has the files in their order.
   */
  constructor(store, label, source, turn = Promise.resolve()) {
    this.#store = store;
    this.label = label;
    if (typeof source === 'string') this.#id = Promise.resolve(source);
    else {
      this.#pieces = [source];
      this.progress = 0;
      this.#id = quiet(turn.then(() => this.#upload(source)));
    }
  }

  /** Resolves when the upload has ended, also if it has failed. */
  get settled() {
    return this.#id.catch(() => undefined);
  }

  /** Resolves with the id of the upload. If that has failed, it is tried again. */
  id() {
    return (this.#id = this.#id.catch(async () => this.#upload(await this.content())));
  }

  async content() {
    if (this.#pieces.length === 0) this.#pieces = [await this.#store.read(await this.#id)];
    return new Blob(this.#pieces, {type: this.label.type});
  }

  /** Resolves with an object URL, if it is a picture that can be shown. */
  async thumbnail() {
    if (!isPicture(this.label.type) || this.label.size > MAX_SHOWN_SIZE) return null;
    return (this.#url ??= this.content().then(URL.createObjectURL, () => null));
  }

  /**
   * Adds to the end of a recording that is being made.
   * @param {Blob} piece
   */
  append(piece) {
    this.#pieces.push(piece);
    this.label.size += piece.size;
    const extend = async (/** @type {string} */ id) => {
      try {
        await this.#store.append(id, piece);
        return id;
      } catch (error) {
        // With a gap it is of no use. The page still has all pieces.
        this.#store.forget(id);
        throw error;
      }
    };
    this.#id = quiet(this.#id.then(extend));
  }

  /** Deletes it, here and in the program. */
  release() {
    this.#removed.abort();
    void quiet(this.#id.then(this.#store.forget));
    void this.#url?.then((url) => url && URL.revokeObjectURL(url));
  }

  /** @param {Blob} content */
  async #upload(content) {
    const {signal} = this.#removed;
    signal.throwIfAborted();
    const onProgress = (/** @type {number} */ fraction) => {
      this.progress = fraction;
      this.onProgress();
    };
    const id = await this.#store.store(content, this.label, {onProgress, signal});
    onProgress(1);
    return id;
  }
}

/** The files of the message that is being written, how they are to be sent, and its recording. */
export class AttachedFiles {
  /** @type {AttachedFile[]} */
  items = [];
  /** @type {FileOptions} */
  options = {};
  /** @type {AttachedFile | null} */
  recording = null;
  #store;
  #chat;

  /**
   * @param {Store} store
   * @param {string} chat
   */
  constructor(store, chat) {
    this.#store = store;
    this.#chat = chat;
  }

  get isEmpty() {
    return this.items.length === 0;
  }

  /**
   * Returns whether there was room for all of them.
   * @param {File[]} files
   */
  add(files) {
    const fitting = files.slice(0, Math.max(0, MAX_FILES - this.items.length));
    for (const file of fitting) {
      // A pasted picture may have no name.
      const label = this.#label(file, file.name || t('file.picture'), false);
      this.items.push(new AttachedFile(this.#store, label, file, this.items.at(-1)?.settled));
    }
    this.setOptions({});
    return fitting.length === files.length;
  }

  /**
   * Begins the recording.
   * @param {Blob} wav
   */
  record(wav) {
    return (this.recording = new AttachedFile(this.#store, this.#label(wav, 'voice-message.wav', true), wav));
  }

  /**
   * Takes over a file that an earlier page has attached.
   * @param {Upload} upload
   */
  adopt({id, name, media_type: type, size, is_recording: isRecording, options}) {
    const file = new AttachedFile(this.#store, {chat: this.#chat, name, type, size, isRecording}, id);
    this.restore([file], isRecording ? {} : options);
  }

  /** @param {FileOptions} changes */
  setOptions(changes) {
    Object.assign(this.options, changes);
    // The program notes them with the files that it has.
    void Promise.all(this.items.map(({settled}) => settled)).then(() =>
      this.#store.setOptions(this.#chat, this.options),
    );
  }

  /** @param {AttachedFile} file */
  remove(file) {
    this.items = this.items.filter((other) => other !== file);
    if (this.recording === file) this.recording = null;
    if (this.isEmpty) this.options = {};
    file.release();
  }

  /** Removes and returns all files but the recording. The caller must `release` or `restore` them. */
  take() {
    const {options} = this;
    this.options = {};
    return {files: this.items.splice(0), options};
  }

  /**
   * Puts files back, before those that were added meanwhile. A second recording becomes a file.
   * @param {AttachedFile[]} files
   * @param {FileOptions} options
   */
  restore(files, options) {
    if (files.length === 1 && files[0].label.isRecording && !this.recording) this.recording = files[0];
    else this.items.unshift(...files);
    this.setOptions(options);
  }

  /**
   * @param {Blob} content
   * @param {string} name
   * @param {boolean} isRecording
   */
  #label({type, size}, name, isRecording) {
    return {chat: this.#chat, name, type, size, isRecording};
  }
}

/**
 * Returns a promise whose failure need not be handled at once.
 * @template T
 * @param {Promise<T>} promise
 */
function quiet(promise) {
  promise.catch(() => undefined);
  return promise;
}
