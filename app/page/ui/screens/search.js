/** The search for chats and messages, everywhere or in one chat. */

/** @import {MessageView} from '#api' */
/** @import {Child} from '../lib/dom.js' */
/** @import {Chat} from '../state/chats.js' */

import {call} from '../api/connection.js';
import {readHistory} from '../api/history.js';
import {DAY, formatShort} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {fill, focused, h} from '../lib/dom.js';
import {debounce} from '../lib/timing.js';
import {isTouch} from '../lib/touch.js';
import {chats, isOnline, me} from '../state/account.js';
import {eventText} from '../state/event-text.js';
import {excerpt, isSearchable} from '../state/excerpt.js';
import {nameText, plainName, senderOf} from '../state/names.js';
import {findPeople, personProblem} from '../state/people.js';
import {avatar} from '../widgets/avatar.js';
import {SEARCH_KEYBOARD, plainButton} from '../widgets/controls.js';
import {openDialog} from '../widgets/dialog.js';
import {icon} from '../widgets/icons.js';
import {nameElement} from '../widgets/name.js';

const MAX_CHATS = 8;
const MAX_MESSAGES = 50;
/** Time after the last key until the search begins, milliseconds. */
const DELAY = 120;

/** @typedef {{key: string, local?: number, isNew?: boolean, link?: string, content: Child}} Result */

/**
 * @param {{openChat: (key: string, local?: number) => void}} host
 * @param {Chat} [scope] Limits the search to this chat.
 */
export function openSearch(host, scope) {
  const searchSoon = debounce(search, DELAY);
  const input = h('input', {
    'type': 'text',
    'role': 'searchbox',
    ...SEARCH_KEYBOARD,
    'autocomplete': 'off',
    'autofocus': true,
    'placeholder': scope ? t('search.in', {name: scope.title}) : t('search.all'),
    'aria-label': t('search'),
    'aria-controls': 'results',
    'oninput': searchSoon,
  });
  const date = h('input', {
    'type': 'date',
    'aria-label': t('search.date'),
    'title': t('search.date'),
    'onchange': search,
  });
  const list = h('div.results', {
    'id': 'results',
    'role': 'listbox',
    'aria-label': t('search.results'),
    'hidden': true,
  });
  const status = h('p.search-status', {role: 'status'});
  let latestSearch = 0;

  async function search() {
    searchSoon.cancel();
    const current = ++latestSearch;
    const query = input.value.trim();
    // A date with a time, but without an offset, is parsed as local time.
    const day = date.value ? new Date(`${date.value}T00:00`).getTime() : undefined;
    const people = scope ? [] : findChats(query);
    const messages = (await findMessages(query, day, scope)).map((message) => messageResult(message, query, scope));
    if (current !== latestSearch) return;
    fill(list, group(t('search.chats'), people.map(option)), group(t('messages'), messages.map(option)));
    list.hidden = list.childElementCount === 0;
    status.textContent = list.hidden && query ? t('search.nothing') : '';
  }

  /** @param {Result} result */
  function option({key, local, isNew, link, content}) {
    const open = async () => {
      status.textContent =
        link || (isNew && isOnline())
          ? await personProblem(call, {alias: key, isNew, link}, {isOnline: isOnline()})
          : '';
      if (status.textContent || !dialog.open) return;
      dialog.close();
      host.openChat(key, local);
    };
    return plainButton(local ? 'result message-result' : 'result', open, {role: 'option'}, content);
  }

  const dateField = h('label.search-date', {}, h('span', {}, t('search.date')), date);
  const dialog = openDialog(t('search'), h('div.search-fields', {}, input, dateField), list, status);
  dialog.classList.add('search');
  dialog.addEventListener('keydown', (event) => {
    const options = [...list.querySelectorAll('button')];
    const index = options.findIndex((option) => option === focused());
    if (event.key === 'ArrowDown') options[index + 1]?.focus();
    else if (event.key === 'ArrowUp') (options[index - 1] ?? input).focus();
    else if (event.key === 'Enter' && focused() === input) void submit(input, list, search());
    else return;
    event.preventDefault();
  });
}

