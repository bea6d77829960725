/** The lines that describe a chat, in the list and in its header. */

/** @import {Attachment, MessageView, QuotedFiles} from '#api' */
/** @import {Chat} from './chats.js' */
/** @import {People} from './event-text.js' */

import {DAY, formatDateTime, formatDuration, formatShort, formatTime, isSameDay} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {callText} from './call-texts.js';
import {eventText} from './event-text.js';
import {nameText, senderOf} from './names.js';

/** A mute that lasts longer than this is one without an end, milliseconds. */
const MAX_TIMED_MUTE = 100 * 365 * DAY;

/**
 * Says who is typing. It is empty if nobody is.
 * @param {Chat} chat
 * @param {string[]} names
 */
export function typingText(chat, names) {
  if (names.length === 0) return '';
  return chat.kind === 'direct' ? t('chat.typing') : t('chat.typing.who', {n: names.length, name: names[0]});
}

/**
 * Returns the line below the name in the header.
 * @param {Chat} chat
 * @param {{typing: string[], isOnline: boolean}} now
 */
export function subtitleOf(chat, {typing, isOnline}) {
  if (typing.length > 0) return typingText(chat, typing);
  if (chat.imported) return t('import.chat');
  if (!isOnline) return t('chat.offline');
  if (chat.is_self) return t('self.about');
  // A device that has never been in a group knows no members.
  if (chat.kind !== 'direct') return chat.members > 0 ? t('group.members', {n: chat.members}) : '';
  if (chat.isHere) return t('chat.online');
  if (chat.last_seen) return t('chat.seen', {time: formatShort(chat.last_seen)});
  return chat.shown.address ? '' : (chat.alias ?? '');
}

/**
 * Says why a chat cannot be used. It is empty if it can.
 * @param {Chat} chat
 */
export function warningOf({state, imported}) {
  if (imported) return '';
  if (state === 'left' || state === 'removed' || state === 'waiting') return t(`chat.${state}`);
  return state === 'broken' ? t('chat.broken') : '';
}

/**
 * Says how long a muted chat stays so.
 * @param {Chat} chat
 */
export function mutedText({muted_until: end}) {
  if (!end || end - Date.now() > MAX_TIMED_MUTE) return t('chats.muted');
  return t('chats.muted.until', {time: isSameDay(end, Date.now()) ? formatTime(end) : formatDateTime(end)});
}

/**
 * Returns the line below the name in the list. `sender` is there only for another member of a group.
 * @param {Chat} chat
 * @param {People} people
 * @returns {{sender?: string, text: string}}
 */
export function lastMessageLine({last, last_reaction, kind, is_self}, people) {
  if (last_reaction) {
    const {name, reaction, message} = last_reaction;
    const text = t('notification.reaction', {reaction, text: summaryOf(message)});
    return kind === 'direct' ? {text} : {sender: name ? nameText(name) : t('people.unknown'), text};
  }
  if (!last) return {text: ''};
  if (last.content === 'event') return {text: eventText(last, people)};
  const text = summaryOf(last);
  if (last.content === 'call') return {text};
  if (last.direction === 'out' && !is_self) return {text: t('chats.you') + text};
  return kind === 'direct' ? {text} : {sender: nameText(senderOf(last)), text};
}

/**
 * Returns a message as one line.
 * @param {MessageView} message
 */
export function summaryOf(message) {
  const {content, text, plain, moderated, files = []} = message;
  if (content === 'call') return callText(message) ?? '';
  if (content === 'deleted') return t(moderated ? 'message.moderated' : 'message.deleted');
  if (content === 'undecryptable') return t('message.unreadable');
  return [files.length > 0 && fileText(files[0]), (plain ?? text)?.trim().split('\n')[0]].filter(Boolean).join(' · ');
}

/**
 * Returns what the quote of a message with files says about them.
 * @param {QuotedFiles} files
 */
export function quotedFilesText({kind, name, count, duration_ms}) {
  if (kind === 'view-once') return t('file.once.own');
  const what = kind === 'file' ? (name ?? t('file')) : t(`file.${kind}`);
  const first = duration_ms ? `${what} (${formatDuration(duration_ms / 1000)})` : what;
  return count > 1 ? t('file.and-more', {first, n: count - 1}) : first;
}

/** @param {Attachment} file */
function fileText({voice, media_type, name}) {
  if (voice) return t('file.voice');
  if (media_type.startsWith('image/')) return t('file.picture');
  return media_type.startsWith('video/') ? t('file.video') : name;
}
