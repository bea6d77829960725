/** The chats of the account. The service merges, names and orders them; this file keeps the page's copy current. */

/** @import {Chat as ChatView, Events, MessageAction, MessageView, PeerRef, Person, Request, ShownName} from '#api' */

import {t} from '../i18n/texts.js';
import {Signal} from '../lib/signal.js';
import {byOrder} from './messages.js';
import {nameText, plainName, senderOf} from './names.js';
import {Typists} from './typing.js';

/** Time for which changes are collected before the chats are read again, milliseconds. */
const BATCH_DELAY = 60;
/** Longest delay that a timer can have, milliseconds. */
const MAX_TIMER_DELAY = 2 ** 31 - 1;

/**
 * A chat. The object stays the same while the chat exists, and is updated in place.
 * `shown` is its name or a placeholder, `title` the same for a sentence, and `isHere` whether the person is online.
 * @typedef {ChatView & {shown: ShownName, title: string, isHere?: boolean}} Chat
 */

/** @param {Chat} chat */
export const isMuted = (chat) => (chat.muted_until ?? 0) > Date.now();

/** @param {Chat} chat */
export const isUnread = (chat) => chat.unread > 0 || chat.marked_unread;

/**
 * Returns whether the user has left a chat, or was removed from it.
 * @param {Chat} chat
 */
export const isOver = ({state}) => state === 'left' || state === 'removed';

/**
 * Returns the number of unread messages that mention the user or reply to them.
 * @param {Chat} chat
 */
export const mentionCount = (chat) => chat.mentions + chat.replies;

/**
 * Returns whether a chat counts in the title of the window. A muted one does so only with a mention or a reply.
 * @param {Chat} chat
 */
export const needsAttention = (chat) =>
  isMuted(chat) ? mentionCount(chat) > 0 : isUnread(chat) || chat.applicants > 0;

/**
 * Returns the chat whose unread message has arrived last. Muted chats count only with a mention or a reply.
 * @param {Chat[]} all
 */
export const newestUnread = (all) =>
  all
    .filter((chat) => chat.unread > 0 && needsAttention(chat))
    .sort((one, other) => (other.last?.local ?? 0) - (one.last?.local ?? 0))
    .at(0);

/**
 * Returns whether an action on a message is possible in a chat.
 * @param {Chat} chat
 * @param {MessageView} message
 * @param {MessageAction} action
 */
export const allows = (chat, message, action) => message.actions.includes(action) && !chat.disabled.includes(action);

export class ChatStore {
  /**
   * The colleague who was chosen last. The vault has no name for them before the first message.
   * @type {{alias: string, shown: ShownName} | undefined}
   */
  chosen;
  /**
   * In the order of the list.
   * @type {Chat[]}
   */
  all = [];
  /** @type {Request[]} */
  requests = [];
  ownAccount = '';
  changed = new Signal();
  /**
   * Fires when the person of a chat has a new address.
   * @type {Signal<{from: string, to: string}>}
   */
  keyChanged = new Signal();
  /** @type {Map<string, Chat>} */
  #byKey = new Map();
  /**
   * By account.
   * @type {Map<string, Person>}
   */
  #people = new Map();
  #typists = new Typists(() => this.changed.emit());
  /**
   * What the next batch reads: everything, or some chats. It is `null` while no batch is scheduled.
   * @type {{all: boolean, keys: Set<string>} | null}
   */
  #stale = null;
  /**
   * Reads run one after the other, so that an older answer never replaces a newer one.
   * @type {Promise<unknown>}
   */
  #lastRead = Promise.resolve();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #muteTimer;
  #openKey = '';
  #call;

  /** @param {typeof import('../api/connection.js').call} call */
  constructor(call) {
    this.#call = call;
  }

  /** Number of requests, and of chats that need attention. */
  get unreadCount() {
    return this.requests.length + this.all.filter(needsAttention).length;
  }

  /** Number of unread mentions, replies and reactions. */
  get activityCount() {
    return this.all.reduce((sum, chat) => sum + mentionCount(chat) + chat.reactions, 0);
  }

  /** The key of the open chat. It stays in the list until it is closed, even if the service does not list it. */
  get openKey() {
    return this.#openKey;
  }

