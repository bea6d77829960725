/** One entry of the timeline: a message or an event. */

/** @import {MessageView, Progress} from '#api' */
/** @import {IconName} from '../widgets/icons.js' */
/** @import {MessageActions} from './message-actions.js' */

import {formatDateTime, formatDay, formatTime} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {classes, closestTo, h} from '../lib/dom.js';
import {chats, me} from '../state/account.js';
import {eventText} from '../state/event-text.js';
import {tally} from '../state/messages.js';
import {nameText, senderOf} from '../state/names.js';
import {avatar} from '../widgets/avatar.js';
import {iconButton, linkButton, plainButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {nameElement} from '../widgets/name.js';
import {attachments} from './attachments.js';
import {COLLAPSED_LENGTH, messageText} from './message-text.js';

/** @type {Record<Progress, IconName>} */
const PROGRESS_ICONS = {waiting: 'clock', sent: 'check', delivered: 'double', read: 'double', failed: 'warning'};

/** @typedef {{isNewDay: boolean, isFirst: boolean, isFirstUnread: boolean, isGroup: boolean}} Place */

/**
 * Creates an entry, with the separators above it.
 * @param {MessageView} message
 * @param {Place} place
 * @param {MessageActions} actions
 */
export function messageElement(message, {isNewDay, isFirst, isFirstUnread, isGroup}, actions) {
  const separators = [
    isNewDay && h('div.day', {role: 'separator'}, h('span', {}, formatDay(message.time))),
    isFirstUnread && h('div.unread-line', {role: 'separator'}, h('span', {}, t('chat.unread'))),
  ];
  if (message.content === 'event') {
    const event = h('p.event', {dir: 'auto', title: formatDateTime(message.time)}, eventText(message, chats));
    return h('li.entry', {tabindex: -1}, separators, event);
  }
  const isOwn = message.direction === 'out';
  const hasSender = isGroup && !isOwn;
  const bubble = h('div.bubble', {}, hasSender && isFirst && senderButton(message, actions), content(message, actions));
  const openMenu = () => actions.openMenu(message, menuButton);
  const menuButton = iconButton('down', t('message.actions'), openMenu, {class: 'message-more', tabindex: -1});
  const senderAvatar =
    hasSender && h('span.beside', {}, isFirst && avatar(message.sender ?? '?', senderOf(message).name, 'small'));
  const look = classes({own: isOwn, first: isFirst, mentioned: message.mentioned});
  const entry = h('li.entry.message', {'class': look, 'tabindex': -1, 'aria-label': spokenText(message)}, [
    separators,
    h('div.line', {}, senderAvatar, bubble, menuButton),
  ]);
  entry.addEventListener('contextmenu', (event) => {
    if (closestTo(event, 'a') || getSelection()?.toString()) return;
    event.preventDefault();
    // A key that opens the menu has no position.
    actions.openMenu(message, event.clientX ? {x: event.clientX, y: event.clientY} : bubble);
  });
  entry.addEventListener('dblclick', (event) => closestTo(event, 'button, a, .text') || actions.reply(message));
  return entry;
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function senderButton(message, actions) {
  const open = () => message.sender && actions.openChat(message.sender);
  return plainButton('who', open, {tabindex: -1}, nameElement(senderOf(message)));
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function content(message, actions) {
  const retry = () => linkButton(t('message.retry'), () => actions.retry(message));
  return [
    message.forwarded && h('span.forwarded', {}, icon('forward'), t('message.forwarded')),
    quote(message, actions),
    !message.deleted && attachments(message),
    messageText(message, actions),
    meta(message, actions),
    Boolean(message.files?.length) && h('progress.transfer', {'hidden': true, 'max': 1, 'aria-label': t('transfer')}),
    reactions(message, actions),
    message.state === 'failed' && h('p.error', {}, message.reason ?? t('state.failed'), retry()),
  ];
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function quote({answers}, actions) {
  if (!answers) return null;
  const quoted = answers.message;
  if (!quoted) return h('div.quote', {}, h('span.quiet', {}, t('message.elsewhere')));
  return plainButton('quote', () => actions.jumpTo(quoted.local), {}, [
    h('bdi.who', {}, quoted.sender === me.alias ? t('you') : quoted.sender),
    h('span', {dir: 'auto'}, quoted.deleted ? t('message.deleted') : quoted.text || t('file')),
  ]);
}

/**
 * Returns the line with the time and the marks of a message.
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function meta(message, actions) {
  const {time, progress} = message;
  return h('span.meta', {}, [
    message.pinned && icon('pin'),
    message.starred && icon('star'),
    Boolean(message.timer || message.expires) && icon('clock'),
    Boolean(message.edited) && !message.deleted && h('span', {}, t('message.edited')),
    h('time', {datetime: new Date(time).toISOString(), title: formatDateTime(time)}, formatTime(time)),
    progress && progressButton(progress, () => actions.showReceipts(message)),
  ]);
}

/**
 * @param {Progress} progress
 * @param {() => unknown} showReceipts
 */
function progressButton(progress, showReceipts) {
  const label = t(`state.${progress}`);
  const look = classes({state: true, read: progress === 'read', failed: progress === 'failed'});
  return plainButton(
    look,
    showReceipts,
    {'aria-label': label, 'title': label, 'tabindex': -1},
    icon(PROGRESS_ICONS[progress]),
  );
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function reactions(message, actions) {
  const buttons = message.reaction_groups.map(({reaction, people}) => {
    const {count, names, isOwn} = tally(people, me.account);
    const props = {'title': names, 'aria-pressed': String(isOwn), 'aria-label': `${reaction} ${names}`};
    const toggle = () => actions.toggleReaction(message, reaction);
    return plainButton(
      classes({reaction: true, own: isOwn}),
      toggle,
      props,
      reaction,
      count > 1 && h('span', {}, count),
    );
  });
  return buttons.length > 0 && h('div.reactions', {}, buttons);
}

/**
 * Describes a message for screen readers.
 * @param {MessageView} message
 */
function spokenText(message) {
  const parts = [
    message.direction === 'out' ? t('you') : nameText(senderOf(message)),
    message.deleted ? t('message.deleted') : message.text?.slice(0, COLLAPSED_LENGTH),
    ...(message.files ?? []).map((file) => (file.voice ? t('file.voice') : file.name)),
    formatTime(message.time),
  ];
  return parts.filter(Boolean).join(', ');
}
