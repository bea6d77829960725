/** The messages of a chat or a thread. `Timeline` decides what is loaded, and `Scroller` where it is shown. */

/** @import {Events, MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */
/** @import {ReadHistory} from '../state/timeline.js' */
/** @import {MessageActions} from './message-actions.js' */
/** @import {Position} from './scroller.js' */

import {on} from '../api/connection.js';
import {formatDay} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {dayChanged} from '../lib/days.js';
import {h} from '../lib/dom.js';
import {reconcile} from '../lib/reconcile.js';
import {isInSight, uncovered} from '../lib/sight.js';
import {debounce} from '../lib/timing.js';
import {chats, groupMoved} from '../state/account.js';
import {foldArrivals} from '../state/arrivals.js';
import {callOf, callsChanged} from '../state/calls.js';
import {allows, mentionCount} from '../state/chats.js';
import {onceOpened} from '../state/files.js';
import {grouping} from '../state/messages.js';
import {Timeline} from '../state/timeline.js';
import {CountButton} from '../widgets/count-button.js';
import {attempt} from '../widgets/toast.js';
import {ListInput} from './list-input.js';
import {messageElement} from './message.js';
import {Scroller} from './scroller.js';

/** Time without progress after which the bar of a transfer is hidden, milliseconds. */
const TRANSFER_TIMEOUT = 5000;
/** Time for which a message is highlighted after a jump, milliseconds. */
const HIGHLIGHT_DURATION = 2000;
/** Time within which changes lead to one refresh, milliseconds. */
const REFRESH_DELAY = 60;

/**
 * The messages that a list shows.
 * @typedef {object} Source
 * @property {ReadHistory} read
 * @property {boolean} isThread Whether they are only the answers to one message.
 * @property {(messages: MessageView[]) => void} [onShown]
 */

