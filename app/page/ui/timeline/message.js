/** One entry of the timeline: a message or an event. */

/** @import {MessageView, Progress} from '#api' */
/** @import {Line} from '../state/arrivals.js' */
/** @import {IconName} from '../widgets/icons.js' */
/** @import {MessageActions} from './message-actions.js' */

import {fileUrl} from '../api/files.js';
import {formatDateTime, formatDay, formatTime} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {append, classes, closestTo, h} from '../lib/dom.js';
import {isTouch} from '../lib/touch.js';
import {chats, me} from '../state/account.js';
import {quotedFilesText} from '../state/chat-texts.js';
import {failureText} from '../state/error-text.js';
import {eventText} from '../state/event-text.js';
import {gist, nameIn, tally} from '../state/messages.js';
import {nameText, plainName, senderOf} from '../state/names.js';
import {avatar, colourOf, letterAvatar} from '../widgets/avatar.js';
import {iconButton, linkButton, plainButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {previewCard} from '../widgets/link-preview.js';
import {nameElement} from '../widgets/name.js';
import {attachments} from './attachments.js';
import {callElement} from './call-line.js';
import {messageText} from './message-text.js';

/** @type {Record<Progress, IconName>} */
const PROGRESS_ICONS = {waiting: 'clock', sent: 'check', delivered: 'double', read: 'read', failed: 'warning'};

/** Maximum length of the text in the label of a message, characters. */
const MAX_SPOKEN = 3000;

/**
 * @typedef {object} Place
 * @property {boolean} isNewDay
 * @property {boolean} isFirst Whether it begins a block of one sender.
 * @property {boolean} isFirstUnread
 * @property {boolean} isGroup
 * @property {number | null} threadStart In a thread, its first message.
 */

/**
 * Creates an entry, with the separators above it.
 * @param {Line} message
 * @param {Place} place
 * @param {MessageActions} actions
 */
export function messageElement(message, place, actions) {
  const {isNewDay, isFirst, isFirstUnread, isGroup} = place;
  const separators = [
    isNewDay && h('div.day', {role: 'separator'}, h('span', {}, formatDay(message.time))),
    isFirstUnread && h('div.unread-line', {role: 'separator'}, h('span', {}, t('chat.unread'))),
  ];
  if (message.content === 'event') {
    const {folded = []} = message;
    const history = folded.some(({notice}) => notice?.notice === 'history-passed-on') && t('notice.history.included');
    const text = [eventText(message, chats), history, message.origin?.program].filter(Boolean).join(' · ');
    const title = [formatDateTime(message.time), ...folded.map((event) => eventText(event, chats))].join('\n');
    const event = h('p.event', {dir: 'auto', title}, text);
    return h('li.entry', {tabindex: -1}, separators, event);
  }
  const isOwn = message.direction === 'out';
  const hasSender = isGroup && !isOwn;
  const sender = hasSender && isFirst && senderButton(message, actions);
  const bubble = h('div.bubble', {}, sender, content(message, place, actions));
  const tools = h('span.tools');
  const {name} = senderOf(message);
  const face = () => (message.origin ? letterAvatar(name) : avatar(message.sender ?? '?', name, 'small'));
  const senderAvatar = hasSender && h('span.beside', {}, isFirst && face());
  const look = classes({own: isOwn, first: isFirst, mentioned: message.mentioned});
  const entry = h('li.entry.message', {'class': look, 'tabindex': -1, 'aria-label': spokenText(message)}, [
    separators,
    h('div.line', {}, senderAvatar, bubble, tools),
  ]);
  // Few messages are ever pointed at, so the others do without these buttons.
  entry.addEventListener('pointerover', () => append(tools, toolButtons(message, actions)), {once: true});
  entry.addEventListener('contextmenu', (event) => {
    const selection = getSelection();
    // A link has the browser's menu. A long press on a reaction shows who gave it.
    const hasOwnMenu = closestTo(event, isTouch() ? '.reaction' : 'a');
    if (hasOwnMenu || (selection?.toString() && selection.containsNode(bubble, true))) return;
    event.preventDefault();
    const picture = [...bubble.querySelectorAll('.picture')].findIndex((one) => one === closestTo(event, '.picture'));
    const target = {place: Math.max(0, picture), link: linkAt(event)};
    // A key that opens the menu has no position.
    actions.openMenu(message, event.clientX ? {x: event.clientX, y: event.clientY} : bubble, target);
  });
  entry.addEventListener('dblclick', (event) => closestTo(event, 'button, a, .text, pre') || actions.reply(message));
  return entry;
}

/**
 * Returns the address of the link at which an event has happened. An invite link has it as its title.
 * @param {Event} event
 */
function linkAt(event) {
  const link = closestTo(event, 'a[target=_blank], .text .link');
  return (link?.getAttribute('href') ?? link?.getAttribute('title'))?.replace(/^(mailto|tel):/i, '');
}

/**
 * Returns the buttons beside a message. The keyboard has the menu instead.
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function toolButtons(message, actions) {
  /** @type {(name: IconName, label: string, run: (button: Element) => unknown) => Element} */
  const tool = (name, label, run) => {
    /** @type {Element} */
    const button = iconButton(name, label, () => run(button), {title: label, tabindex: -1});
    return button;
  };
  return [
    actions.allow([message], 'react') && tool('smile', t('react'), (button) => actions.openReactions(message, button)),
    actions.allow([message], 'reply') && tool('reply', t('reply'), () => actions.reply(message)),
    tool('more', t('message.actions'), (button) => actions.openMenu(message, button)),
  ];
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function senderButton(message, actions) {
  const open = () => message.sender && actions.openChat(message.sender);
  return plainButton(
    `who ${colourOf(message.sender ?? message.origin?.author ?? '?')}`,
    open,
    {tabindex: -1},
    nameElement(senderOf(message)),
  );
}

/**
 * @param {MessageView} message
 * @param {Place} place
 * @param {MessageActions} actions
 */
function content(message, {threadStart}, actions) {
  const retry = () => linkButton(t('message.retry'), () => actions.retry(message));
  const time = meta(message, actions);
  return [
    passedOnMark(message),
    message.forwarded && h('span.forwarded', {}, icon('forward'), t('message.forwarded')),
    message.answers?.message?.local !== threadStart && quote(message, actions),
    !message.deleted && attachments(message),
    message.preview && previewCard(message.preview),
    callElement(message, time) ?? messageText(message, time, actions),
    Boolean(message.files?.length) && h('progress.transfer', {'hidden': true, 'max': 1, 'aria-label': t('transfer')}),
    reactions(message, actions),
    repliesButton(message, actions),
    message.state === 'failed' && h('p.error', {}, failureText(message), ' ', retry()),
    message.state === 'accepted' && message.reason && h('p.error', {}, message.reason),
  ];
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function quote(message, actions) {
  if (!message.answers) return null;
  const quoted = message.answers.message;
  if (!quoted) return h('div.quote', {}, h('span.quiet', {}, t('message.elsewhere')));
  const {local, account, sender, deleted, text} = quoted;
  const author = message.origin?.quoted_author;
  const isOwn = message.origin ? !author : account === me.account;
  const colour = isOwn ? '' : colourOf(author ?? sender ?? '?');
  const name = message.origin ? plainName(author ?? t('you')) : nameIn(message, {account, alias: sender}, me.account);
  const files = deleted ? null : message.quote_files;
  // Without a caption, the text of the quote describes the files in English.
  const written = (!files || files.has_caption) && (message.quote_plain ?? text);
  const excerpt = [files && quotedFilesText(files), written].filter(Boolean).join(' · ') || t('file');
  const number = files?.thumbnail ?? null;
  const src = number !== null && fileUrl(quoted, {number}, 'preview');
  return plainButton(`quote ${colour}`, () => actions.jumpTo(local), {}, [
    h('span.who', {}, nameElement(name)),
    h('span.excerpt', {dir: 'auto'}, deleted ? t('message.deleted') : excerpt),
    src && h('img', {src, alt: '', loading: 'lazy', draggable: 'false'}),
  ]);
}

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function repliesButton(message, {openThread}) {
  if (!openThread || !(message.replies > 0)) return null;
  const label = t('thread.replies', {n: message.replies});
  return plainButton('replies', () => openThread(message), {}, icon('thread'), label);
}

/**
 * Says who has passed on a message from before the user joined.
 * @param {MessageView} message
 */
function passedOnText(message) {
  const {notice} = message;
  if (notice?.notice !== 'passed-on') return undefined;
  const who = nameText(nameIn(message, {account: notice.by, alias: null}, me.account));
  return t(notice.unconfirmed ? 'newcomers.mark.unconfirmed' : 'newcomers.mark', {who});
}

/** @param {MessageView} message */
function passedOnMark(message) {
  const {notice} = message;
  if (notice?.notice !== 'passed-on') return undefined;
  const title = t(notice.unconfirmed ? 'newcomers.mark.unconfirmed.about' : 'newcomers.mark.about');
  return h('span.forwarded.passed-on', {title}, passedOnText(message));
}

/**
 * Returns the time and the marks of a message.
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
function meta(message, actions) {
  const {time, progress} = message;
  return h('span.meta', {dir: document.dir}, [
    message.imported && h('span', {title: t('import.mark.about')}, message.origin?.program ?? t('import.mark')),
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
    const {count, names, isOwn} = tally(message, people, me.account);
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
  const sender = message.direction === 'out' ? t('you') : nameText(senderOf(message));
  const mark = message.imported ? t('import.mark') : passedOnText(message);
  return [sender, gist(message).slice(0, MAX_SPOKEN), formatTime(message.time), mark].filter(Boolean).join(', ');
}
