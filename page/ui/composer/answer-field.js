/** @import {MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */

import {NO_WAIT, call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {keepKeyboard} from '../lib/touch.js';
import {drafts} from '../state/account.js';
import {allows} from '../state/chats.js';
import {errorText} from '../state/error-text.js';
import {form} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {toast} from '../widgets/toast.js';
import {targetBanner} from './draft-parts.js';
import {TextField} from './text-field.js';
import {hasOwnText} from './transfer.js';

/**
 * Unsent answers for which the draft of their chat had no room, by the first message of their thread.
 * @type {Map<number, {chat: Chat, text: string, target: MessageView | null}>}
 */
const unsent = new Map();

/** Adds the unsent answers to the drafts of their chats. Call it before the page ends. */
export function keepUnsentAnswers() {
  for (const {chat, text} of unsent.values()) {
    const draft = drafts.open(chat);
    draft.update(() => (draft.written = [draft.written, text].filter(Boolean).join('\n')));
  }
  unsent.clear();
}

/** The field of a thread. It answers the first message, unless the user has chosen another. */
export class AnswerField {
  #banner = h('div.context', {hidden: true});
  #sendButton = h('button.icon-button.main', {'aria-label': t('send')}, icon('send'));
  /** @type {MessageView[]} */
  #thread = [];
  /** @type {MessageView | null} */
  #target = null;
  #chat;
  #onSent;
  #field;

  /**
   * @param {Chat} chat
   * @param {() => void} onSent
   */
  constructor(chat, onSent) {
    this.#chat = chat;
    this.#onSent = onSent;
    this.#field = new TextField(chat, t('thread.write'), {
      onInput: () => this.#onChange(),
      onKey: (event) => this.#onKey(event),
      send: () => this.#send(),
    });
    const {input, emojiButton, overlays} = this.#field;
    const row = h('div.write', {}, input, emojiButton, this.#sendButton);
    this.element = form(() => void this.#send(), this.#banner, h('div.write-area', {}, overlays, row));
    input.addEventListener('paste', ({clipboardData: pasted}) => {
      if (pasted && pasted.files.length > 0 && !hasOwnText(pasted)) toast(t('thread.files'));
    });
    this.element.classList.add('composer');
    this.element.hidden = true;
    keepKeyboard(this.element);
  }

  focus() {
    this.#field.input.focus();
  }

  /** @param {MessageView[]} thread */
  showThread(thread) {
    if (this.#thread.length === 0) this.#resume(thread);
    this.#thread = thread;
    this.element.hidden = !this.#answered;
    this.#render();
  }

  /** @param {MessageView | null} message */
  answer(message) {
    this.#target = message;
    this.#onChange();
    this.focus();
  }

  /** An unsent answer becomes the draft of the chat, so that the list shows it and the vault keeps it. */
  close() {
    const [{text}, answered] = [this.#field, this.#answered];
    if (!answered || text.trim() === '') return;
    const draft = drafts.open(this.#chat);
    if (!draft.isEmpty || draft.quote || draft.editing) return;
    unsent.delete(this.#thread[0].local);
    draft.text = text;
    draft.replyTo(answered);
  }

  /**
   * Takes over an answer to this thread that the user has begun.
   * @param {MessageView[]} thread
   */
  #resume(thread) {
    const draft = drafts.open(this.#chat);
    const quote = thread.find(({local}) => local === draft.quote?.local);
    let begun = unsent.get(thread[0].local);
    if (!begun && quote && draft.written && draft.files.isEmpty && !draft.editing) {
      begun = {chat: this.#chat, text: draft.written, target: quote === thread[0] ? null : quote};
      unsent.set(thread[0].local, begun);
      draft.text = '';
      draft.cancel();
    }
    if (begun) [this.#field.text, this.#target] = [begun.text, begun.target];
  }

  /** A first message that was deleted cannot be answered, but its thread goes on. */
  get #answered() {
    return this.#target ?? this.#thread.find((message) => allows(this.#chat, message, 'reply'));
  }

  #onChange() {
    const [{local}] = this.#thread;
    const text = this.#field.text;
    if (text) unsent.set(local, {chat: this.#chat, text, target: this.#target});
    else unsent.delete(local);
    this.#render();
  }

  #render() {
    const message = this.#target;
    this.#banner.hidden = !message;
    fill(this.#banner, message && targetBanner({mode: 'reply', message}, () => this.answer(null)));
    this.#sendButton.disabled = this.#field.text.trim() === '';
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key !== 'Escape' || !this.#target) return;
    event.stopPropagation();
    this.answer(null);
  }

  async #send() {
    const [text, target, answered] = [this.#field.text.trim(), this.#target, this.#answered];
    if (!text || !answered) return;
    this.#field.text = '';
    this.answer(null);
    try {
      await call('send', {
        to: this.#chat.key,
        key: crypto.randomUUID(),
        texts: [text],
        reply_to: answered.local,
        no_preview: true,
        timeout_ms: NO_WAIT,
      });
      drafts.rewrite(this.#chat.key);
      this.#onSent();
    } catch (error) {
      this.#field.text = [text, this.#field.text].filter(Boolean).join('\n');
      this.answer(target);
      toast(errorText(error));
    }
  }
}
