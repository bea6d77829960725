/** An open chat: its header, its timeline and its composer. */

/** @import {MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */

import {on} from '../api/connection.js';
import {Composer} from '../composer/composer.js';
import {t} from '../i18n/texts.js';
import {announce, fill, h} from '../lib/dom.js';
import {chats, isOnline, onlineChanged} from '../state/account.js';
import {subtitleOf, warningOf} from '../state/chat-texts.js';
import {nameText, senderOf} from '../state/names.js';
import {MessageActions} from '../timeline/message-actions.js';
import {MessageList} from '../timeline/message-list.js';
import {avatar} from '../widgets/avatar.js';
import {iconButton, plainButton} from '../widgets/controls.js';
import {nameElement} from '../widgets/name.js';
import {applicantBar} from './details/applicants.js';

/**
 * @typedef {object} Host
 * @property {() => void} closeChat
 * @property {(key: string) => void} openChat
 * @property {(chat: Chat) => unknown} toggleDetails
 * @property {(chat: Chat) => unknown} search
 * @property {(link: string) => unknown} join
 */

export class Conversation {
  element = h('main.conversation');
  #warning = h('p.chat-warning', {hidden: true});
  #title;
  /** @type {MessageList} */
  #list;
  /** @type {Composer} */
  #composer;
  #subscriptions;

  /**
   * @param {Chat} chat
   * @param {Host} host
   */
  constructor(chat, host) {
    this.chat = chat;
    this.#title = plainButton('title', () => host.toggleDetails(chat), {});
    const header = h('header.head', {}, [
      iconButton('back', t('chats'), () => host.closeChat(), {class: 'back'}),
      this.#title,
      iconButton('search', t('search.here'), () => host.search(chat), {title: `${t('search.here')} (Ctrl+F)`}),
      iconButton('info', t('details'), () => host.toggleDetails(chat)),
    ]);
    const onChanged = () => {
      this.#list.refresh();
      chats.invalidate(chat.key);
    };
    const onSent = () => {
      void this.#list.showLatest();
      onChanged();
    };
    const actions = new MessageActions(chat, {
      reply: (message) => this.#composer.replyTo(message),
      edit: (message) => this.#composer.edit(message),
      jumpTo: (local) => this.jumpTo(local),
      openChat: (key) => host.openChat(key),
      join: (link) => host.join(link),
      onChanged,
      onSent,
      defaultAnchor: () => header,
    });
    this.#list = new MessageList(chat, actions);
    this.#composer = new Composer(chat, {onSent, lastEditable: () => this.#list.lastEditable()});
    const dropHint = h('div.drop', {'aria-hidden': 'true'}, t('drop'));
    this.element.append(header, this.#warning, this.#list.element, this.#composer.element, dropHint);
    this.#warning.after(applicantBar(chat, host));
    acceptDrops(this.element, (transfer) => this.#composer.receive(transfer));
    this.#subscriptions = [
      chats.changed.subscribe(() => this.#renderHeader()),
      onlineChanged.subscribe(() => this.#renderHeader()),
      on('chats-changed', ({erased}) => erased.includes(chat.key) && this.#list.refresh()),
      on('message', (message) => this.#announce(message)),
    ];
    this.#renderHeader();
    chats.loadPresence(chat).catch(() => undefined);
  }

  /**
   * Loads the messages. The element must be in the document.
   * @param {number} [local] A message to jump to.
   */
  async open(local) {
    void chats.clearUnreadMark(this.chat);
    await this.#list.open();
    // Another device may have read them. Then the list has nothing to mark, and the count would stay.
    if (this.chat.unread > 0) chats.invalidate(this.chat.key);
    if (local) await this.jumpTo(local);
    else this.#composer.focus();
  }

  /** @param {number} local */
  jumpTo(local) {
    return this.#list.jumpTo(local);
  }

  /** @param {string} text */
  type(text) {
    this.#composer.type(text);
  }

  close() {
    this.#composer.close();
    this.#list.close();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  #renderHeader() {
    const {chat} = this;
    const name = h('span.name', {}, nameElement(chat.shown));
    const subtitle = h('span.subtitle', {}, subtitleOf(chat, {typing: chats.typingIn(chat), isOnline}));
    this.element.setAttribute('aria-label', chat.title);
    fill(this.#title, avatar(chat.key, chat.shown.name), h('span.names', {}, name, subtitle));
    const warning = warningOf(chat);
    this.#warning.hidden = !warning;
    this.#warning.textContent = warning;
    this.#composer.element.hidden = chat.state === 'left' || chat.state === 'removed';
  }

  /** @param {MessageView} message */
  #announce(message) {
    if (message.chat !== this.chat.key || message.direction !== 'in') return;
    announce(`${nameText(senderOf(message))}: ${message.text ?? t('file')}`);
  }
}

/**
 * @param {HTMLElement} element
 * @param {(transfer: DataTransfer) => void} onDrop
 */
function acceptDrops(element, onDrop) {
  element.addEventListener('dragover', (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    element.classList.add('dragging');
  });
  element.addEventListener('dragleave', ({relatedTarget}) => {
    if (!element.contains(/** @type {Node | null} */ (relatedTarget))) element.classList.remove('dragging');
  });
  element.addEventListener('drop', (event) => {
    // A text is dropped into the field as usual.
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    element.classList.remove('dragging');
    onDrop(event.dataTransfer);
  });
}
