// @ts-check
/** One message of a conversation. */

import {attachments} from './attachments.js';
import {avatar} from '../widgets/avatar.js';
import {me, timeOf} from '../state/chats.js';
import {h} from '../lib/dom.js';
import {eventText} from '../state/event-text.js';
import {icon} from '../widgets/icons.js';
import {nameElement, nameText, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';
import {clock, day, full, isSameDay} from '../i18n/format.js';

/** Messages of one person within this time stand together, milliseconds. */
const TOGETHER = 5 * 60 * 1000;
/** Longest text that is shown at once, characters. */
const MAX_TEXT = 3000;
/** Largest number of emoji that are shown large. */
const LARGE_EMOJI = 3;
const letters = new Intl.Segmenter();
/** Addresses of pages, invite links, and mentions. */
const LINKS = /(https?:\/\/[^\s<>"]+[^\s<>".,;:!?)\]}'’]|posthouse:join\/[^\s<>"]+|@[\w.+-]+@[\w.-]+\w)/giu;

/** @typedef {import('../api/types.js').Message} Message */
/**
 * @typedef {object} MessageActions
 * @property {(message: Message, at: Element | {x: number, y: number}) => void} menu
 * @property {(message: Message, reaction: string) => void} react
 * @property {(message: Message, option: number) => void} vote
 * @property {(message: Message) => void} reply
 * @property {(local: number) => void} jump
 * @property {(message: Message) => void} retry
 * @property {(message: Message) => void} receipts
 * @property {(link: string) => void} join
 * @property {(alias: string) => void} person
 */

/**
 * Returns a text with its links.
 * @param {string} text
 * @param {Pick<MessageActions, 'join' | 'person'>} actions
 */
export function rich(text, {join, person}) {
  return text.split(LINKS).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('@')) {
      const alias = part.slice(1);
      return h(
        `button.mention${alias === me?.alias ? '.me' : ''}`,
        {type: 'button', onclick: () => person(alias)},
        part,
      );
    }
    if (part.startsWith('posthouse:')) return h('button.link', {type: 'button', onclick: () => join(part)}, part);
    return h('a', {href: part, target: '_blank', rel: 'noopener noreferrer'}, part);
  });
}

/**
 * Returns question and answers if a message is a poll: its lines are a question and numbered answers.
 * @param {Message} message
 */
export function pollOf(message) {
  const [question, ...answers] = (message.text ?? '').split('\n');
  const isPoll = answers.length >= 2 && answers.every((line, at) => line.startsWith(`${at + 1}. `));
  return isPoll ? {question, answers: answers.map((line) => line.replace(/^\d+\. /, ''))} : null;
}

/** @param {Message} message @param {MessageActions} actions */
function poll(message, actions) {
  const found = pollOf(message);
  if (!found) return null;
  const votes = (/** @type {number} */ option) =>
    (message.reactions ?? []).filter(({reaction}) => reaction === String(option));
  const most = Math.max(1, ...found.answers.map((_, at) => votes(at + 1).length));
  return h('div.poll', {}, [
    h('p.text', {dir: 'auto'}, h('strong', {}, found.question)),
    found.answers.map((answer, at) => {
      const cast = votes(at + 1);
      const isOwn = cast.some(({account}) => account === me?.account);
      return h(
        `button.answer${isOwn ? '.own' : ''}`,
        {
          'type': 'button',
          'aria-pressed': String(isOwn),
          'style': {'--share': `${(cast.length / most) * 100}%`},
          'onclick': () => actions.vote(message, at + 1),
          'title': cast.map(({alias}) => alias ?? '').join(', '),
        },
        h('bdi', {}, answer),
        h('span.count', {'aria-label': t('poll.votes', {n: cast.length})}, cast.length),
      );
    }),
  ]);
}

/** @param {string} text */
function isOnlyEmoji(text) {
  const found = [...letters.segment(text.trim().slice(0, 40))]
    .map(({segment}) => segment)
    .filter((letter) => letter.trim());
  return (
    found.length > 0 &&
    found.length <= LARGE_EMOJI &&
    found.every((letter) => /\p{Emoji_Presentation}|\u{fe0f}/u.test(letter))
  );
}