  set openKey(key) {
    if (key !== this.#openKey && this.find(this.#openKey)?.listed === false) this.invalidate(this.#openKey);
    this.#openKey = key;
  }

  /** @param {string} key */
  find(key) {
    return this.#byKey.get(key);
  }

  /**
   * Returns what a person is called: their name, or else their address.
   * @param {PeerRef} person
   */
  nameOf({account, alias}) {
    const person = this.#people.get(account);
    return person?.shown ?? plainName(alias ?? person?.alias ?? t('people.unknown'));
  }

  /** @param {string} account */
  aliasOf(account) {
    return this.#people.get(account)?.alias;
  }

  /** @param {Chat} chat */
  typingIn(chat) {
    return this.#typists.namesIn(chat.rooms);
  }

  /** Reads all chats, the requests, and the names of people. */
  load() {
    return this.#enqueue(async () => {
      const [views, {requests}, {people}] = await Promise.all([
        this.#readAll(),
        this.#call('requests', {offline: true}),
        this.#call('contact_list'),
      ]);
      this.requests = requests;
      this.#people = new Map(people.map((person) => [person.account, person]));
      this.#merge(views, (chat) => this.#staysUnlisted(chat));
    });
  }

  /**
   * Reads one chat, and adds it to the list. For an alias without a chat, it is a new, empty one.
   * @param {string} key An alias, or the id of a room.
   */
  fetch(key) {
    return this.#enqueue(async () => {
      const {chats} = await this.#call('chats', {only: [key], offline: true});
      this.#merge(chats, () => true);
      return this.find(chats[0]?.key);
    });
  }

  /**
   * Reads a chat again soon. Without a key, or for an unknown one, it reads everything.
   * @param {string | null} [key] The key of a chat, or the id of one of its rooms.
   */
  invalidate(key) {
    if (!this.#stale) setTimeout(() => this.#readStale().catch(() => undefined), BATCH_DELAY);
    this.#stale ??= {all: false, keys: new Set()};
    const chat = key ? (this.find(key) ?? this.all.find(({rooms}) => rooms.includes(key))) : undefined;
    if (chat) this.#stale.keys.add(chat.key);
    else this.#stale.all = true;
  }

  /** @param {MessageView} message */
  onMessage(message) {
    const {room, account} = message;
    if (room && account) this.#typists.stop(room, account);
    const isKnown = account !== null && this.#people.has(account);
    const isRenamed =
      isKnown && nameText(senderOf(message)) !== nameText(this.nameOf({account, alias: message.sender}));
    this.invalidate(isRenamed ? null : message.chat);
  }

  /** @param {Events['chats-changed']} event */
  onChanged({chats, erased}) {
    if (chats.length === 0) this.invalidate();
    for (const key of [...chats, ...erased]) this.invalidate(key);
  }

  /** @param {Events['typing']} event */
  onTyping({room, account, alias, typing, for_ms}) {
    const name = nameText(this.nameOf({account, alias}));
    if (typing) this.#typists.start(room, account, name, for_ms);
    else this.#typists.stop(room, account);
  }

  /** @param {{alias: string | null, last_seen: number | null, now: boolean}} presence */
  onPresence({alias, last_seen, now}) {
    const chat = this.find(alias ?? '');
    if (!chat) return;
    chat.last_seen = last_seen;
    chat.isHere = now;
    this.changed.emit();
  }

  /**
   * Asks when the person of a direct chat was last online.
   * @param {Chat} chat
   */
  async loadPresence({alias, rooms, is_self}) {
    if (!alias || is_self || rooms.length === 0) return;
    const {people} = await this.#call('presence', {alias, timeout_ms: 5000});
    for (const presence of people) this.onPresence(presence);
  }

  /**
   * Marks unread messages of a chat as read, or the reactions to the user's own. The list shows it at once.
   * @param {Chat} chat
   * @param {MessageView[]} messages
   */
  async markRead(chat, messages) {
    /** @type {(count: number, counts: (message: MessageView) => unknown) => number} */
    const reduced = (count, counts) => Math.max(0, count - messages.filter(counts).length);
    chat.unread = reduced(chat.unread, ({direction}) => direction === 'in');
    chat.mentions = reduced(chat.mentions, ({mentioned}) => mentioned);
    chat.replies = reduced(chat.replies, ({mentioned, replies_to_me}) => replies_to_me && !mentioned);
    this.changed.emit();
    await this.#call('mark_read', {locals: messages.map(({local}) => local)}).catch(() => undefined);
    this.invalidate(chat.key);
  }

  /**
   * Marks a chat as read up to its last message, loaded or not. The list shows it at once.
   * @param {Chat} chat
   * @param {number} through The last message that the user has seen. One that is on its way to the page stays unread.
   */
  async markReadThrough(chat, through) {
    Object.assign(chat, {unread: 0, mentions: 0, replies: 0, reactions: 0, first_unread: null, first_mention: null});
    this.changed.emit();
    await this.#call('mark_chat_read', {with: chat.key, through}).catch(() => undefined);
    this.invalidate(chat.key);
  }

  /**
   * Marks all messages of a chat as read, and removes the mark "unread".
   * @param {Chat} chat
   */
  async markAllRead(chat) {
    await this.#call('mark_chat_read', {with: chat.key});
  }

  /**
   * Deletes all messages of a chat. With `remove` it also leaves the list.
   * @param {Chat} chat
   * @param {{remove: boolean}} options
   */
  async clear(chat, {remove}) {
    // A read that is on its way would bring the chat back.
    await this.#enqueue(async () => {
      await this.#call('clear', {with: chat.key, remove});
      if (remove) this.#merge([], ({key}) => key !== chat.key);
    });
  }

  /**
   * Removes the user's own mark "unread" from a chat.
   * @param {Chat} chat
   */
  async clearUnreadMark(chat) {
    if (!chat.marked_unread) return;
    await this.#call('unread', {with: chat.key, off: true}).catch(() => undefined);
    this.invalidate(chat.key);
  }

  /**
   * @template T
   * @param {() => Promise<T>} read
   */
  #enqueue(read) {
    const result = this.#lastRead.then(read);
    this.#lastRead = result.catch(() => undefined);
    return result;
  }

  /**
   * Returns whether a chat is kept although the service does not list it: the open one, and one that has not begun.
   * @param {Chat | undefined} chat
   */
  #staysUnlisted(chat) {
    return chat !== undefined && (chat.key === this.#openKey || (chat.rooms.length === 0 && !chat.last));
  }

  async #readAll() {
    /** @type {ChatView[]} */
    const views = [];
    for (;;) {
      const {chats, more} = await this.#call('chats', {offline: true, skip: views.length});
      views.push(...chats);
      if (!more || chats.length === 0) return views;
    }
  }

  async #readStale() {
    // Changes that arrive during a slow read join this batch.
    await this.#lastRead;
    const stale = this.#stale;
    this.#stale = null;
    if (!stale || stale.all) return this.load();
    await this.#enqueue(async () => {
      const {chats, more} = await this.#call('chats', {only: [...stale.keys], offline: true});
      // The chats that did not fit into the answer would count as gone.
      if (more) return this.invalidate();
      // The service also returns the chat with a person that it does not list.
      const existing = chats.filter((view) => view.listed || this.#staysUnlisted(this.find(view.key)));
      this.#merge(existing, (chat) => !stale.keys.has(chat.key) || chat.key === this.#openKey);
    });
  }

  /**
   * @param {ChatView[]} views
   * @param {(chat: Chat) => boolean} stays Decides about a known chat that is not among the views.
   */
  #merge(views, stays) {
    const merged = new Map(this.all.filter(stays).map((chat) => [chat.key, chat]));
    for (const view of views) {
      const found = view.rooms.length === 0 && view.key === this.chosen?.alias ? this.chosen.shown : undefined;
      const shown = view.is_self ? plainName(t('self')) : (found ?? view.name ?? plainName(t('chats.unnamed')));
      const chat = {role: undefined, ...view, shown, title: nameText(shown)};
      merged.set(view.key, Object.assign(this.find(view.key) ?? {}, chat));
    }
    const keyOfRoom = new Map(views.flatMap(({key, rooms}) => rooms.map((room) => [room, key])));
    const changes = this.all
      .map(({key, rooms}) => ({from: key, to: keyOfRoom.get(rooms[0]) ?? key}))
      .filter(({from, to}) => from !== to && !views.some(({key}) => key === from));
    for (const {from} of changes) merged.delete(from);
    this.#byKey = merged;
    this.all = [...merged.values()].sort(byOrder);
    this.#watchMutes();
    for (const change of changes) this.keyChanged.emit(change);
    this.changed.emit();
  }

  /** Reads the chats again when the next mute ends. No event reports that. */
  #watchMutes() {
    clearTimeout(this.#muteTimer);
    const end = this.all.filter(isMuted).reduce((first, chat) => Math.min(first, chat.muted_until ?? first), Infinity);
    const delay = end - Date.now();
    if (delay < MAX_TIMER_DELAY) this.#muteTimer = setTimeout(() => this.invalidate(), delay);
  }
}
