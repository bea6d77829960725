/** The drafts of all chats. The vault has their texts and quotes, for all devices; the program has their files. */

/** @import {Store} from './attached-files.js' */
/** @import {Chat, ChatStore} from './chats.js' */

import {t} from '../i18n/texts.js';
import {AttachedFiles} from './attached-files.js';
import {Draft} from './draft.js';

/** Time after the last key until a draft is stored, milliseconds. */
export const DRAFT_DELAY = 800;
/** Maximum time until it is stored while the user keeps typing, milliseconds. */
export const MAX_DRAFT_DELAY = 3000;
/** Maximum length of a draft that is stored, bytes of JSON. A far longer one would end the connection. */
const MAX_STORED = 512 * 1024;

/** @typedef {{text: string, replyTo: number | undefined, isRefused?: boolean, isWriting?: boolean}} Stored */

export class DraftStore {
  /**
   * By the key of the chat. `stored` is what this page has last written to the vault, or read from it.
   * @type {Map<string, {draft: Draft, stored: Stored}>}
   */
  #entries = new Map();
  #isLoaded = false;
  #call;
  #store;
  #chats;

  /**
   * @param {typeof import('../api/connection.js').call} call
   * @param {Store} store
   * @param {ChatStore} chats
   */
  constructor(call, store, chats) {
    this.#call = call;
    this.#store = store;
    this.#chats = chats;
  }

  /** Takes over the files that earlier pages have attached. A second call would find this page's own. */
  async load() {
    if (this.#isLoaded) return;
    this.#isLoaded = true;
    // Each is put before the others.
    for (const upload of (await this.#store.list()).reverse()) {
      if (upload.chat) this.#entry(upload.chat).draft.files.adopt(upload);
    }
    // The service does not list a new chat that has nothing but files. A group may be gone.
    const fetch = async (/** @type {string} */ key) => {
      const chat = await this.#chats.fetch(key);
      if (chat) this.share(key, chat.key);
      else this.discard(key);
    };
    await Promise.allSettled([...this.#entries.keys()].map(fetch));
  }

  /**
   * Returns the draft of a chat. Without changes of its own it follows the vault, where another device may write.
   * @param {Chat} chat
   */
  open(chat) {
    const entry = this.#entry(chat.key);
    // A read may overtake a write. With answers, the vault has more than belongs into the field.
    if (entry.stored.isWriting || entry.draft.answers.size > 0) return entry.draft;
    if (isStored(entry)) entry.stored.text = entry.draft.written = chat.draft;
    this.#refresh(chat, entry).catch(() => undefined);
    return entry.draft;
  }

  /**
   * Writes the text and the quote to the vault, if they have changed.
   * @param {string} key
   */
  save(key) {
    const [chat, entry] = [this.#chats.find(key), this.#entry(key)];
    const {written, kept, answers, sending} = entry.draft;
    // The vault ends a draft that begins with the sent text, so answers are written again afterwards.
    if (sending > 0 && answers.size > 0) entry.stored.isRefused = true;
    // What is on its way stays in the vault, because this page may be gone when it fails.
    if (!chat || isStored(entry) || (sending > 0 && written === '')) return;
    /** @type {Stored} */
    const stored = (entry.stored = kept);
    stored.isRefused = new Blob([JSON.stringify(kept.text)]).size > MAX_STORED;
    if (stored.isRefused) return;
    stored.isWriting = true;
    // The vault takes no draft for an address that it does not know yet.
    void this.#chats.saveDraft(chat, kept.text, kept.replyTo).then((isTaken) => {
      stored.isWriting = false;
      stored.isRefused ||= !isTaken;
    });
  }

  /**
   * Writes a draft again after another text was sent. The vault ends a draft that begins with a sent text.
   * @param {string} key
   */
  rewrite(key) {
    this.#entry(key).stored = {text: '', replyTo: undefined};
    this.save(key);
  }

  /**
   * Lets a draft go on under the new key of its chat.
   * @param {string} from
   * @param {string} to
   */
  share(from, to) {
    const entry = this.#entries.get(from);
    if (entry && !this.#entries.has(to)) this.#entries.set(to, entry);
  }

  /**
   * Deletes the files of a chat that is gone.
   * @param {string} key
   */
  discard(key) {
    const {items, recording} = this.#entry(key).draft.files;
    for (const file of [...items, recording]) file?.release();
    this.#entries.delete(key);
  }

  /**
   * Returns the draft of a chat as a line for the list. It is empty if there is none.
   * @param {Chat} chat
   */
  summary(chat) {
    const files = this.#entries.get(chat.key)?.draft.files;
    const n = files?.items.length ?? 0;
    const parts = [files?.recording && t('file.voice'), n > 0 && t('draft.files', {n}), chat.draft.trim()];
    return parts.filter(Boolean).join(' · ') || (chat.draft_reply_to ? t('draft.reply') : '');
  }

  /** @param {string} key */
  #entry(key) {
    let entry = this.#entries.get(key);
    if (!entry) {
      entry = {draft: new Draft(new AttachedFiles(this.#store, key)), stored: {text: '', replyTo: undefined}};
      entry.draft.changed.subscribe(() => {
        this.save(key);
        this.#chats.changed.emit();
      });
      this.#entries.set(key, entry);
    }
    return entry;
  }

  /**
   * @param {Chat} chat
   * @param {{draft: Draft, stored: Stored}} entry
   */
  async #refresh(chat, entry) {
    const {draft, stored} = entry;
    const {text, reply_to} = await this.#call('draft', {with: chat.key});
    const quote = reply_to === draft.quote?.local ? draft.quote : await this.#message(reply_to);
    if (entry.stored !== stored || stored.isRefused || draft.sending > 0 || draft.answers.size > 0) return;
    // The user may have begun to type, and still gets the quote.
    if (draft.written === stored.text) stored.text = draft.written = text ?? '';
    draft.quote = quote;
    stored.replyTo = quote?.local;
    draft.changed.emit();
  }

  /**
   * Returns a message, if it can still be answered.
   * @param {number | null | undefined} local
   */
  async #message(local) {
    if (!local) return null;
    const thread = await this.#call('thread', {message: local}).catch(() => undefined);
    return thread?.messages.find((message) => message.local === local && message.actions.includes('reply')) ?? null;
  }
}

/** @param {{draft: Draft, stored: Stored}} entry */
const isStored = ({draft, stored}) =>
  !stored.isRefused && draft.kept.text === stored.text && draft.kept.replyTo === stored.replyTo;
