// @ts-check
/**
 * The messages of a chat: pages from the vault, of which the document holds a few at a time.
 *
 * Whatever changes, what a person looks at stays where it is. Only `settle` sets the position of the list.
 */

import {timeOf} from '../state/chats.js';
import {call, on} from '../api/connection.js';
import {h, keep, later} from '../lib/dom.js';
import {icon} from '../widgets/icons.js';
import {lead, messageElement} from './message.js';
import {t} from '../i18n/texts.js';

/** Time without progress after which the bar of a transfer is hidden, milliseconds. */
const TRANSFER_PAUSE = 5000;
/** Messages that are loaded at once. */
const PAGE = 60;
/** Maximum number of messages in the document. */
const MOST = 240;
/** Distance from the end at which the list still counts as being there, pixels. */
const AT_END = 60;
/** Distance from an end at which more is loaded, in heights of the list. */
const AHEAD = 2;
/** Largest number of messages that is read to find the first unread one. */
const MAX_UNREAD = 900;

/** @typedef {import('../api/types.js').Message} Message */

/**
 * Creates the list.
 * @param {import('../state/chats.js').Chat} chat
 * @param {import('./message.js').MessageActions} actions
 * @param {(locals: number[]) => void} seen Called with unread messages that were on the screen.
 */
export function messageList(chat, actions, seen) {
  const entries = h('ol.entries', {'aria-label': t('messages')});
  const box = h('div.messages', {'tabindex': 0, 'role': 'group', 'aria-label': t('messages')}, entries);
  const down = h(
    'button.down',
    {'type': 'button', 'hidden': true, 'aria-label': t('chat.latest'), 'onclick': () => latest()},
    icon('down'),
    h('span.badge', {hidden: true}),
  );
  const element = h('div.message-list', {}, box, down);

  /** @type {Message[]} */
  let list = [];
  let hasEarlier = false;
  let hasLater = false;
  let isLoading = false;
  let isAtEnd = true;
  /** @type {number | null} */
  let firstUnread = null;
  /** The message that stays in its place, and where it is. @type {{element: HTMLElement, top: number} | null} */
  let anchor = null;
  let isOpen = true;
  /** Counts what replaces the list. Answers to questions from before do not count. */
  let generation = 0;

  /** Remembers what is on the screen. */
  function look() {
    isAtEnd = !hasLater && box.scrollHeight - box.scrollTop - box.clientHeight < AT_END;
    const top = box.getBoundingClientRect().top;
    // The entries are in order, so the first visible one is found by halving.
    let [low, high] = [0, entries.children.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (entries.children[middle].getBoundingClientRect().bottom <= top) low = middle + 1;
      else high = middle;
    }
    const first = /** @type {HTMLElement | undefined} */ (entries.children[low]);
    anchor = first ? {element: first, top: first.getBoundingClientRect().top - top} : null;
  }

  /**
   * Changes the list while what is on the screen stays in its place, or the end stays the end.
   * @param {() => void} [change]
   */
  function settle(change) {
    const known = anchor?.element.dataset.key;
    change?.();
    if (isAtEnd && !hasLater) {
      box.scrollTop = box.scrollHeight;
    } else if (anchor) {
      const kept = anchor.element.isConnected ? anchor.element : entries.querySelector(`[data-key="${known}"]`);
      if (kept) box.scrollTop += kept.getBoundingClientRect().top - box.getBoundingClientRect().top - anchor.top;
    }
    look();
    down.hidden = isAtEnd;
  }

  function draw() {
    const isGroup = chat.kind !== 'direct';
    const place = (/** @type {Message} */ message, /** @type {number} */ index) => ({
      ...lead(message, list[index - 1]),
      isFirstUnread: message.local === firstUnread,
      isGroup,
    });
    keep(
      entries,
      list,
      (message) => String(message.local),
      (message, index) => JSON.stringify([place(message, index), {...message, unread: false}]),
      (message, index) => messageElement(message, place(message, index), actions),
    );
    element.classList.toggle('empty', list.length === 0 && !isLoading);
    element.dataset.empty = t('chat.empty');
  }

  /** @param {Message[]} more */
  function merge(more) {
    const known = new Map(list.map((message) => [message.local, message]));
    for (const message of more) known.set(message.local, message);
    list = [...known.values()].sort(
      (one, other) =>
        Number(!one.imported) - Number(!other.imported) ||
        timeOf(one) - timeOf(other) ||
        (one.tie_break ?? 0) - (other.tie_break ?? 0) ||
        one.local - other.local,
    );
  }

  /** @param {Record<string, any>} params @returns {Promise<Message[]>} */
  const history = async (params) => {
    try {
      return (await call('history', {with: chat.key, offline: true, mark_read: false, ...params})).messages;
    } catch (error) {
      // A chat that was begun here is not in the vault before its first message.
      if (chat.rooms.length === 0) return [];
      throw error;
    }
  };

  /** @param {boolean} earlier */
  async function loadMore(earlier) {
    if (isLoading || !(earlier ? hasEarlier : hasLater)) return;
    isLoading = true;
    const asked = generation;
    try {
      const locals = list.map(({local}) => local);
      const more = await history(
        earlier ? {before: list[0].local, limit: PAGE} : {after: Math.max(...locals), limit: PAGE},
      );
      if (!isOpen || asked !== generation) return;
      settle(() => {
        merge(more);
        if (earlier) hasEarlier = more.length >= PAGE;
        else hasLater = more.length >= PAGE;
        if (list.length > MOST) {
          if (earlier) list = list.slice(0, MOST);
          else list = list.slice(-MOST);
          if (earlier) hasLater = true;
          else hasEarlier = true;
        }
        draw();
      });
    } finally {
      isLoading = false;
    }
    moreIfNeeded();
  }

  function moreIfNeeded() {
    const ahead = box.clientHeight * AHEAD;
    if (hasEarlier && box.scrollTop < ahead) void loadMore(true);
    else if (hasLater && box.scrollHeight - box.scrollTop - box.clientHeight < ahead) void loadMore(false);
  }

  /** Reads the shown messages again. */
  async function refresh() {
    if (!isOpen || isLoading) {
      if (isOpen) reload();
      return;
    }
    const locals = list.map(({local}) => local);
    const range = hasLater
      ? {after: Math.min(...locals) - 1, before: Math.max(...locals) + 1, limit: MOST}
      : {limit: Math.min(MOST, Math.max(PAGE, list.length))};
    const asked = generation;
    const fresh = await history(range);
    if (!isOpen || asked !== generation) return;
    if (!hasLater && fresh.length >= range.limit) hasEarlier = true;
    settle(() => {
      // Messages that were sent meanwhile are not in the answer, unless they were deleted.
      const newest = Math.max(0, ...fresh.map(({local}) => local));
      list = hasLater ? fresh : [...fresh, ...list.filter(({local}) => local > newest && !locals.includes(local))];
      merge([]);
      draw();
    });
    look();
    watch();
  }

  const reload = later(() => void refresh(), 60);

  /** Shows the newest messages, or the first unread one. */
  async function open() {
    const limit = Math.min(MAX_UNREAD, Math.max(PAGE, chat.unread + PAGE / 2));
    let found = await history({limit});
    if (!isOpen) return;
    hasEarlier = found.length >= limit;
    const unread = found.findIndex((message) => message.unread && message.direction === 'in');
    if (unread >= 0) {
      firstUnread = found[unread].local;
      const from = Math.max(0, unread - PAGE / 2);
      hasEarlier ||= from > 0;
      hasLater = found.length > from + MOST;
      found = found.slice(from, from + MOST);
    }
    list = found;
    merge([]);
    draw();
    const line = entries.querySelector('.unread-line');
    isAtEnd = !line;
    anchor = null;
    settle();
    if (line) {
      box.scrollTop += line.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 4;
      look();
      down.hidden = isAtEnd;
    }
    watch();
    moreIfNeeded();
  }

  async function latest() {
    if (hasLater) {
      generation += 1;
      list = await history({limit: PAGE});
      [hasEarlier, hasLater] = [list.length >= PAGE, false];
      draw();
    }
    isAtEnd = true;
    settle();
    watch();
  }

  /**
   * Shows a message and marks it for a moment.
   * @param {number} local
   */
  async function jump(local) {
    const find = () => /** @type {HTMLElement | null} */ (entries.querySelector(`[data-key="${local}"]`));
    if (!find()) {
      const [before, after] = await Promise.all([
        history({before: local, limit: PAGE / 2}),
        history({after: local - 1, limit: PAGE}),
      ]);
      if (!after.some((message) => message.local === local)) return;
      generation += 1;
      list = [];
      merge([...before, ...after]);
      [hasEarlier, hasLater] = [before.length >= PAGE / 2, after.length >= PAGE];
      draw();
    }
    const found = find();
    if (!found) return;
    isAtEnd = false;
    box.scrollTop += found.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 3;
    look();
    down.hidden = isAtEnd;
    found.classList.add('found');
    found.focus({preventScroll: true});
    setTimeout(() => found.classList.remove('found'), 2000);
    moreIfNeeded();
  }

  /** Reports unread messages that are on the screen, if somebody looks. */
  function watch() {
    if (!document.hasFocus() || list.length === 0) return;
    const {bottom} = box.getBoundingClientRect();
    const read = list.filter((message) => {
      if (!message.unread || message.direction === 'out') return false;
      const shown = entries.querySelector(`[data-key="${message.local}"]`);
      return shown !== null && shown.getBoundingClientRect().top < bottom;
    });
    if (read.length === 0) return;
    for (const message of read) message.unread = false;
    seen(read.map(({local}) => local));
  }

  /** Focuses the message before or after the focused one. @param {number} step */
  function move(step) {
    const all = /** @type {HTMLElement[]} */ ([...entries.children]);
    const now = all.indexOf(/** @type {HTMLElement} */ (document.activeElement?.closest('.entry')));
    const next = all[now < 0 ? all.length - 1 : Math.max(0, Math.min(all.length - 1, now + step))];
    next?.focus({preventScroll: true});
    next?.scrollIntoView({block: 'nearest'});
  }

  box.addEventListener(
    'scroll',
    () => {
      look();
      down.hidden = isAtEnd;
      watch();
      moreIfNeeded();
    },
    {passive: true},
  );
  box.addEventListener('keydown', (event) => {
    const focused = list.find(
      ({local}) =>
        String(local) === /** @type {HTMLElement | null} */ (document.activeElement?.closest('.entry'))?.dataset.key,
    );
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      event.preventDefault();
      move(event.key === 'ArrowUp' ? -1 : 1);
    } else if (focused && event.target === document.activeElement?.closest('.entry') && focused.kind === 'text') {
      if (event.key === 'Enter' || event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
        event.preventDefault();
        actions.menu(focused, /** @type {Element} */ (event.target).querySelector('.bubble') ?? box);
      } else if (event.key === 'r' && !event.ctrlKey && !event.metaKey) {
        event.preventDefault();
        actions.reply(focused);
      }
    }
  });
  // What plays was not redrawn meanwhile.
  box.addEventListener('pause', reload, true);
  const resized = new ResizeObserver(() => settle());
  resized.observe(box);
  resized.observe(entries);

  const isHere = (/** @type {any} */ event) =>
    event.room === undefined || event.room === null || chat.rooms.includes(event.room) || event.room === chat.key;
  const ends = [
    on('message', (message) => {
      if ((message.peer ?? message.room) !== chat.key) return;
      if (!chat.rooms.includes(message.room)) chat.rooms.push(message.room);
      if (!hasLater) {
        settle(() => {
          merge([message]);
          if (list.length > MOST && isAtEnd) {
            list = list.slice(-MOST);
            hasEarlier = true;
          }
          draw();
        });
      }
      watch();
    }),
    ...['delivery', 'receipt', 'room-changed', 'change'].map((type) => on(type, (event) => isHere(event) && reload())),
    ...['marked', 'disappeared', 'caught-up'].map((type) => on(type, () => reload())),
    on('window-focused', watch),
    on('transfer', ({local, done, total}) => {
      const bar = /** @type {HTMLProgressElement | null} */ (entries.querySelector(`[data-key="${local}"] .transfer`));
      if (!bar) return;
      settle(() => {
        bar.hidden = done >= total;
      });
      bar.value = done / total;
      // A player may read only a part of a file.
      const {value} = bar;
      setTimeout(() => {
        if (bar.isConnected && !bar.hidden && bar.value === value) settle(() => void (bar.hidden = true));
      }, TRANSFER_PAUSE);
    }),
  ];

  return {
    element,
    open,
    jump,
    latest,
    reload,
    move,
    /** @returns {Message | undefined} */
    lastOwn: () =>
      list.findLast(
        (message) =>
          message.direction === 'out' && message.kind === 'text' && !message.deleted && Boolean(message.text),
      ),
    close() {
      isOpen = false;
      resized.disconnect();
      reload.stop();
      ends.forEach((end) => end());
    },
  };
}
