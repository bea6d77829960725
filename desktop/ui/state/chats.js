// @ts-check
/** The chats of the account, kept up to date by events. */

import {call, emit, on} from '../api/connection.js';
import {later} from '../lib/dom.js';
import {nameText, plainName, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';

/** @typedef {import('../api/types.js').Message} Message */
/** @typedef {import('../api/types.js').Room} Room */
/** @typedef {import('../api/types.js').ShownName} ShownName */

/**
 * @typedef {object} Chat
 * @property {string} key The conversation as methods take it: an alias, or the id of a room.
 * @property {ShownName} shown What the person or the group is called.
 * @property {string} title The same, for a sentence.
 * @property {string | null} alias
 * @property {string | null} account
 * @property {Room['kind']} kind
 * @property {string[]} rooms
 * @property {Room['state']} state
 * @property {string | null} reason
 * @property {number} members
 * @property {number} unread
 * @property {boolean} marked
 * @property {Message | null} last
 * @property {number | null} lastSeen
 * @property {boolean} isHere Whether the person is connected now.
 * @property {number | null} mutedUntil
 * @property {boolean} archived
 * @property {string} draft
 */

/** All chats, the last used first. @type {Chat[]} */
export let chats = [];
/** @type {Map<string, Chat>} */
let byKey = new Map();
/** Who asks to talk. @type {import('../api/types.js').ContactRequest[]} */
export let requests = [];
/** @type {import('../api/types.js').Identity | null} */
export let me = null;
/** What people are called, by alias. @type {Map<string, ShownName | null | undefined>} */
let names = new Map();
/** Aliases by account. @type {Map<string, string>} */
let aliases = new Map();
/** Who is typing, by room. @type {Map<string, Map<string, {name: string, timer: ReturnType<typeof setTimeout>}>>} */
const typing = new Map();
/** Whether the 24 words were never noted. */
export let hasUnseenWords = false;
/** Whether the relay is reached. */
export let online = false;

/**
 * Returns what a person is called: by this account, by themselves with the address, or by address.
 * @param {string | null | undefined} alias
 */
export const nameOf = (alias) => nameText(names.get(alias ?? '') ?? plainName(alias ?? ''));

/** @param {string} account */
export const nameOfAccount = (account) => nameOf(aliases.get(account)) || account.slice(0, 8);

/** @param {Message} message */
export const timeOf = (message) => message.written ?? message.sent;

/**
 * Returns the key of the chat that a message belongs to.
 * @param {{peer?: string | null, room?: string | null}} message
 */
export const keyOf = (message) => message.peer ?? message.room ?? '';

/** @param {Room} room @returns {Chat} */
function chatOf(room) {
  const alias = room.peer?.alias ?? null;
  const shown =
    names.get(alias ?? '') ??
    plainName(room.peer ? (alias ?? room.peer.account.slice(0, 8)) : room.name?.trim() || t('chats.unnamed'));
  return {
    key: alias ?? room.room,
    shown,
    title: nameText(shown),
    alias,
    account: room.peer?.account ?? null,
    kind: room.kind,
    rooms: [room.room],
    state: room.state,
    reason: room.reason,
    members: room.members,
    unread: room.unread,
    marked: room.marked_unread,
    last: room.last,
    lastSeen: room.last_seen,
    isHere: byKey.get(alias ?? '')?.isHere ?? false,
    mutedUntil: room.muted_until,
    archived: room.archived,
    draft: room.draft ?? '',
  };
}

/** Reads all rooms. An answer holds several thousand. @returns {Promise<Room[]>} */
async function allRooms() {
  const all = [];
  for (;;) {
    const {rooms, more} = await call('rooms', {offline: true, skip: all.length});
    all.push(...rooms);
    if (!more || rooms.length === 0) return all;
  }
}

/** Reads all chats. Several direct rooms with one person are one chat. */
export async function loadChats() {
  const [rooms, asked, known] = await Promise.all([
    allRooms(),
    call('requests', {offline: true}),
    call('contact_list', {}),
  ]);
  names = new Map(
    known.people.map((/** @type {import('../api/types.js').Person} */ person) => [person.alias, person.shown]),
  );
  aliases = new Map(
    known.people.map((/** @type {import('../api/types.js').Person} */ person) => [person.account, person.alias]),
  );
  const found = new Map();
  for (const room of rooms) {
    const chat = chatOf(room);
    const known = found.get(chat.key);
    if (!known) {
      found.set(chat.key, chat);
    } else {
      known.unread += chat.unread;
      known.rooms.push(...chat.rooms);
      if (known.state !== 'active') [known.state, known.reason] = [chat.state, chat.reason];
    }
  }
  // A chat that was begun here has no room before its first message.
  for (const chat of chats) if (chat.rooms.length === 0 && !found.has(chat.key)) found.set(chat.key, chat);
  // An open chat keeps its object.
  for (const [key, chat] of found) {
    const known = byKey.get(key);
    if (known) found.set(key, Object.assign(known, chat));
  }
  [byKey, chats, requests] = [found, [...found.values()], asked.requests];
  changed();
}

const reload = later(() => loadChats().catch(() => undefined), 150);

function changed() {
  emit({type: 'chats-changed'});
}

/** @param {string} key */
export const findChat = (key) => byKey.get(key);

/**
 * Returns the chat with a person, who may not have written yet.
 * @param {string} alias
 */
export function chatWith(alias) {
  const known = byKey.get(alias);
  if (known) return known;
  const chat = chatOf({
    room: '',
    kind: 'direct',
    state: 'active',
    reason: null,
    peer: {alias, account: ''},
    name: null,
    members: 2,
    unread: 0,
    last: null,
    last_seen: null,
    muted_until: null,
    archived: false,
    marked_unread: false,
    draft: null,
  });
  chat.rooms = [];
  byKey.set(alias, chat);
  chats.unshift(chat);
  changed();
  return chat;
}

/** @param {Chat} chat */
export const isMuted = (chat) => chat.mutedUntil !== null && chat.mutedUntil > Date.now();

/** Number of unread chats that are not muted. */
export const unreadChats = () =>
  chats.filter((chat) => (chat.unread > 0 || chat.marked) && !isMuted(chat)).length + requests.length;

/**
 * Puts a chat first, with its newest message.
 * @param {Message} message
 */
export function touch(message) {
  const chat = byKey.get(keyOf(message));
  if (!chat) {
    reload();
    return;
  }
  if (!chat.last || timeOf(message) >= timeOf(chat.last)) chat.last = message;
  if (message.unread && message.direction === 'in') chat.unread += 1;
  if (message.room && typing.get(message.room)?.has(message.account ?? '')) noteTyping({...message, typing: false});
  // Somebody has changed their name.
  if (names.has(message.sender ?? '') && nameText(senderOf(message)) !== nameOf(message.sender)) reload();
  if (!chat.archived) chats = [chat, ...chats.filter((other) => other !== chat)];
  changed();
}

/**
 * Notes that messages of a chat were read.
 * @param {Chat} chat
 * @param {number} count
 */
export function read(chat, count) {
  chat.unread = Math.max(0, chat.unread - count);
  chat.marked = false;
  changed();
}

/**
 * Returns who is typing in a chat.
 * @param {Chat} chat
 */
export const typingIn = (chat) =>
  chat.rooms.flatMap((room) => [...(typing.get(room)?.values() ?? [])].map(({name}) => name));

/** @param {any} event */
function noteTyping(event) {
  const people = typing.get(event.room) ?? new Map();
  clearTimeout(people.get(event.account)?.timer);
  people.delete(event.account);
  if (event.typing) {
    const name = nameOf(event.alias);
    const timer = setTimeout(() => noteTyping({...event, typing: false}), event.for_ms);
    people.set(event.account, {name, timer});
  }
  typing.set(event.room, people);
  emit({type: 'typing-changed', room: event.room});
  changed();
}

/** Begins to follow the account. */
export async function followChats() {
  const identity = call('whoami');
  on('message', touch);
  on('typing', noteTyping);
  for (const type of ['request', 'room-changed', 'caught-up', 'join', 'disappeared', 'marked', 'delivery', 'listening'])
    on(type, () => reload());
  on('presence', notePresence);
  const loaded = loadChats();
  me = await identity;
  hasUnseenWords = /** @type {any} */ ((me).warnings ?? []).some(
    (/** @type {any} */ warning) => warning.code === 'words-unseen',
  );
  await loaded;
}

/** @param {any} event */
function notePresence({alias, last_seen, now}) {
  const chat = byKey.get(alias);
  if (!chat) return;
  [chat.lastSeen, chat.isHere] = [last_seen, now];
  changed();
}

/**
 * Asks when the person of a chat was here.
 * @param {Chat} chat
 */
export async function askPresence(chat) {
  if (!chat.alias || chat.rooms.length === 0) return;
  const {people} = await call('presence', {alias: chat.alias, timeout_ms: 5000});
  people.forEach(notePresence);
}

/** @param {boolean} is */
function setOnline(is) {
  online = is;
  emit({type: 'online-changed'});
}

// The program tells this as soon as the page is connected.
on('connected', () => setOnline(true));
on('disconnected', () => setOnline(false));
