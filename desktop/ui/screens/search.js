// @ts-check
/** Finds people, groups and messages, everywhere or in one chat. */

import {avatar} from '../widgets/avatar.js';
import {chats, findChat, keyOf, timeOf} from '../state/chats.js';
import {call} from '../api/connection.js';
import {dialog} from '../widgets/dialog.js';
import {fill, h, later} from '../lib/dom.js';
import {nameElement, plainName, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';
import {short} from '../i18n/format.js';

/** Number of chats and messages that are shown. */
const CHATS = 8;
const MESSAGES = 50;
/** Letters of a text before the found word. */
const BEFORE = 40;
const DAY = 24 * 60 * 60 * 1000;
const ADDRESS = /^[^\s@]+@[^\s@]+$/;

/**
 * Returns the part of a text around the found words, with the words marked.
 * @param {string} text
 * @param {string[]} words
 */
function excerpt(text, words) {
  const flat = text.replace(/\s+/g, ' ');
  const lower = flat.toLocaleLowerCase();
  const first = Math.max(
    0,
    Math.min(...words.map((word) => lower.indexOf(word)).filter((at) => at >= 0), flat.length) - BEFORE,
  );
  const part = (first > 0 ? '…' : '') + flat.slice(first, first + 200);
  const escaped = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  if (escaped.length === 0) return [part];
  return part
    .split(new RegExp(`(${escaped.join('|')})`, 'giu'))
    .map((piece, at) => (at % 2 === 1 ? h('mark', {}, piece) : piece));
}

/**
 * Opens the search.
 * @param {{open: (key: string, local?: number) => void, write: (alias: string) => void}} app
 * @param {import('../state/chats.js').Chat} [inChat] Searches only in this chat.
 */
export function openSearch({open, write}, inChat) {
  const input = /** @type {HTMLInputElement} */ (
    h('input', {
      'type': 'text',
      'role': 'searchbox',
      'autocomplete': 'off',
      'autofocus': true,
      'placeholder': inChat ? t('search.in', {name: inChat.title}) : t('search.all'),
      'aria-label': t('search'),
      'aria-controls': 'results',
    })
  );
  const date = /** @type {HTMLInputElement} */ (
    h('input', {'type': 'date', 'aria-label': t('search.date'), 'title': t('search.date')})
  );
  const results = h('div.results', {id: 'results', role: 'listbox'});
  let number = 0;

  /** @param {() => void} run */
  const choose = (run) => () => {
    box.close();
    run();
  };

  const show = async () => {
    const current = ++number;
    const text = input.value.trim();
    const word = text.toLocaleLowerCase();
    const found =
      inChat || !text
        ? []
        : chats.filter((chat) => `${chat.title} ${chat.key}`.toLocaleLowerCase().includes(word)).slice(0, CHATS);
    const people = found.map((chat) =>
      h(
        'button.result',
        {type: 'button', role: 'option', onclick: choose(() => open(chat.key))},
        avatar(chat.key, chat.shown.name, 'small'),
        h('bdi', {}, chat.shown.name),
        chat.alias !== chat.shown.name && h('small', {}, chat.alias),
      ),
    );
    if (!inChat && ADDRESS.test(text) && !findChat(text)) {
      people.push(
        h(
          'button.result',
          {type: 'button', role: 'option', onclick: choose(() => write(text))},
          avatar(text, text, 'small'),
          t('search.write', {name: text}),
        ),
      );
    }
    const day =
      date.valueAsDate &&
      new Date(
        date.valueAsDate.getUTCFullYear(),
        date.valueAsDate.getUTCMonth(),
        date.valueAsDate.getUTCDate(),
      ).getTime();
    let messages = [];
    if (text.length > 1) {
      const params = {
        text,
        limit: MESSAGES,
        ...(inChat && {with: inChat.key}),
        ...(day && {since: day, until: day + DAY}),
      };
      messages = (await call('search', params).catch(() => ({messages: []}))).messages;
    } else if (inChat && day) {
      messages = (
        await call('history', {with: inChat.key, since: day, limit: MESSAGES, offline: true, mark_read: false})
      ).messages;
    }
    if (current !== number) return;
    const words = text.replaceAll('"', '').toLocaleLowerCase().split(/\s+/).filter(Boolean);
    fill(
      results,
      people.length > 0 && h('h3', {}, t('search.chats')),
      people,
      messages.length > 0 && h('h3', {}, t('messages')),
      messages.map((/** @type {import('../api/types.js').Message} */ message) => {
        const chat = findChat(keyOf(message));
        return h(
          'button.result.message-result',
          {type: 'button', role: 'option', onclick: choose(() => open(keyOf(message), message.local))},
          [
            h(
              'span.result-head',
              {},
              nameElement(
                inChat
                  ? senderOf(message)
                  : (chat?.shown ?? plainName(message.peer ?? message.room_name ?? keyOf(message))),
              ),
              h('time', {}, short(timeOf(message))),
            ),
            h('span.result-text', {dir: 'auto'}, excerpt(message.text ?? message.files?.[0]?.name ?? '', words)),
          ],
        );
      }),
      text !== '' && people.length + messages.length === 0 && h('p.quiet', {}, t('search.nothing')),
    );
  };
  const soon = later(() => void show(), 120);
  input.oninput = soon;
  date.onchange = () => void show();
  const box = dialog(t('search'), h('div.search-fields', {}, input, date), results);
  box.classList.add('search');
  box.addEventListener('keydown', (event) => {
    const all = [...results.querySelectorAll('button')];
    const at = all.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
    if (event.key === 'ArrowDown') all[at + 1]?.focus();
    else if (event.key === 'ArrowUp') (all[at - 1] ?? input).focus();
    // The results may be those of an earlier text.
    else if (event.key === 'Enter' && document.activeElement === input)
      void show().then(() => results.querySelector('button')?.click());
    else return;
    event.preventDefault();
  });
  void show();
}