/**
 * Opens the first result. The search key of a screen keyboard only puts that away, and so uncovers the results.
 * @param {HTMLElement} input
 * @param {HTMLElement} list
 * @param {Promise<void>} searched Until then the results may belong to an earlier query.
 */
async function submit(input, list, searched) {
  if (isTouch()) input.blur();
  await searched;
  const first = list.querySelector('button');
  if (!isTouch()) first?.click();
  else if (focused() !== input) first?.focus();
}

/**
 * @param {string} title
 * @param {HTMLElement[]} options
 */
function group(title, options) {
  const heading = h('div.results-title', {'aria-hidden': 'true'}, title);
  return options.length > 0 && h('div', {'role': 'group', 'aria-label': title}, heading, options);
}

/**
 * Returns the matching chats and contacts, and an offer to begin one if the query is a new address.
 * @param {string} query
 * @returns {Result[]}
 */
function findChats(query) {
  if (!query) return [];
  const self = {alias: me.alias, shown: plainName(t('self'))};
  const listed = chats.search(query).map(({key, alias, shown}) => ({key, alias, shown, isNew: false, link: undefined}));
  const others = findPeople([...chats.people, self], query).filter(({alias, link}) => link || !chats.find(alias));
  const found = [...listed, ...others.map((person) => ({...person, key: person.alias}))];
  return found
    .slice(0, MAX_CHATS)
    .map(({key, alias, shown: {name}, isNew, link}) => ({
      key,
      isNew,
      link,
      content: [
        avatar(key, name, 'small'),
        isNew ? t('search.write', {name}) : h('bdi', {}, name),
        alias !== name && h('small', {}, alias),
      ],
    }));
}

/**
 * @param {string} text
 * @param {number | undefined} since The beginning of the day to search in.
 * @param {Chat | undefined} scope
 */
async function findMessages(text, since, scope) {
  const limit = MAX_MESSAGES;
  if (isSearchable(text)) {
    const request = call('search', {text, limit, with: scope?.key, since, until: since && since + DAY});
    return (await request.catch(() => undefined))?.messages ?? [];
  }
  return scope && since ? readHistory({with: scope.key, since, limit}) : [];
}

/**
 * @param {MessageView} message
 * @param {string} query
 * @param {Chat | undefined} scope
 * @returns {Result}
 */
function messageResult(message, query, scope) {
  const key = message.chat ?? '';
  const chatName = chats.find(key)?.shown ?? plainName(message.peer ?? message.room_name ?? t('chats.unnamed'));
  const text = message.content === 'event' ? eventText(message, chats) : (message.plain ?? message.text ?? '');
  const file = fileToName(message, query);
  const time = h('time', {}, formatShort(message.time));
  const author = message.direction === 'out' ? plainName(t('you')) : senderOf(message);
  const isByPeer = message.peer && message.direction === 'in';
  const content = [
    h('span.result-head', {}, nameElement(scope ? author : chatName), time),
    !scope && !isByPeer && message.content !== 'event' && h('small.quiet', {}, nameText(author)),
    file && h('span.result-file', {}, icon('file'), markedText(file.name, query)),
    text && markedText(text, query),
  ];
  return {key, local: message.local, content};
}

/**
 * Returns the file whose name matches a query, or else the first one.
 * @param {MessageView} message
 * @param {string} query
 */
function fileToName({files = []}, query) {
  return files.find(({name}) => excerpt(name, query).some(({isMatch}) => isMatch)) ?? files.at(0);
}

/**
 * @param {string} text
 * @param {string} query
 */
function markedText(text, query) {
  const parts = excerpt(text, query).map((part) => (part.isMatch ? h('mark', {}, part.text) : part.text));
  return h('span.result-text', {dir: 'auto'}, parts);
}
