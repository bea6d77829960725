/** What a row of the chat list shows. */

/** @import {Row} from '../state/chat-rows.js' */
/** @import {Chat} from '../state/chats.js' */
/** @import {IconName} from '../widgets/icons.js' */

import {formatShort} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {classes, h} from '../lib/dom.js';
import {chats, drafts} from '../state/account.js';
import {callLine} from '../state/call-texts.js';
import {lastMessageLine, typingText} from '../state/chat-texts.js';
import {isMuted, isUnread, mentionCount} from '../state/chats.js';
import {requesterOf} from '../state/requesters.js';
import {avatar} from '../widgets/avatar.js';
import {icon} from '../widgets/icons.js';
import {nameElement} from '../widgets/name.js';

/** Maximum number that a badge shows. */
const MAX_BADGE = 999;

/**
 * Returns what the content of a row depends on.
 * @param {Row} row
 */
export function rowSignature(row) {
  if (row.kind === 'request') return [row, requesterOf(row.request)];
  if (row.kind !== 'chat') return row;
  const {last, last_reaction, ...chat} = row.chat;
  const latest = last_reaction ?? last;
  return [
    chat,
    drafts.summary(row.chat.key),
    lastMessageLine(row.chat, chats),
    latest && formatShort(latest.time),
    last?.progress,
    chats.typingIn(row.chat),
    isMuted(row.chat),
  ];
}

/** @param {Row} row */
export function rowContent(row) {
  switch (row.kind) {
    case 'chat':
      return chatContent(row.chat);
    case 'request':
      return [
        avatar(row.request.alias, requesterOf(row.request).name),
        h('span.chat-name', {}, nameElement(requesterOf(row.request))),
        h('span.chat-preview', {}, t(row.request.kind === 'direct' ? 'request.short' : 'request.short.group')),
      ];
    case 'open-archive':
      return [
        icon('archive'),
        h('span.chat-label', {}, t('chats.archived', {n: row.count})),
        h('span.chat-marks', {}, [
          failedMark(row.failed),
          row.unread > 0 && mark('badge', t('chats.unread.chats', {n: row.unread}), row.unread),
        ]),
      ];
    case 'close-archive':
      return [icon('back'), h('span.chat-label', {}, t('chats.back'))];
  }
}

/** @param {Chat} chat */
function chatContent(chat) {
  const latest = chat.last_reaction ?? chat.last;
  return [
    avatar(chat.key, chat.shown.name),
    h('span.chat-name', {}, nameElement(chat.shown)),
    latest && h('time.chat-time', {}, formatShort(latest.time)),
    h('span.chat-preview', {dir: 'auto'}, preview(chat)),
    h('span.chat-marks', {}, marks(chat)),
    // An option cannot contain a button. The keyboard has the menu key.
    h('span.chat-more', {'aria-hidden': 'true', 'title': t('chats.actions')}, icon('down')),
  ];
}

/** @param {Chat} chat */
function preview(chat) {
  const typing = chats.typingIn(chat);
  // A long name is cut, and not what is said about it.
  if (typing.length === 1 && chat.kind !== 'direct') return h('span.typing', {}, byline(typing[0]), t('chat.typing'));
  if (typing.length > 0) return h('span.typing', {}, typingText(chat, typing));
  const draft = drafts.summary(chat.key);
  if (draft) return [h('span.draft', {}, t('chats.draft')), ' ', draft];
  const {sender, text} = lastMessageLine(chat, chats);
  const call = chat.last && !chat.last_reaction && callLine(chat.last);
  if (call)
    return h('span.call-mark', {class: classes({missed: call.isMissed})}, icon(call.isVideo ? 'video' : 'phone'), text);
  return [sender && byline(sender), text];
}

/** @param {string} name */
const byline = (name) => [h('span.chat-sender', {title: name}, name, ':'), ' '];

/** @param {Chat} chat */
function marks(chat) {
  const {unread, applicants} = chat;
  const unreadLabel = unread > 0 ? t('chats.unread', {n: unread}) : t('chats.unread.marked');
  return [
    isMuted(chat) && iconMark('bell-off', t('chats.muted')),
    chat.pinned && iconMark('pin', t('chats.pinned')),
    chat.last?.progress === 'waiting' && iconMark('clock', t('state.waiting')),
    failedMark(chat.failed),
    chat.move_offered && iconMark('warning', t('chats.move-offered')),
    applicants > 0 &&
      mark('badge applicants', t('applicants.count', {n: applicants}), [icon('person-add'), applicants]),
    chat.reactions > 0 &&
      mark(
        isMuted(chat) ? 'badge round quiet' : 'badge round',
        t('chats.reactions', {n: chat.reactions}),
        icon('heart'),
      ),
    mentionCount(chat) > 0 && mark('badge round', t(chat.mentions > 0 ? 'chats.mentioned' : 'chats.replied'), '@'),
    isUnread(chat) &&
      mark(isMuted(chat) ? 'badge quiet' : 'badge', unreadLabel, unread > MAX_BADGE ? `${MAX_BADGE}+` : unread || ''),
  ];
}

/** @param {number} n Messages that were not sent. */
const failedMark = (n) => n > 0 && mark('error', t('chats.failed', {n}), icon('warning'));

/** @type {(name: IconName, label: string) => HTMLElement} */
const iconMark = (name, label) => mark('', label, icon(name));

/**
 * @param {string} className
 * @param {string} label
 * @param {import('../lib/dom.js').Child} content
 */
function mark(className, label, content) {
  return h('span', {'class': className, 'role': 'img', 'aria-label': label, 'title': label}, content);
}
