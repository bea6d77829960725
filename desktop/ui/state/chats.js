/** The chats of the account. The service merges, names and orders them; this file keeps the page's copy current. */

/** @import {Chat as ChatView, Events, MessageAction, MessageView, Person, Request, ShownName} from '#api' */

import {t} from '../i18n/texts.js';
import {Signal} from '../lib/signal.js';
import {byOrder} from './messages.js';
import {nameText, plainName, senderOf} from './names.js';
import {Typists} from './typing.js';

/** Time for which changes are collected before the chats are read again, milliseconds. */
const BATCH_DELAY = 60;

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
 * Returns whether an action on a message is possible in a chat.
 * @param {Chat} chat
 * @param {MessageView} message
 * @param {MessageAction} action
 */
export const allows = (chat, message, action) => message.actions.includes(action) && !chat.disabled.includes(action);

export class ChatStore {
  /**
   * In the order of the list.
   * @type {Chat[]}
   */
  all = [];
  /** @type {Request[]} */
  requests = [];
  ownAccount = '';
  changed = new Signal();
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
  #call;

  /** @param {typeof import('../api/connection.js').call} call */
  constructor(call) {
    this.#call = call;
  }

  /** Number of requests, and of unread chats that are not muted. */
  get unreadCount() {
    return this.requests.length + this.all.filter((chat) => isUnread(chat) && !isMuted(chat)).length;
  }

  /** @param {string} key */
  find(key) {
    return this.#byKey.get(key);
  }

  /**
   * Returns the chats whose name or key contains a text.
   * @param {string} query
   */
  search(query) {
    const lower = query.toLocaleLowerCase();
    return this.all.filter(({title, key}) => `${title} ${key}`.toLocaleLowerCase().includes(lower));
  }

  /**
   * Returns what a person is called, for a sentence.
   * @param {string} account
   */
  nameOfAccount(account) {
    const person = this.#people.get(account);
    return person?.alias ? nameText(person.shown ?? plainName(person.alias)) : account.slice(0, 8);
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
      // The service does not list a new chat before its first message.
      this.#merge(views, (chat) => chat.rooms.length === 0);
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
    const isRenamed = isKnown && nameText(senderOf(message)) !== this.nameOfAccount(account);
    this.invalidate(isRenamed ? null : message.chat);
  }

  /** @param {Events['typing']} event */
  onTyping({room, account, alias, typing, for_ms}) {
    const name = this.#people.has(account) ? this.nameOfAccount(account) : (alias ?? '');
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
  async loadPresence({alias, rooms}) {
    if (!alias || rooms.length === 0) return;
    const {people} = await this.#call('presence', {alias, timeout_ms: 5000});
    for (const presence of people) this.onPresence(presence);
  }

  /**
   * Marks messages of a chat as read. The list shows it at once.
   * @param {Chat} chat
   * @param {number[]} locals
   */
  async markRead(chat, locals) {
    chat.unread = Math.max(0, chat.unread - locals.length);
    this.changed.emit();
    await this.#call('mark_read', {locals}).catch(() => undefined);
    this.invalidate(chat.key);
  }

  /**
   * @param {Chat} chat
   * @param {string} text
   */
  saveDraft(chat, text) {
    chat.draft = text;
    const stored = this.#call('draft', {with: chat.key, text}).catch(() => undefined);
    // A read that is on its way has the old draft, and later ones must wait for the new one.
    return this.#enqueue(async () => {
      await stored;
      if (chat.draft === text) return;
      chat.draft = text;
      this.changed.emit();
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
      // For a person whose rooms are gone, the service returns an empty chat.
      const existing = chats.filter((view) => view.rooms.length > 0 || this.find(view.key)?.rooms.length === 0);
      this.#merge(existing, (chat) => !stale.keys.has(chat.key));
    });
  }

  /**
   * @param {ChatView[]} views
   * @param {(chat: Chat) => boolean} stays Decides about a known chat that is not among the views.
   */
  #merge(views, stays) {
    const merged = new Map(this.all.filter(stays).map((chat) => [chat.key, chat]));
    for (const view of views) {
      const shown = view.name ?? plainName(t('chats.unnamed'));
      merged.set(view.key, Object.assign(this.find(view.key) ?? {}, view, {shown, title: nameText(shown)}));
    }
    this.#byKey = merged;
    this.all = [...merged.values()].sort(byOrder);
    this.changed.emit();
  }
}