/** @param {Message} message @param {MessageActions} actions */
function text(message, actions) {
  if (message.deleted) return h('p.text.quiet', {}, t('message.deleted'));
  if (message.state === 'undecryptable')
    return h('p.text.quiet', {}, t('message.unreadable'), message.reason && h('small', {}, message.reason));
  if (message.text === null)
    return (message.files ?? []).length > 0 ? null : h('p.text.quiet', {}, t('message.unknown'));
  if (message.text === '') return null;
  const asPoll = poll(message, actions);
  if (asPoll) return asPoll;
  if (isOnlyEmoji(message.text)) return h('p.text.large', {}, message.text.trim());
  const isLong = message.text.length > MAX_TEXT;
  const body = h('p.text', {dir: 'auto'}, rich(isLong ? `${message.text.slice(0, MAX_TEXT)}…` : message.text, actions));
  if (!isLong) return body;
  const whole = message.text;
  const more = h(
    'button.link',
    {
      type: 'button',
      onclick: () => {
        body.replaceChildren(...rich(whole, actions));
        more.remove();
      },
    },
    t('message.more'),
  );
  return [body, more];
}

/** @param {Message} message @param {MessageActions} actions */
function reactions(message, actions) {
  const isPoll = pollOf(message) !== null;
  /** @type {Map<string, import('../api/types.js').Reaction[]>} */
  const kinds = new Map();
  for (const reaction of message.reactions ?? []) {
    if (isPoll && /^\d+$/.test(reaction.reaction)) continue;
    kinds.set(reaction.reaction, [...(kinds.get(reaction.reaction) ?? []), reaction]);
  }
  if (kinds.size === 0) return null;
  return h(
    'div.reactions',
    {},
    [...kinds].map(([kind, by]) => {
      const isOwn = by.some(({account}) => account === me?.account);
      const names = by.map(({alias}) => alias ?? '').join(', ');
      return h(
        `button.reaction${isOwn ? '.own' : ''}`,
        {
          'type': 'button',
          'title': names,
          'aria-pressed': String(isOwn),
          'aria-label': `${kind} ${names}`,
          'onclick': () => actions.react(message, kind),
        },
        kind,
        by.length > 1 && h('span', {}, by.length),
      );
    }),
  );
}

/** @param {Message} message @param {MessageActions} actions */
function state(message, actions) {
  if (message.direction === 'in') return null;
  const {receipts} = message;
  const [name, label, kind] =
    message.state === 'failed'
      ? /** @type {const} */ (['warning', t('state.failed'), 'failed'])
      : message.state !== 'accepted'
        ? /** @type {const} */ (['clock', t('state.waiting'), ''])
        : receipts && receipts.people > 0 && receipts.read >= receipts.people
          ? /** @type {const} */ (['double', t('state.read'), 'read'])
          : receipts && receipts.people > 0 && receipts.delivered >= receipts.people
            ? /** @type {const} */ (['double', t('state.delivered'), ''])
            : /** @type {const} */ (['check', t('state.sent'), '']);
  return h(
    'button.state',
    {
      'type': 'button',
      'class': kind,
      'aria-label': label,
      'title': label,
      'tabindex': -1,
      'onclick': () => actions.receipts(message),
    },
    icon(name),
  );
}

/** @param {Message} message @param {MessageActions} actions */
function quote({answers}, actions) {
  if (!answers) return null;
  const {message} = answers;
  if (!message) return h('div.quote', {}, h('span.quiet', {}, t('message.elsewhere')));
  return h('button.quote', {type: 'button', onclick: () => actions.jump(message.local)}, [
    h('bdi.who', {}, message.sender === me?.alias ? t('you') : (message.sender ?? '')),
    h('span', {dir: 'auto'}, message.deleted ? t('message.deleted') : message.text || t('file')),
  ]);
}

/**
 * Describes a message for screen readers.
 * @param {Message} message
 */
