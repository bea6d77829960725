// @ts-check
/** The list of chats. Only the rows on the screen are in the document, so that ten thousand chats are no burden. */

import {avatar} from '../widgets/avatar.js';
import {chats, findChat, isMuted, me, requests, typingIn, timeOf} from '../state/chats.js';
import {on} from '../api/connection.js';
import {h, keep} from '../lib/dom.js';
import {eventText} from '../state/event-text.js';
import {icon} from '../widgets/icons.js';
import {nameElement, nameText, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';
import {short} from '../i18n/format.js';

/** Rows that are kept above and below the visible ones. */
const SPARE = 4;

/** @typedef {import('../state/chats.js').Chat} Chat */
/** @typedef {{key: string, chat?: Chat, request?: import('../api/types.js').ContactRequest, archive?: number}} Row */

/**
 * Describes a message in one line.
 * @param {import('../api/types.js').Message} message
 */
export function summary(message) {
  if (message.kind === 'room') return eventText(message);
  if (message.deleted) return t('message.deleted');
  const file = message.files?.[0];
  const kind =
    file &&
    (file.voice
      ? t('file.voice')
      : file.media_type.startsWith('image/')
        ? t('file.picture')
        : file.media_type.startsWith('video/')
          ? t('file.video')
          : file.name);
  const text = [kind, message.text?.trim().split('\n')[0]].filter(Boolean).join(' · ');
  if (message.state === 'undecryptable') return t('message.unreadable');
  return text;
}

/** @param {Chat} chat */
function preview(chat) {
  const writing = typingIn(chat);
  if (writing.length > 0)
    return [
      h(
        'span.typing',
        {},
        chat.kind === 'direct' ? t('chat.typing') : t('chat.typing.who', {n: writing.length, name: writing.join(', ')}),
      ),
    ];
  if (chat.draft.trim()) return [h('span.draft', {}, t('chats.draft')), ' ', chat.draft];
  if (!chat.last) return [chat.alias ?? ''];
  const last = chat.last;
  const who =
    last.kind === 'room'
      ? ''
      : last.direction === 'out'
        ? t('chats.you')
        : chat.kind === 'direct'
          ? ''
          : `${nameText(senderOf(last))}: `;
  return [who, summary(last)];
}

/**
 * Creates the list.
 * @param {{open: (key: string) => void, openRequest: (request: import('../api/types.js').ContactRequest) => void}} actions
 */
export function chatList({open, openRequest}) {
  const rows = h('div.rows', {});
  const element = h('div.chat-list', {'role': 'listbox', 'tabindex': '0', 'aria-label': t('chats')}, rows);
  /** @type {Row[]} */
  let all = [];
  let selected = '';
  /** The row that the keys are on. */
  let active = '';
  let showsArchive = false;
  let height = 0;

  function collect() {
    const archived = chats.filter((chat) => chat.archived);
    const shown = showsArchive ? archived : chats.filter((chat) => !chat.archived);
    all = showsArchive
      ? [{key: 'archive', archive: -1}]
      : requests.map((request) => ({key: `request ${request.room}`, request}));
    all.push(...shown.map((chat) => ({key: chat.key, chat})));
    if (!showsArchive && archived.length > 0) all.push({key: 'archive', archive: archived.length});
  }

  /** @param {Row} row @param {number} index */
  const signature = ({chat, request, archive, key}, index) =>
    JSON.stringify([
      selected === key,
      active === key,
      index,
      all.length,
      request,
      archive,
      chat && {...chat, last: chat.last && [chat.last.local, chat.last.text, chat.last.deleted, chat.last.state]},
      chat && typingIn(chat),
      chat && isMuted(chat),
    ]);

  /** @param {Row} row */
  function choose(row) {
    if (row.archive !== undefined) {
      showsArchive = !showsArchive;
      element.scrollTop = 0;
      draw();
    } else if (row.request) openRequest(row.request);
    else open(row.key);
  }

  /** @param {Row} row @param {number} index */
  function make(row, index) {
    const props = {
      'class': active === row.key ? 'active' : '',
      'role': 'option',
      'id': `chat-${index}`,
      'aria-selected': String(selected === row.key),
      'onclick': () => choose(row),
      'aria-setsize': all.length,
      'aria-posinset': index + 1,
    };
    if (row.archive !== undefined) {
      return h(
        'div.chat-row.plain',
        props,
        icon(row.archive < 0 ? 'back' : 'archive'),
        row.archive < 0 ? t('chats.back') : t('chats.archived', {n: row.archive}),
      );
    }
    if (row.request) {
      return h('div.chat-row.request', props, [
        avatar(row.request.alias, row.request.alias),
        h('span.chat-name', {}, h('bdi', {}, row.request.alias)),
        h('span.chat-preview', {}, t('request.short')),
      ]);
    }
    const chat = /** @type {Chat} */ (row.chat);
    const isUnread = chat.unread > 0 || chat.marked;
    return h(`div.chat-row${isUnread ? '.unread' : ''}${selected === row.key ? '.selected' : ''}`, props, [
      avatar(chat.key, chat.shown.name),
      h('span.chat-name', {}, nameElement(chat.shown)),
      chat.last && h('time.chat-time', {}, short(timeOf(chat.last))),
      h('span.chat-preview', {dir: 'auto'}, preview(chat)),
      h('span.chat-marks', {}, [
        isMuted(chat) && icon('bell-off'),
        isUnread &&
          h(
            `span.badge${isMuted(chat) ? '.quiet' : ''}`,
            {'aria-label': t('chats.unread', {n: chat.unread})},
            chat.unread > 999 ? '999+' : chat.unread || '',
          ),
      ]),
    ]);
  }

  function draw() {
    collect();
    if (!height) {
      const probe = h('div.chat-row', {}, ' ');
      rows.append(probe);
      height = probe.getBoundingClientRect().height;
      probe.remove();
      if (!height) return;
    }
    rows.style.height = `${all.length * height}px`;
    const first = Math.max(0, Math.floor(element.scrollTop / height) - SPARE);
    const last = Math.min(all.length, Math.ceil((element.scrollTop + element.clientHeight) / height) + SPARE);
    keep(
      rows,
      all.slice(first, last),
      (row) => row.key,
      (row, index) => signature(row, first + index),
      (row, index) => make(row, first + index),
    );
    [...rows.children].forEach((row, index) => {
      /** @type {HTMLElement} */ (row).style.transform = `translateY(${(first + index) * height}px)`;
    });
    element.classList.toggle('empty', all.length === 0);
    element.dataset.empty = me ? t('chats.none') : '';
    const at = all.findIndex((row) => row.key === active);
    element.setAttribute('aria-activedescendant', at < 0 ? '' : `chat-${at}`);
  }

  /** Moves to the row before or after the active one. @param {number} step */
  function move(step) {
    const now = all.findIndex((row) => row.key === (active || selected));
    const row = all[Math.max(0, Math.min(all.length - 1, now + step))];
    if (!row) return;
    active = row.key;
    const top = all.indexOf(row) * height;
    if (top < element.scrollTop) element.scrollTop = top;
    else if (top + height > element.scrollTop + element.clientHeight)
      element.scrollTop = top + height - element.clientHeight;
    draw();
  }

  function chooseActive() {
    const row = all.find((row) => row.key === active);
    if (row) choose(row);
  }

  element.addEventListener('scroll', draw, {passive: true});
  element.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      chooseActive();
      return;
    }
    const step = {ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -all.length, End: all.length}[event.key];
    if (!step || event.altKey) return;
    event.preventDefault();
    move(step);
  });
  new ResizeObserver(() => {
    height = 0;
    rows.replaceChildren();
    draw();
  }).observe(element);
  on('chats-changed', draw);

  return {
    element,
    /** Opens the chat before or after the open one. @param {number} step */
    step(step) {
      active = selected;
      move(step);
      chooseActive();
    },
    /** @param {string} key */
    select(key) {
      selected = key;
      active = key;
      if (findChat(key)?.archived) showsArchive = true;
      draw();
    },
  };
}
