/** An open chat: its header, its pinned message, its timeline and its composer. */

/** @import {MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */
/** @import {Position} from '../timeline/scroller.js' */

import {on} from '../api/connection.js';
import {readHistory} from '../api/history.js';
import {Composer} from '../composer/composer.js';
import {formatKeys} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {dayChanged} from '../lib/days.js';
import {announce, fill, h} from '../lib/dom.js';
import {acceptDrops} from '../lib/drops.js';
import {redirectTyping} from '../lib/redirect-typing.js';
import {isUnderPanel} from '../lib/sight.js';
import {withShortcut} from '../lib/touch.js';
import {chats, drafts, isOnline, onlineChanged} from '../state/account.js';
import {accountsChanged, unreadElsewhere} from '../state/accounts.js';
import {inCallChanged} from '../state/calls.js';
import {subtitleOf, warningOf} from '../state/chat-texts.js';
import {needsAttention} from '../state/chats.js';
import {gist} from '../state/messages.js';
import {nameText, senderOf} from '../state/names.js';
import {MessageActions} from '../timeline/message-actions.js';
import {MessageList} from '../timeline/message-list.js';
import {PinnedBar} from '../timeline/pinned-bar.js';
import {SelectionBar} from '../timeline/selection-bar.js';
import {avatar} from '../widgets/avatar.js';
import {iconButton, plainButton} from '../widgets/controls.js';
import {CountButton} from '../widgets/count-button.js';
import {nameElement} from '../widgets/name.js';
import {attempt, toast} from '../widgets/toast.js';
import {ChatCalls} from './call/in-chat.js';
import {applicantBar} from './details/applicants.js';
import {followQuestions} from './details/moves.js';
import {importDropped, isNamedLikeExport} from './import/drop.js';

/**
 * @typedef {object} Host
 * @property {() => void} closeChat
 * @property {(key: string) => void} openChat
 * @property {(chat: Chat) => unknown} toggleDetails
 * @property {(panel: {element: HTMLElement, close(): void}) => void} showPanel
 * @property {() => void} closeDetails Closes whatever the panel shows.
 * @property {(chat: Chat) => unknown} search
 * @property {(link: string) => unknown} openLink
 */

/**
 * Where the user has left each chat, unless that was at its end, and which message was the first unread one then.
 * @type {WeakMap<Chat, {position: Position | null, firstUnread: Chat['first_unread']}>}
 */
const positions = new WeakMap();

export class Conversation {
  element = h('main.conversation');
  #warning = h('p.chat-warning', {hidden: true});
  #awaiting = h('p.chat-note', {hidden: true});
  #readOnly = h('p.read-only', {hidden: true});
  #back = new CountButton('back', 'icon-button back', () => this.#host.closeChat());
  #isClosed = false;
  #host;
  #title;
  #calls;
  #pinned;
  #selectionBar;
  /** @type {MessageList} */
  #list;
  /** @type {Composer} */
  #composer;
  /** @type {import('./thread.js').Thread | undefined} */
  #thread;
  #subscriptions;

