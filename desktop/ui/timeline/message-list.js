/** The scrolling list of a chat's messages. `Timeline` decides what is loaded, and `Scroller` where it is shown. */

/** @import {Events, MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */
/** @import {ReadHistory} from '../state/timeline.js' */
/** @import {MessageActions} from './message-actions.js' */

import {on} from '../api/connection.js';
import {readHistory} from '../api/history.js';
import {t} from '../i18n/texts.js';
import {arrowStep, childrenOf, focused, h} from '../lib/dom.js';
import {clamp} from '../lib/numbers.js';
import {reconcile} from '../lib/reconcile.js';
import {debounce} from '../lib/timing.js';
import {chats} from '../state/account.js';
import {allows} from '../state/chats.js';
import {onceOpened} from '../state/files.js';
import {grouping} from '../state/messages.js';
import {Timeline} from '../state/timeline.js';
import {plainButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {messageElement} from './message.js';
import {Scroller} from './scroller.js';

/** Time without progress after which the bar of a transfer is hidden, milliseconds. */
const TRANSFER_TIMEOUT = 5000;
/** Time for which a message is highlighted after a jump, milliseconds. */
const HIGHLIGHT_DURATION = 2000;
/** Time within which changes lead to one refresh, milliseconds. */
const REFRESH_DELAY = 60;

export class MessageList {
  #entries = h('ol.entries', {'aria-label': t('messages')});
  #viewport = h('div.messages', {'tabindex': 0, 'role': 'group', 'aria-label': t('messages')}, this.#entries);
  #latestButton = plainButton(
    'down',
    () => this.showLatest(),
    {'hidden': true, 'aria-label': t('chat.latest')},
    icon('down'),
  );
  element = h('div.message-list', {'data-empty': t('chat.empty')}, this.#viewport, this.#latestButton);
  /** Reads the shown messages again, soon. */
  refresh = debounce(() => this.#refreshNow(), REFRESH_DELAY);
  #timeline = new Timeline((range) => this.#readHistory(range));
  #scroller = new Scroller(this.#viewport, this.#entries, this.#timeline);
  #isClosed = false;
  #chat;
  #actions;
  #subscriptions;

  /**
   * @param {Chat} chat
   * @param {MessageActions} actions
   */
  constructor(chat, actions) {
    this.#chat = chat;
    this.#actions = actions;
    this.#subscriptions = [...this.#followView(), ...this.#followAccount()];
  }

  /** Shows the first unread message, or the newest. */
  async open() {
    if (!(await this.#timeline.open(this.#chat.unread))) return;
    this.#render();
    const unreadLine = this.#entries.querySelector('.unread-line');
    if (unreadLine) this.#scroller.scrollTo(unreadLine, 1 / 4);
    else this.#scroller.follow();
    this.#afterScroll();
  }

  async showLatest() {
    if (await this.#timeline.loadLatest()) this.#render();
    this.#scroller.follow();
    this.#updateLatestButton();
    this.#markRead();
  }

  /**
   * Shows a message and highlights it for a moment.
   * @param {number} local
   */
  async jumpTo(local) {
    if (await this.#timeline.loadAround(local)) this.#render();
    const entry = this.#entryOf(local);
    if (!entry) return;
    this.#scroller.scrollTo(entry, 1 / 3);
    entry.classList.add('found');
    entry.focus({preventScroll: true});
    setTimeout(() => entry.classList.remove('found'), HIGHLIGHT_DURATION);
    this.#updateLatestButton();
    void this.#loadMore();
  }

  lastEditable() {
    return this.#timeline.messages.findLast((message) => message.text && allows(this.#chat, message, 'edit'));
  }

  close() {
    this.#isClosed = true;
    this.#timeline.close();
    this.refresh.cancel();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  #followView() {
    const onScroll = () => {
      this.#scroller.capture();
      this.#afterScroll();
    };
    this.#viewport.addEventListener('scroll', onScroll, {passive: true});
    this.#viewport.addEventListener('keydown', (event) => this.#onKey(event));
    const resizes = new ResizeObserver(() => this.#keepPosition());
    resizes.observe(this.#viewport);
    resizes.observe(this.#entries);
    const onFocus = () => this.#markRead();
    addEventListener('focus', onFocus);
    return [() => resizes.disconnect(), () => removeEventListener('focus', onFocus)];
  }

  #followAccount() {
    const refreshRoom = (/** @type {{room?: string | null}} */ {room}) => {
      // A new chat does not know its room yet.
      const {rooms} = this.#chat;
      if (!room || rooms.length === 0 || rooms.includes(room)) this.refresh();
    };
    return [
      on('message', (message) => this.#receive(message)),
      on('transfer', (transfer) => this.#showTransfer(transfer)),
      on('delivery', refreshRoom),
      on('receipt', refreshRoom),
      on('room-changed', refreshRoom),
      on('change', refreshRoom),
      on('marked', this.refresh),
      on('disappeared', this.refresh),
      onceOpened.subscribe(this.refresh),
      on('caught-up', this.refresh),
    ];
  }

  /** @type {ReadHistory} */
  async #readHistory({before, after, limit}) {
    try {
      return await readHistory({with: this.#chat.key, before, after, limit});
    } catch (error) {
      // A new chat is not in the vault before its first message.
      if (this.#chat.rooms.length === 0) return [];
      throw error;
    }
  }

  /** @param {number} local */
  #entryOf(local) {
    return /** @type {HTMLElement | null} */ (this.#entries.querySelector(`[data-key="${local}"]`));
  }

  #render() {
    const {messages, firstUnread, isLoading} = this.#timeline;
    const isGroup = this.#chat.kind !== 'direct';
    const placeOf = (/** @type {number} */ index) => ({
      ...grouping(messages[index], messages[index - 1]),
      isFirstUnread: messages[index].local === firstUnread,
      isGroup,
    });
    reconcile(this.#entries, messages, {
      key: (message) => String(message.local),
      signature: (message, index) => JSON.stringify([placeOf(index), {...message, unread: false}]),
      render: (message, index) => messageElement(message, placeOf(index), this.#actions),
    });
    this.element.classList.toggle('empty', messages.length === 0 && !isLoading);
  }

  #renderInPlace() {
    this.#render();
    this.#keepPosition();
  }

  #keepPosition() {
    this.#scroller.restore();
    this.#updateLatestButton();
  }

  #updateLatestButton() {
    this.#latestButton.hidden = this.#scroller.isFollowing;
  }

  #afterScroll() {
    this.#updateLatestButton();
    this.#markRead();
    void this.#loadMore();
  }

  /** Loads pages while the user is near an end of what is loaded. */
  async #loadMore() {
    const {hasEarlier, hasLater} = this.#timeline;
    const needsEarlier = hasEarlier && this.#scroller.isNearTop;
    if (!needsEarlier && !(hasLater && this.#scroller.isNearBottom)) return;
    if (!(await this.#timeline.extend(needsEarlier ? 'earlier' : 'later'))) return;
    this.#renderInPlace();
    await this.#loadMore();
  }

  async #refreshNow() {
    if (this.#isClosed) return;
    if (this.#timeline.isLoading) return this.refresh();
    if (!(await this.#timeline.refresh())) return;
    this.#renderInPlace();
    this.#markRead();
  }

  /** @param {MessageView} message */
  #receive(message) {
    if (message.chat !== this.#chat.key) return;
    if (this.#timeline.receive(message, this.#scroller)) this.#renderInPlace();
    this.#markRead();
  }

  /** Marks the messages up to the bottom of the viewport as read, if the window has the focus. */
  #markRead() {
    if (!document.hasFocus()) return;
    const locals = this.#timeline.markRead((local) => {
      const entry = this.#entryOf(local);
      return entry !== null && this.#scroller.hasReached(entry);
    });
    if (locals.length > 0) void chats.markRead(this.#chat, locals);
  }

  /** @param {Events['transfer']} transfer */
  #showTransfer({local, done, total}) {
    const bar = this.#entryOf(local)?.querySelector('progress');
    if (!bar) return;
    bar.hidden = done >= total;
    this.#keepPosition();
    bar.value = done / total;
    // A player may read only a part of a file.
    const {value} = bar;
    setTimeout(() => {
      if (!bar.isConnected || bar.hidden || bar.value !== value) return;
      bar.hidden = true;
      this.#keepPosition();
    }, TRANSFER_TIMEOUT);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (arrowStep(event)) {
      event.preventDefault();
      return this.#moveFocus(arrowStep(event));
    }
    // Keys in a button or a player belong to it.
    const entry = childrenOf(this.#entries).find((entry) => entry === event.target);
    const message = entry && this.#timeline.find(Number(entry.dataset.key));
    if (!message || message.content === 'event') return;
    if (event.key === 'Enter' || event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
      event.preventDefault();
      this.#actions.openMenu(message, entry.querySelector('.bubble') ?? this.#viewport);
    } else if (event.key === 'r' && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      this.#actions.reply(message);
    }
  }

  /** @param {number} step */
  #moveFocus(step) {
    const entries = childrenOf(this.#entries);
    const last = entries.length - 1;
    const current = entries.findIndex((entry) => entry.contains(focused()));
    const next = entries[current < 0 ? last : clamp(current + step, 0, last)];
    next?.focus({preventScroll: true});
    next?.scrollIntoView({block: 'nearest'});
  }
}
