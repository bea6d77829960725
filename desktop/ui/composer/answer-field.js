/** @import {MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */

import {NO_WAIT, call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {allows} from '../state/chats.js';
import {errorText} from '../state/error-text.js';
import {form, iconButton} from '../widgets/controls.js';
import {openEmojiPicker} from '../widgets/emoji-picker.js';
import {icon} from '../widgets/icons.js';
import {toast} from '../widgets/toast.js';
import {targetBanner} from './draft-parts.js';

/**
 * What was written in each thread and not sent, by the first message of the thread.
 * @type {Map<number, {text: string, target: MessageView | null}>}
 */
const unsent = new Map();

/** The field of a thread. It answers the first message, unless the user has chosen another. */
export class AnswerField {
  #input = h('textarea', {
    'rows': 1,
    'dir': 'auto',
    'placeholder': t('thread.write'),
    'aria-label': t('thread.write'),
    'spellcheck': 'true',
    'oninput': () => this.#onChange(),
    'onkeydown': (event) => this.#onKey(event),
  });
  #banner = h('div.context', {hidden: true});
  #emojiButton = iconButton('smile', t('emoji'), () => this.#pickEmoji());
  #sendButton = h('button.icon-button.main', {'aria-label': t('send')}, icon('send'));
  element = form(
    () => this.#send(),
    this.#banner,
    h('div.write', {}, this.#input, this.#emojiButton, this.#sendButton),
  );
  /** @type {MessageView[]} */
  #thread = [];
  /** @type {MessageView | null} */
  #target = null;
  #chat;
  #onSent;

  /**
   * @param {Chat} chat
   * @param {() => void} onSent
   */
  constructor(chat, onSent) {
    this.#chat = chat;
    this.#onSent = onSent;
    this.element.classList.add('composer');
    this.element.hidden = true;
  }

  focus() {
    this.#input.focus();
  }

  /** @param {MessageView[]} thread */
  showThread(thread) {
    const earlier = this.#thread.length === 0 && unsent.get(thread[0].local);
    if (earlier) [this.#input.value, this.#target] = [earlier.text, earlier.target];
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

  /** A first message that was deleted cannot be answered, but its thread goes on. */
  get #answered() {
    return this.#target ?? this.#thread.find((message) => allows(this.#chat, message, 'reply'));
  }

  #onChange() {
    const [{local}] = this.#thread;
    const text = this.#input.value;
    if (text) unsent.set(local, {text, target: this.#target});
    else unsent.delete(local);
    this.#render();
  }

  #render() {
    const message = this.#target;
    this.#banner.hidden = !message;
    fill(this.#banner, message && targetBanner({mode: 'reply', message}, () => this.answer(null)));
    this.#sendButton.disabled = this.#input.value.trim() === '';
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.isComposing) return;
    if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      void this.#send();
    } else if (event.key === 'Escape' && this.#target) {
      event.stopPropagation();
      this.answer(null);
    }
  }

  #pickEmoji() {
    openEmojiPicker(this.#emojiButton, (emoji) => {
      this.#input.setRangeText(emoji, this.#input.selectionStart, this.#input.selectionEnd, 'end');
      this.#onChange();
    });
  }

  async #send() {
    const [text, target, answered] = [this.#input.value.trim(), this.#target, this.#answered];
    if (!text || !answered) return;
    this.#input.value = '';
    this.answer(null);
    try {
      await call('reply', {message: answered.local, text, timeout_ms: NO_WAIT});
      this.#onSent();
    } catch (error) {
      this.#input.value = [text, this.#input.value].filter(Boolean).join('\n');
      this.answer(target);
      toast(errorText(error));
    }
  }
}