  /**
   * @param {Chat} chat
   * @param {Host} host
   */
  constructor(chat, host) {
    this.chat = chat;
    this.#host = host;
    this.#title = plainButton('title', () => host.toggleDetails(chat), {'aria-description': t('details')});
    this.#calls = new ChatCalls(chat);
    const header = h('header.head', {}, [
      this.#back.element,
      h('h1', {}, this.#title),
      this.#calls.buttons,
      iconButton('search', t('search.here'), () => host.search(chat), {
        title: withShortcut(t('search.here'), formatKeys('Ctrl+F')),
      }),
      iconButton('info', t('details'), () => host.toggleDetails(chat), {class: 'details-button'}),
    ]);
    const onSent = () => {
      void this.#list.showLatest();
      this.#onChanged();
    };
    const actions = new MessageActions(chat, {
      reply: (message) => this.#composer.replyTo(message),
      edit: (message) => this.#composer.edit(message),
      jumpTo: (local) => this.jumpTo(local),
      openThread: (message) => this.#openThread(message),
      openChat: (key) => host.openChat(key),
      openLink: (link) => host.openLink(link),
      onChanged: () => this.#onChanged(),
      onSent,
      defaultAnchor: () => header,
    });
    this.#pinned = new PinnedBar(chat, (local) => this.jumpTo(local));
    this.#list = new MessageList(chat, actions, {
      read: (range) => readChat(chat, range),
      isThread: false,
      onShown: (messages) => this.#pinned.compare(messages),
    });
    this.#selectionBar = new SelectionBar(actions, () => this.#composer.offerFocus());
    this.#composer = new Composer(chat, drafts.open(chat.key), {
      onSent,
      lastEditable: () => this.#list.lastEditable(),
      openThread: (message) => this.#openThread(message),
    });
    const dropHint = h('div.drop', {'aria-hidden': 'true'}, t('drop'));
    this.element.append(header, this.#pinned.element, this.#warning, this.#list.element, this.#awaiting);
    this.element.append(this.#selectionBar.element, this.#readOnly, this.#composer.element, dropHint);
    header.after(this.#calls.banner);
    const questions = h('div');
    const leavers = h('p.leavers', {role: 'status', hidden: true});
    this.#awaiting.after(leavers);
    this.#warning.after(applicantBar(chat, host), questions);
    acceptDrops(this.element, (transfer) => this.#receive(transfer, this.#composer));
    this.#subscriptions = [
      ...followQuestions(chat, questions, leavers),
      chats.changed.subscribe(() => this.#renderHeader()),
      accountsChanged.subscribe(() => this.#renderHeader()),
      dayChanged.subscribe(() => this.#renderHeader()),
      onlineChanged.subscribe(() => this.#renderHeader()),
      inCallChanged.subscribe(() => this.#calls.render()),
      // A thread may be closed before its message is sent.
      drafts.settled.subscribe(({outgoing}) => outgoing.draft.isShown || this.#onChanged()),
      on('message', (message) => this.#announce(message)),
      redirectTyping(this.element, () => isUnderPanel(this.#composer.element) || this.#composer.focus()),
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
    await this.#list.open(local ? {local} : {position: rememberedPosition(this.chat)});
    if (this.#isClosed) return;
    void this.#pinned.load();
    // Another device may have read them. Then the list has nothing to mark, and the count would stay.
    if (this.chat.unread > 0) chats.invalidate(this.chat.key);
    if (!local) this.#composer.offerFocus();
  }

  /** @param {number} local */
  jumpTo(local) {
    return this.#list.jumpTo(local);
  }

  close() {
    this.#isClosed = true;
    if (this.#thread) this.#host.closeDetails();
    positions.set(this.chat, {position: this.#list.position, firstUnread: this.chat.first_unread});
    this.#composer.close();
    this.#pinned.close();
    this.#selectionBar.close();
    this.#list.close();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  /**
   * @param {DataTransfer} transfer
   * @param {Composer} composer That of the chat, or of its thread.
   */
  #receive(transfer, composer) {
    // An old chat must not be sent to somebody by mistake. The button for files still attaches it.
    if (isNamedLikeExport(transfer)) return void importDropped(transfer);
    if (!this.chat.may_write) return toast(t('drop.read-only'));
    composer.receive(transfer);
  }

  #onChanged() {
    this.#list.refresh();
    this.#pinned.recheck();
    this.#thread?.refresh();
    chats.invalidate(this.chat.key);
  }

  /** @param {MessageView} message */
  async #openThread(message) {
    const {Thread} = await import('./thread.js');
    if (this.#isClosed) return;
    const host = this.#host;
    this.#thread = new Thread(this.chat, message, {
      onDrop: (transfer, composer) => this.#receive(transfer, composer),
      openChat: (key) => host.openChat(key),
      openLink: (link) => host.openLink(link),
      onChanged: () => this.#onChanged(),
      leave: () => host.closeDetails(),
      onClosed: () => this.#composer.offerFocus(),
    });
    host.showPanel(this.#thread);
    await attempt(() => this.#thread?.open());
  }

  #renderHeader() {
    const {chat} = this;
    const name = h('span.name', {}, nameElement(chat.shown));
    const subtitle = h('span.subtitle', {}, subtitleOf(chat, {typing: chats.typingIn(chat), isOnline: isOnline()}));
    this.element.setAttribute('aria-label', chat.title);
    fill(this.#title, avatar(chat.key, chat.shown.name), h('span.names', {}, name, subtitle));
    const others = chats.unreadCount - Number(needsAttention(chat)) + unreadElsewhere();
    this.#back.update(t('chats'), others, 'chats.unread.chats');
    this.#calls.render();
    const warning = warningOf(chat);
    this.#warning.hidden = !warning;
    this.#warning.textContent = warning;
    this.#awaiting.hidden = !chat.awaits_acceptance;
    this.#awaiting.textContent = t('chat.awaits', {name: chat.shown.name});
    this.#composer.element.hidden = !chat.may_write;
    // The warning gives the reason if there is one.
    this.#readOnly.hidden = chat.may_write || Boolean(warning);
    const reason = chat.imported ? 'import.read-only' : 'chat.read-only';
    this.#readOnly.textContent = t(chat.kind === 'direct' ? 'chat.unreachable' : reason);
  }

  /** @param {MessageView} message */
  #announce(message) {
    if (message.chat !== this.chat.key || message.direction !== 'in' || message.content === 'call') return;
    announce(`${nameText(senderOf(message))}: ${gist(message)}`);
  }
}

/**
 * Returns where the user has left a chat, unless its unread messages begin elsewhere now.
 * @param {Chat} chat
 */
function rememberedPosition(chat) {
  const left = positions.get(chat);
  return !chat.first_unread || chat.first_unread === left?.firstUnread ? left?.position : null;
}

/**
 * @param {Chat} chat
 * @param {import('../state/timeline.js').Range} range
 */
async function readChat(chat, range) {
  try {
    return await readHistory({with: chat.key, in_order: true, ...range});
  } catch (error) {
    // A new chat is not in the vault before its first message.
    if (chat.rooms.length === 0) return [];
    throw error;
  }
}
