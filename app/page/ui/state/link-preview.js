/** The preview of the link in a draft. */

/** @import {LinkPreview} from '#api' */

import {Signal} from '../lib/signal.js';

/** The words of a text that may be links. The service decides which one gets a preview. */
const CANDIDATES = /(?:https:\/\/|www\.)\S+/giu;

export class DraftPreview {
  changed = new Signal();
  /** @type {LinkPreview | null} */
  preview = null;
  /** The candidates for which a preview was asked for last. */
  #asked = '';
  #draft;
  #load;

  /**
   * @param {{withoutPreview: string}} draft
   * @param {(text: string) => Promise<LinkPreview | null>} load
   */
  constructor(draft, load) {
    this.#draft = draft;
    this.#load = load;
  }

  /**
   * Drops the preview at once if its link has changed.
   * @param {string} text
   */
  check(text) {
    if (candidates(text) === this.#asked) return;
    this.#asked = '';
    this.#set(null);
  }

  /**
   * Loads the preview, unless the links are those of the last call.
   * @param {string} text
   */
  async update(text) {
    this.check(text);
    const links = candidates(text);
    if (links === this.#asked || links === this.#draft.withoutPreview) return;
    this.#asked = links;
    const preview = await this.#load(text).catch(() => null);
    if (this.#asked === links) this.#set(preview);
  }

  dismiss() {
    this.#draft.withoutPreview = this.#asked;
    this.#asked = '';
    this.#set(null);
  }

  /** Returns the preview to send, and begins anew. */
  take() {
    const {preview} = this;
    this.#asked = '';
    this.#set(null);
    return preview;
  }

  /** @param {LinkPreview | null} preview */
  #set(preview) {
    if (preview === this.preview) return;
    this.preview = preview;
    this.changed.emit();
  }
}

/** @param {string} text */
const candidates = (text) => text.match(CANDIDATES)?.join(' ') ?? '';