function label(message) {
  const who = message.direction === 'out' ? t('you') : nameText(senderOf(message));
  const files = (message.files ?? []).map((file) => (file.voice ? t('file.voice') : file.name)).join(', ');
  return [who, message.deleted ? t('message.deleted') : message.text?.slice(0, MAX_TEXT), files, clock(timeOf(message))]
    .filter(Boolean)
    .join(', ');
}

/**
 * Returns what of the messages before it decides how a message looks.
 * @param {Message} message
 * @param {Message | undefined} before
 */
export function lead(message, before) {
  const isNewDay = !before || !isSameDay(timeOf(before), timeOf(message));
  const isSame =
    before &&
    !isNewDay &&
    before.kind === 'text' &&
    before.account === message.account &&
    before.direction === message.direction;
  return {isNewDay, isFirst: !isSame || timeOf(message) - timeOf(before) > TOGETHER};
}

/**
 * Creates the element of a message, with the line of its day if it is the first of one.
 * @param {Message} message
 * @param {{isNewDay: boolean, isFirst: boolean, isFirstUnread: boolean, isGroup: boolean}} place
 * @param {MessageActions} actions
 */
export function messageElement(message, {isNewDay, isFirst, isFirstUnread, isGroup}, actions) {
  const lines = [
    isNewDay && h('div.day', {role: 'separator'}, h('span', {}, day(timeOf(message)))),
    isFirstUnread && h('div.unread-line', {role: 'separator'}, h('span', {}, t('chat.unread'))),
  ];
  if (message.kind === 'room') {
    return h(
      'li.entry',
      {tabindex: -1},
      lines,
      h('p.event', {dir: 'auto', title: full(timeOf(message))}, eventText(message)),
    );
  }
  const isOwn = message.direction === 'out';
  const sender = senderOf(message);
  const bubble = h('div.bubble', {}, [
    isGroup &&
      !isOwn &&
      isFirst &&
      h(
        'button.who',
        {type: 'button', tabindex: -1, onclick: () => message.sender && actions.person(message.sender)},
        nameElement(sender),
      ),
    message.forwarded && h('span.forwarded', {}, icon('forward'), t('message.forwarded')),
    quote(message, actions),
    !message.deleted && attachments(message),
    text(message, actions),
    h('span.meta', {}, [
      message.pinned && icon('pin'),
      message.starred && icon('star'),
      (message.timer || message.expires) && icon('clock'),
      message.edited && !message.deleted && h('span', {}, t('message.edited')),
      h(
        'time',
        {datetime: new Date(timeOf(message)).toISOString(), title: full(timeOf(message))},
        clock(timeOf(message)),
      ),
      state(message, actions),
    ]),
    (message.files ?? []).length > 0 && h('progress.transfer', {'hidden': true, 'max': 1, 'aria-label': t('transfer')}),
    reactions(message, actions),
    message.state === 'failed' &&
      h(
        'p.trouble',
        {},
        message.reason ?? t('state.failed'),
        h('button.link', {type: 'button', onclick: () => actions.retry(message)}, t('message.retry')),
      ),
  ]);
  const more = h(
    'button.icon-button.message-more',
    {'type': 'button', 'tabindex': -1, 'aria-label': t('message.actions')},
    icon('down'),
  );
  more.onclick = () => actions.menu(message, more);
  const element = h(
    `li.entry.message${isOwn ? '.own' : ''}${isFirst ? '.first' : ''}${message.mentioned ? '.mentioned' : ''}`,
    {'tabindex': -1, 'aria-label': label(message)},
    lines,
    h(
      'div.line',
      {},
      isGroup && !isOwn && h('span.beside', {}, isFirst && avatar(message.sender ?? '?', sender.name, 'small')),
      bubble,
      more,
    ),
  );
  element.addEventListener('contextmenu', (event) => {
    if (/** @type {Element} */ (event.target).closest('a') || getSelection()?.toString()) return;
    event.preventDefault();
    actions.menu(message, event.clientX ? {x: event.clientX, y: event.clientY} : bubble);
  });
  element.addEventListener('dblclick', (event) => {
    if (!(/** @type {Element} */ (event.target).closest('button, a, .text'))) actions.reply(message);
  });
  return element;
}
