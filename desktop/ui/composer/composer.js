/** The composer: where the user writes a message, attaches files and records voice. */

/** @import {MessageView} from '#api' */
/** @import {AttachedFile} from '../state/attached-files.js' */
/** @import {Chat} from '../state/chats.js' */
/** @import {Outgoing} from '../state/draft.js' */
/** @import {MenuItem} from '../widgets/menu.js' */

import {CallError} from '../api/call-error.js';
import {NO_WAIT, call, callQuietly} from '../api/connection.js';
import {isCancelled} from '../api/files.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {debounce} from '../lib/timing.js';
import {chats} from '../state/account.js';
import {release} from '../state/attached-files.js';
import {Draft} from '../state/draft.js';
import {findEmoji} from '../state/emoji.js';
import {errorText} from '../state/error-text.js';
import {TypingThrottle} from '../state/typing.js';
import {form, iconButton} from '../widgets/controls.js';
import {confirmDialog} from '../widgets/dialog.js';
import {openEmojiPicker} from '../widgets/emoji-picker.js';
import {icon} from '../widgets/icons.js';
import {openMenu} from '../widgets/menu.js';
import {toast} from '../widgets/toast.js';
import {fileChip, targetBanner} from './draft-parts.js';
import {SuggestionList} from './suggestion-list.js';
import {sendFiles, uploadRows} from './upload.js';

/** Time after the last change until the draft is stored, milliseconds. */
const DRAFT_DELAY = 800;

/** @typedef {{as_file?: boolean, original?: boolean, once?: boolean, voice?: boolean}} FileOptions */

/**
 * @typedef {object} Conversation
 * @property {() => void} onSent
 * @property {() => MessageView | undefined} lastEditable Returns the message that the up arrow edits.
 */

