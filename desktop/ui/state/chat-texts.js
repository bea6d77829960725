/** The lines that describe a chat, in the list and in its header. */

/** @import {Attachment, MessageView} from '#api' */
/** @import {Chat} from './chats.js' */
/** @import {People} from './event-text.js' */

import {formatShort} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {eventText} from './event-text.js';
import {nameText, senderOf} from './names.js';

/**
 * Says who is typing. It is empty if nobody is.
 * @param {Chat} chat
 * @param {string[]} names
 */
export function typingText(chat, names) {
  if (names.length === 0) return '';
  return chat.kind === 'direct' ? t('chat.typing') : t('chat.typing.who', {n: names.length, name: names.join(', ')});
}

/**
 * Returns the line below the name in the header.
 * @param {Chat} chat
 * @param {{typing: string[], isOnline: boolean}} now
 */
export function subtitleOf(chat, {typing, isOnline}) {
  if (typing.length > 0) return typingText(chat, typing);
  if (!isOnline) return t('chat.offline');
  if (chat.kind !== 'direct') return t('group.members', {n: chat.members});
  if (chat.isHere) return t('chat.online');
  if (chat.last_seen) return t('chat.seen', {time: formatShort(chat.last_seen)});
  return chat.shown.address ? '' : (chat.alias ?? '');
}

/**
 * Says why a chat cannot be used. It is empty if it can.
 * @param {Chat} chat
 */
export function warningOf({state, reason}) {
  if (state === 'left' || state === 'removed' || state === 'waiting') return t(`chat.${state}`);
  return state === 'broken' ? (reason ?? t('chat.broken')) : '';
}

/**
 * Returns the line below the name in the list.
 * @param {Chat} chat
 * @param {People} people
 */
export function lastMessageText({last, kind, alias}, people) {
  if (!last) return alias ?? '';
  if (last.content === 'event') return eventText(last, people);
  if (last.direction === 'out') return t('chats.you') + summary(last);
  return kind === 'direct' ? summary(last) : `${nameText(senderOf(last))}: ${summary(last)}`;
}

/** @param {MessageView} message */
function summary({content, text, files = []}) {
  if (content === 'deleted') return t('message.deleted');
  if (content === 'undecryptable') return t('message.unreadable');
  return [files.length > 0 && fileText(files[0]), text?.trim().split('\n')[0]].filter(Boolean).join(' · ');
}

/** @param {Attachment} file */
function fileText({voice, media_type, name}) {
  if (voice) return t('file.voice');
  if (media_type.startsWith('image/')) return t('file.picture');
  return media_type.startsWith('video/') ? t('file.video') : name;
}