export class MessageList {
  #entries = h('ol.entries', {'aria-label': t('messages')});
  #viewport = h('div.messages', {'tabindex': 0, 'role': 'group', 'aria-label': t('messages')}, this.#entries);
  #latestButton = new CountButton('down', 'jump down', () => this.showLatest());
  #mentionButton = new CountButton('at', 'jump to-mention', () => this.#showMention());
  element = h('div.message-list', {'data-empty': t('chat.empty')}, [
    this.#viewport,
    this.#mentionButton.element,
    this.#latestButton.element,
  ]);
  /** Reads the shown messages again, soon. */
  refresh = debounce(() => this.#refreshNow(), REFRESH_DELAY);
  #timeline = new Timeline((range) => this.#source.read(range));
  #scroller = new Scroller(this.#viewport, this.#entries, this.#timeline);
  /** Until the list is at its first position, it only seems to be at the end of the chat. */
  #isPlaced = false;
  /**
   * The highlighted messages, with the timers that end their highlights.
   * @type {Map<number, ReturnType<typeof setTimeout>>}
   */
  #highlights = new Map();
  #isClosed = false;
  /** The state in which the chat was last read to its end. It keeps a failed attempt from being repeated forever. */
  #readState = '';
  #wasOutOfSight = false;
  /** Whether the program is fetching what has waited at the relay. */
  #isCatchingUp = false;
  /** Whether some of that is for this list. It passes too quickly to be read. */
  #getsBacklog = false;
  #chat;
  #actions;
  #source;
  #subscriptions;

  /**
   * @param {Chat} chat
   * @param {MessageActions} actions
   * @param {Source} source
   */
  constructor(chat, actions, source) {
    this.#chat = chat;
    this.#actions = actions;
    this.#source = source;
    new ListInput(this.#entries, this.#timeline, actions).listenTo(this.#viewport);
    this.#subscriptions = [...this.#followView(), ...this.#followAccount()];
    this.#updateButtons();
  }

  /** Where the user reads. It is `null` at the newest message. */
  get position() {
    return this.#scroller.position;
  }

  /**
   * Shows the first unread message, or the newest.
   * @param {{local?: number, position?: Position | null}} [wanted] A message to jump to, or an earlier position. It is
   *   shown instead, if its message still exists.
   */
  async open({local, position} = {}) {
    if (!(await this.#timeline.open(this.#source.isThread ? null : this.#chat.first_unread))) return;
    const wanted = local ?? Number(position?.key);
    if (wanted) await this.#timeline.loadAround(wanted);
    if (this.#isClosed) return;
    this.#render();
    this.#isPlaced = true;
    const unreadLine = this.#entries.querySelector('.unread-line');
    if (local && this.#entryOf(local)) this.#highlight(local);
    else if (position && this.#entryOf(wanted)) this.#scroller.stayAt(position);
    else if (unreadLine) this.#scroller.scrollTo(unreadLine, 1 / 4);
    else this.#scroller.follow();
    this.#afterScroll();
  }

  async showLatest() {
    if (await this.#timeline.loadLatest()) this.#render();
    if (this.#getsBacklog) this.#getsBacklog = this.#wasOutOfSight = false;
    this.#scroller.follow();
    this.#updateButtons();
    this.#markRead();
  }

  /**
   * Shows a message and highlights it for a moment.
   * @param {number} local
   */
  async jumpTo(local) {
    if (await this.#timeline.loadAround(local)) this.#render();
    this.#highlight(local);
    this.#afterScroll();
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
      this.#scroller.onScroll();
      this.#afterScroll();
    };
    this.#viewport.addEventListener('scroll', onScroll, {passive: true});
    this.#viewport.addEventListener('unfold', () => this.#scroller.stayAt());
    const resizes = new ResizeObserver(() => {
      this.#keepPosition();
      this.#markRead();
    });
    resizes.observe(this.#viewport);
    resizes.observe(this.#entries);
    return [() => resizes.disconnect(), uncovered.subscribe(() => this.#markRead())];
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
      on('call-updated', refreshRoom),
      on('call-merged', this.refresh),
      callsChanged.subscribe(() => this.#isPlaced && this.#renderInPlace()),
      on('disappeared', this.refresh),
      onceOpened.subscribe(this.refresh),
      groupMoved.subscribe(this.refresh),
      dayChanged.subscribe(this.refresh),
      on('connected', () => this.#setCatchingUp(true)),
      on('catching-up', ({left}) => left > 0 && this.#setCatchingUp(true)),
      on('disconnected', () => this.#setCatchingUp(false)),
      on('caught-up', () => this.#setCatchingUp(false)),
      on('caught-up', this.refresh),
      on('history-news', this.refresh),
      on('chats-changed', ({erased}) => erased.includes(this.#chat.key) && this.refresh()),
      chats.changed.subscribe(() => {
        this.#updateButtons();
        // The counts come later than the messages and reactions.
        if (this.#isAtEnd && this.#chat.unread + this.#chat.reactions > 0) this.#markRead();
      }),
    ];
  }

  /** @param {boolean} isCatchingUp */
  #setCatchingUp(isCatchingUp) {
    this.#isCatchingUp = isCatchingUp;
    this.#getsBacklog &&= isCatchingUp;
    this.#markRead();
  }

  get #isAtEnd() {
    return this.#scroller.isFollowing && !this.#timeline.hasLater && !this.#source.isThread;
  }

  /** @param {number} local */
  #highlight(local) {
    const [entry, message] = [this.#entryOf(local), this.#timeline.find(local)];
    if (!entry || !message) return;
    this.#scroller.scrollTo(entry, 1 / 3);
    entry.classList.add('found');
    entry.focus({preventScroll: true});
    clearTimeout(this.#highlights.get(local));
    const end = () => {
      this.#highlights.delete(local);
      this.#entryOf(local)?.classList.remove('found');
    };
    this.#highlights.set(local, setTimeout(end, HIGHLIGHT_DURATION));
    // This reads the reactions to it.
    if (message.direction === 'out' && this.#chat.reactions > 0) void chats.markRead(this.#chat, [message]);
  }

  async #showMention() {
    if (this.#chat.first_mention) await this.jumpTo(this.#chat.first_mention);
  }

  /** @param {number} local */
  #entryOf(local) {
    return /** @type {HTMLElement | null} */ (this.#entries.querySelector(`[data-key="${local}"]`));
  }

  #render() {
    const {messages, firstUnread, hasEarlier, isLoading} = this.#timeline;
    const isGroup = this.#chat.kind !== 'direct';
    const lines = foldArrivals(messages);
    const placeOf = (/** @type {number} */ index) => ({
      ...grouping(lines[index], lines[index - 1], firstUnread),
      isGroup,
      threadStart: this.#source.isThread && !hasEarlier ? messages[0].local : null,
    });
    reconcile(this.#entries, lines, {
      key: (message) => String(message.local),
      signature: (message, index) => {
        const place = placeOf(index);
        const day = place.isNewDay && formatDay(message.time);
        return JSON.stringify([place, day, {...message, unread: false}, callOf(message)?.state]);
      },
      render: (message, index) => messageElement(message, placeOf(index), this.#actions),
    });
    // A message that has changed, for example by being pinned, has a new element.
    for (const local of this.#highlights.keys()) this.#entryOf(local)?.classList.add('found');
    this.element.classList.toggle('empty', messages.length === 0 && !isLoading);
    this.#actions.selection.update(this.#timeline);
    this.#source.onShown?.(messages);
  }

  #renderInPlace() {
    this.#changeInPlace(() => this.#render());
  }

  /** @param {() => unknown} change */
  #changeInPlace(change) {
    this.#scroller.noticeScroll();
    change();
    this.#keepPosition();
  }

  #keepPosition() {
    this.#scroller.restore();
    this.#updateButtons();
  }

  #updateButtons() {
    const {isFollowing} = this.#scroller;
    const [unread, mentions] = this.#source.isThread ? [0, 0] : [this.#chat.unread, mentionCount(this.#chat)];
    this.#latestButton.element.hidden = isFollowing;
    this.#latestButton.update(t('chat.latest'), unread, 'chats.unread');
    this.#mentionButton.element.hidden = isFollowing || mentions === 0;
    this.#mentionButton.update(t('chat.mention'), mentions, 'activity.unread');
  }

  #afterScroll() {
    this.#updateButtons();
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
    const known = this.#timeline.messages.at(-1)?.local ?? 0;
    if (!(await this.#timeline.refresh())) return;
    // A message is in the vault before its event arrives.
    this.#getsBacklog ||= this.#isCatchingUp && (this.#timeline.oldestUnread?.local ?? 0) > known;
    this.#readState = '';
    this.#renderInPlace();
    this.#markRead();
  }

  /** @param {MessageView} message */
  #receive(message) {
    if (message.chat !== this.#chat.key) return;
    // The message that it answers has one more reply.
    if (message.answers) this.refresh();
    if (this.#source.isThread) return;
    this.#getsBacklog ||= this.#isCatchingUp && message.direction === 'in';
    this.#scroller.noticeScroll();
    if (this.#timeline.receive(message, this.#scroller)) this.#renderInPlace();
    this.#markRead();
  }

  /** Marks the messages in the viewport as read, if the user can see the list. The end of a chat reads all of it. */
  #markRead() {
    if (!this.#isPlaced || this.#isClosed) return;
    const wasOutOfSight = this.#wasOutOfSight;
    this.#wasOutOfSight = this.#getsBacklog || !isInSight(this.#viewport);
    if (this.#wasOutOfSight) return;
    if (wasOutOfSight) this.#returnToUnread();
    if (!this.#isPlaced) return;
    if (this.#isAtEnd) return this.#markAllRead();
    const seen = this.#timeline.markRead((local) => {
      const entry = this.#entryOf(local);
      return entry !== null && this.#scroller.shows(entry);
    });
    if (seen.length > 0) void chats.markRead(this.#chat, seen);
  }

  #markAllRead() {
    const last = this.#timeline.messages.at(-1);
    const {unread, first_unread, reactions} = this.#chat;
    const state = [last?.local, first_unread, reactions].join();
    const hasSeenNew = this.#timeline.markRead(() => true).length > 0;
    if (!last || !(hasSeenNew || (unread + reactions > 0 && state !== this.#readState))) return;
    this.#readState = state;
    void chats.markReadThrough(this.#chat, last.local);
  }

  /** Scrolls back to the first unread message, if later ones have pushed it out of the viewport. */
  #returnToUnread() {
    const local = this.#timeline.oldestUnread?.local;
    const entry = local !== undefined && this.#entryOf(local);
    if (!entry || !this.#scroller.isFollowing || !this.#scroller.hasPassed(entry)) return;
    const {messages, hasEarlier} = this.#timeline;
    const first = messages.find(({direction, content}) => direction === 'in' && content !== 'event');
    // More may have arrived than the list keeps.
    if (hasEarlier && first?.unread && !this.#source.isThread) return void this.#reopen();
    this.#timeline.firstUnread = local;
    this.#render();
    this.#scroller.scrollTo(this.#entries.querySelector('.unread-line') ?? entry, 1 / 4);
    this.#updateButtons();
  }

  async #reopen() {
    this.#isPlaced = false;
    // The list of chats may not know the first unread message yet.
    await attempt(() => chats.fetch(this.#chat.key).then(() => (this.#isClosed ? undefined : this.open())));
    this.#isPlaced = true;
  }

  /** @param {Events['transfer']} transfer */
  #showTransfer({local, done, total}) {
    const bar = this.#entryOf(local)?.querySelector('progress');
    if (!bar) return;
    this.#changeInPlace(() => (bar.hidden = done >= total));
    bar.value = done / total;
    // A player may read only a part of a file.
    const {value} = bar;
    setTimeout(() => {
      if (!bar.isConnected || bar.hidden || bar.value !== value) return;
      this.#changeInPlace(() => (bar.hidden = true));
    }, TRANSFER_TIMEOUT);
  }
}
