/** The list of chats. Only the visible rows are in the document, so it stays fast with ten thousand chats. */

/** @import {Request} from '#api' */
/** @import {Row} from '../state/chat-rows.js' */
/** @import {Chat} from '../state/chats.js' */

import {formatShort} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {childrenOf, classes, h} from '../lib/dom.js';
import {reconcile} from '../lib/reconcile.js';
import {chats} from '../state/account.js';
import {ChatRows} from '../state/chat-rows.js';
import {lastMessageText, typingText} from '../state/chat-texts.js';
import {isMuted, isUnread} from '../state/chats.js';
import {avatar} from '../widgets/avatar.js';
import {icon} from '../widgets/icons.js';
import {nameElement} from '../widgets/name.js';

/** Maximum number that a badge shows. */
const MAX_BADGE = 999;
/**
 * By how many rows a key moves the cursor.
 * @type {Record<string, number | undefined>}
 */
const STEPS = {ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -Infinity, End: Infinity};

/** @typedef {{openChat: (key: string) => void, openRequest: (request: Request) => void}} Host */

export class ChatList {
  #container = h('div.rows');
  element = h('div.chat-list', {
    'role': 'listbox',
    'tabindex': 0,
    'aria-label': t('chats'),
    'data-empty': t('chats.none'),
  });
  #state = new ChatRows(chats);
  /** Pixels. It depends on the size of the text, and is 0 until it is measured. */
  #rowHeight = 0;
  #host;

  /** @param {Host} host */
  constructor(host) {
    this.#host = host;
    this.element.append(this.#container);
    this.element.addEventListener('scroll', () => this.#render(), {passive: true});
    this.element.addEventListener('keydown', (event) => this.#onKey(event));
    new ResizeObserver(() => this.#remeasure()).observe(this.element);
    this.#state.update();
    chats.changed.subscribe(() => {
      this.#state.update();
      this.#render();
    });
  }

  /** @param {string} key Of a chat or a request. An empty one selects nothing. */
  select(key) {
    this.#state.select(key);
    this.#render();
  }

  /**
   * Opens the chat above or below the open one.
   * @param {number} step
   */
  openNeighbour(step) {
    this.#state.active = this.#state.selected;
    this.#moveCursor(step);
    this.#openActive();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const step = STEPS[event.key];
    if (event.key === 'Enter' || event.key === ' ') this.#openActive();
    else if (step && !event.altKey) this.#moveCursor(step);
    else return;
    event.preventDefault();
  }

  /** @param {number} step */
  #moveCursor(step) {
    this.#state.move(step);
    const top = this.#state.activeIndex * this.#rowHeight;
    const {scrollTop, clientHeight} = this.element;
    this.element.scrollTop = Math.min(top, Math.max(scrollTop, top + this.#rowHeight - clientHeight));
    this.#render();
  }

  #openActive() {
    const row = this.#state.rows[this.#state.activeIndex];
    if (row) this.#open(row);
  }

  /** @param {Row} row */
  #open(row) {
    if (row.kind === 'chat') return this.#host.openChat(row.key);
    if (row.kind === 'request') return this.#host.openRequest(row.request);
    this.#state.toggleArchive();
    this.element.scrollTop = 0;
    this.#render();
  }

  #remeasure() {
    this.#rowHeight = 0;
    this.#container.replaceChildren();
    this.#render();
  }

  #measureRow() {
    const probe = this.#container.appendChild(h('div.chat-row', {}, ' '));
    const {height} = probe.getBoundingClientRect();
    probe.remove();
    return height;
  }

  #render() {
    const height = (this.#rowHeight ||= this.#measureRow());
    // The list is hidden.
    if (!height) return;
    const {rows, activeIndex} = this.#state;
    this.#container.style.height = `${rows.length * height}px`;
    const {start, end} = this.#state.visibleRange(this.element, height);
    reconcile(this.#container, rows.slice(start, end), {
      key: (row) => row.key,
      signature: (row, index) => JSON.stringify([this.#rowProps(row, start + index), signature(row)]),
      render: (row, index) => h('div.chat-row', this.#rowProps(row, start + index), rowContent(row)),
    });
    childrenOf(this.#container).forEach((row, index) => {
      row.style.transform = `translateY(${(start + index) * height}px)`;
    });
    this.element.classList.toggle('empty', rows.length === 0);
    this.element.setAttribute('aria-activedescendant', activeIndex < 0 ? '' : `chat-${activeIndex}`);
  }

  /**
   * @param {Row} row
   * @param {number} index
   */
  #rowProps(row, index) {
    const {selected, active, rows} = this.#state;
    return {
      'id': `chat-${index}`,
      'class': classes({
        plain: row.key === 'archive',
        request: row.kind === 'request',
        unread: row.kind === 'chat' && isUnread(row.chat),
        selected: row.kind === 'chat' && row.key === selected,
        active: row.key === active,
      }),
      'role': 'option',
      'aria-selected': String(row.key === selected),
      'aria-setsize': rows.length,
      'aria-posinset': index + 1,
      'onclick': () => this.#open(row),
    };
  }
}

/**
 * Returns what the content of a row depends on.
 * @param {Row} row
 */
function signature(row) {
  if (row.kind !== 'chat') return row;
  const {last, ...chat} = row.chat;
  return [chat, last?.local, last?.text, last?.deleted, last?.state, chats.typingIn(row.chat), isMuted(row.chat)];
}

/** @param {Row} row */
function rowContent(row) {
  switch (row.kind) {
    case 'chat':
      return chatContent(row.chat);
    case 'request':
      return [
        avatar(row.request.alias, row.request.alias),
        h('span.chat-name', {}, h('bdi', {}, row.request.alias)),
        h('span.chat-preview', {}, t('request.short')),
      ];
    case 'open-archive':
      return [icon('archive'), t('chats.archived', {n: row.count})];
    case 'close-archive':
      return [icon('back'), t('chats.back')];
  }
}

/** @param {Chat} chat */
function chatContent(chat) {
  return [
    avatar(chat.key, chat.shown.name),
    h('span.chat-name', {}, nameElement(chat.shown)),
    chat.last && h('time.chat-time', {}, formatShort(chat.last.time)),
    h('span.chat-preview', {dir: 'auto'}, preview(chat)),
    h('span.chat-marks', {}, isMuted(chat) && icon('bell-off'), isUnread(chat) && badge(chat)),
  ];
}

/** @param {Chat} chat */
function preview(chat) {
  const typing = typingText(chat, chats.typingIn(chat));
  if (typing) return h('span.typing', {}, typing);
  if (chat.draft.trim()) return [h('span.draft', {}, t('chats.draft')), ' ', chat.draft];
  return lastMessageText(chat, chats);
}

/** @param {Chat} chat */
function badge(chat) {
  const props = {'class': classes({quiet: isMuted(chat)}), 'aria-label': t('chats.unread', {n: chat.unread})};
  return h('span.badge', props, chat.unread > MAX_BADGE ? `${MAX_BADGE}+` : chat.unread || '');
}