export class Composer {
  #input = h('textarea', {
    'rows': 1,
    'dir': 'auto',
    'placeholder': t('write'),
    'aria-label': t('write'),
    'spellcheck': 'true',
  });
  #uploads = h('div');
  #banner = h('div.context', {hidden: true});
  #chips = h('div.picked', {hidden: true});
  #fileInput = h('input', {type: 'file', multiple: true, hidden: true});
  #attachButton = iconButton('attach', t('attach'), () => this.#openAttachMenu());
  #emojiButton = iconButton('smile', t('emoji'), () => this.#pickEmoji());
  #voiceButton = iconButton('microphone', t('voice.record'), () => this.#sendVoice());
  #sendButton = h('button.icon-button.main', {'aria-label': t('send')}, icon('send'));
  #draft = new Draft(this.#input);
  #typing = new TypingThrottle();
  #storeDraft = debounce(() => this.#storeDraftNow(), DRAFT_DELAY);
  #closed = new AbortController();
  #chat;
  #conversation;
  #suggestions;
  #storedText;

  /**
   * @param {Chat} chat
   * @param {Conversation} conversation
   */
  constructor(chat, conversation) {
    this.#chat = chat;
    this.#conversation = conversation;
    this.#storedText = this.#input.value = chat.draft;
    const sources = {emoji: findEmoji, members: () => mentionable(chat)};
    this.#suggestions = new SuggestionList(this.#input, sources, () => this.#fit());
    this.#uploads.append(...uploadRows(chat.key));
    this.element = form(
      () => this.#send(),
      [
        this.#uploads,
        this.#banner,
        this.#chips,
        this.#suggestions.element,
        h('div.write', {}, this.#attachButton, this.#input, this.#emojiButton, this.#voiceButton, this.#sendButton),
        this.#fileInput,
      ],
    );
    this.element.classList.add('composer');
    this.#listen();
    requestAnimationFrame(() => this.#fit());
    void this.#loadDraft();
  }

  focus() {
    this.#input.focus();
  }

  /**
   * Inserts a text at the caret.
   * @param {string} text
   */
  type(text) {
    this.focus();
    this.#insert(text);
  }

  /** @param {Iterable<File>} files */
  attach(files) {
    if (this.#draft.isEdit) return toast(t('edit.files'));
    this.#draft.files.add(files);
    this.#renderAndFocus();
  }

  /** @param {MessageView} message */
  replyTo(message) {
    this.#draft.replyTo(message);
    this.#renderAndFocus();
  }

  /** @param {MessageView} message */
  edit(message) {
    this.#draft.edit(message);
    this.#renderAndFocus();
  }

  close() {
    this.#closed.abort();
    this.#storeDraft.flush();
  }

  #listen() {
    this.#input.addEventListener('input', () => this.#onInput());
    this.#input.addEventListener('keydown', (event) => this.#onKey(event));
    this.#input.addEventListener('paste', (event) => {
      if (!event.clipboardData?.files.length) return;
      event.preventDefault();
      this.attach(event.clipboardData.files);
    });
    this.#fileInput.addEventListener('change', () => {
      this.attach(this.#fileInput.files ?? []);
      this.#fileInput.value = '';
    });
    this.#sendButton.addEventListener('contextmenu', (event) => {
      if (this.#draft.files.isEmpty) return;
      event.preventDefault();
      openMenu(this.#sendButton, this.#sendOptions());
    });
  }

  #onInput() {
    this.#fit();
    this.#storeDraft();
    void this.#suggestions.update();
    const due = this.#typing.next(this.#input.value, Date.now());
    if (due) callQuietly('typing', {with: this.#chat.key, stop: due === 'stopped', timeout_ms: NO_WAIT});
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    // Enter also confirms a character in an input method editor.
    if (event.isComposing || this.#suggestions.handleKey(event)) return;
    if (event.key === 'Enter' && !event.shiftKey) {
      event.preventDefault();
      void this.#send();
    } else if (event.key === 'Escape' && this.#draft.target) {
      event.stopPropagation();
      this.#clearTarget();
    } else if (event.key === 'ArrowUp' && this.#input.value === '' && this.#draft.target?.mode !== 'reply') {
      const message = this.#conversation.lastEditable();
      if (!message) return;
      event.preventDefault();
      this.edit(message);
    }
  }

  #clearTarget() {
    this.#draft.clearTarget();
    this.#renderAndFocus();
  }

  /** @param {AttachedFile} file */
  #removeFile(file) {
    this.#draft.files.remove(file);
    this.#render();
  }

  /** @param {string} text */
  #insert(text) {
    this.#input.setRangeText(text, this.#input.selectionStart, this.#input.selectionEnd, 'end');
    this.#fit();
  }

  #pickEmoji() {
    openEmojiPicker(this.#emojiButton, (emoji) => {
      this.#insert(emoji);
      this.#storeDraft();
    });
  }

  #openAttachMenu() {
    const writePoll = async () => {
      const {openPollDialog} = await import('./poll-dialog.js');
      openPollDialog(this.#chat.key, this.#conversation.onSent);
    };
    openMenu(this.#attachButton, [
      {label: t('attach.files'), icon: 'attach', run: () => this.#fileInput.click()},
      ...(this.#draft.files.isEmpty ? [] : this.#sendOptions()),
      {label: t('poll.new'), icon: 'poll', run: writePoll},
    ]);
  }

  /** @returns {MenuItem[]} */
  #sendOptions() {
    return [
      {label: t('send.full'), icon: 'file', run: () => this.#send({as_file: true})},
      {label: t('send.original'), icon: 'info', run: () => this.#send({original: true})},
      {label: t('send.once'), icon: 'eye', run: () => this.#send({once: true})},
    ];
  }

  #renderAndFocus() {
    this.#render();
    this.focus();
  }

  #render() {
    const {target, files} = this.#draft;
    this.#banner.hidden = !target;
    fill(this.#banner, target && targetBanner(target, () => this.#clearTarget()));
    this.#chips.hidden = files.isEmpty;
    fill(
      this.#chips,
      files.items.map((file) => fileChip(file, () => this.#removeFile(file))),
    );
    this.#input.placeholder = t(files.isEmpty ? 'write' : 'caption');
    this.#fit();
  }

  /** Adapts the height of the field and the button beside it to the content. */
  #fit() {
    if (!CSS.supports('field-sizing', 'content')) {
      this.#input.style.height = 'auto';
      this.#input.style.height = `${this.#input.scrollHeight}px`;
    }
    this.#sendButton.hidden = this.#draft.isEmpty;
    this.#voiceButton.hidden = !this.#draft.isEmpty;
  }

  /** Reads the stored draft, which another device may have changed. */
  async #loadDraft() {
    const stored = await call('draft', {with: this.#chat.key}).catch(() => undefined);
    if (!stored?.text || this.#input.value !== '') return;
    this.#storedText = this.#input.value = stored.text;
    this.#fit();
  }

  #storeDraftNow() {
    const text = this.#draft.storedText;
    if (text === this.#storedText) return;
    this.#storedText = text;
    void chats.saveDraft(this.#chat, text);
  }

  /** @param {FileOptions} [options] */
  async #send(options = {}) {
    if (this.#draft.isEmpty) return;
    if (this.#draft.isTooLong) return this.#offerTextAsFile();
    const outgoing = this.#draft.take();
    this.#typing.reset();
    this.#render();
    try {
      await this.#deliver(outgoing, options);
      outgoing.files.forEach(release);
      this.#conversation.onSent();
    } catch (error) {
      this.#draft.restore(outgoing);
      this.#render();
      if (error instanceof CallError && error.code === 'file-may-tell-place') {
        this.#warnOfLocation(outgoing.files, options, error.message);
      } else if (!isCancelled(error)) toast(errorText(error));
    }
    this.#storeDraft.flush();
    this.focus();
  }

  /**
   * @param {Outgoing} outgoing
   * @param {FileOptions} options
   */
  async #deliver({text, files, target}, options) {
    const isReply = target?.mode === 'reply';
    if (files.length > 0) {
      // A reply cannot have files, so its text follows as a message of its own.
      await this.#sendFiles(files, isReply ? '' : text, options);
      if (!isReply || !text) return;
    }
    if (target) await call(target.mode, {message: target.message.local, text, timeout_ms: NO_WAIT});
    else await call('send', {to: this.#chat.key, texts: [text], timeout_ms: NO_WAIT});
  }

  /**
   * @param {{content: Blob, name: string}[]} files
   * @param {string} text
   * @param {FileOptions} options
   */
  async #sendFiles(files, text, options) {
    const {warnings} = await sendFiles(files, {to: this.#chat.key, text, ...options}, this.#uploads);
    const note = warnings?.find(({code}) => code === 'file-note');
    if (note) toast(note.message);
  }

  async #sendVoice() {
    const {recordVoice} = await import('./voice-recorder.js');
    const file = await recordVoice(this.element, this.#closed.signal);
    this.focus();
    if (!file) return;
    try {
      await this.#sendFiles([{content: file, name: file.name}], '', {voice: true});
      this.#conversation.onSent();
    } catch (error) {
      // The recording exists nowhere else.
      this.#draft.files.add([file]);
      this.#render();
      if (!isCancelled(error)) toast(errorText(error));
    }
  }

  async #offerTextAsFile() {
    const question = {title: t('text.long'), text: t('text.long.about'), action: t('text.long.file')};
    if (this.#draft.isEdit || !(await confirmDialog(question))) return;
    this.#draft.attachText();
    this.#renderAndFocus();
  }

  /**
   * Says that a file may contain location data. It is a toast, because a key that the user types meanwhile would
   * answer a dialog. Only a single file can be sent unchanged: the others of an album would keep their data, too.
   * @param {AttachedFile[]} files
   * @param {FileOptions} options
   * @param {string} reason Begins with the name of the file.
   */
  #warnOfLocation(files, options, reason) {
    if (files.length > 1) {
      const name = files.find(({name}) => reason.startsWith(`${name} `))?.name ?? t('file');
      return toast(t('send.place.album', {name}));
    }
    const sendUnchanged = () => {
      const {items} = this.#draft.files;
      if (items.length === 1 && items[0] === files[0]) void this.#send({...options, as_file: false, original: true});
    };
    toast(t('send.place', {name: files[0].name}), {label: t('send.original'), run: sendUnchanged});
  }
}

/**
 * Returns the members that a message in a chat can mention.
 * @param {Chat} chat
 */
async function mentionable(chat) {
  if (chat.kind === 'direct') return [];
  const {people} = await call('room_show', {room: chat.key, offline: true});
  return people.flatMap(({own, alias, name}) => (own || !alias ? [] : [{alias, name: name ?? alias}]));
}
