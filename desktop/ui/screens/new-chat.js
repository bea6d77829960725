// @ts-check
/** Begins a chat, a group or a broadcast list, and follows invite links. */

import {avatar} from '../widgets/avatar.js';
import {chats} from '../state/chats.js';
import {call} from '../api/connection.js';
import {askText, attempt, dialog, note} from '../widgets/dialog.js';
import {fill, h} from '../lib/dom.js';
import {icon} from '../widgets/icons.js';
import {nameElement, nameText, plainName} from '../widgets/name.js';
import {t} from '../i18n/texts.js';

const ADDRESS = /^[^\s@]+@[^\s@]+$/;

/**
 * Lets a person choose people, from the contacts or by address.
 * @param {string[]} [without]
 */
export function peoplePicker(without = []) {
  /** @type {Map<string, import('../api/types.js').ShownName>} */
  const chosen = new Map();
  const input = /** @type {HTMLInputElement} */ (
    h('input', {'type': 'search', 'placeholder': t('people.find'), 'aria-label': t('people.find')})
  );
  const tags = h('div.tags', {});
  const list = h('div.choices', {});
  const known = chats.flatMap(({alias, shown}) => (alias && !without.includes(alias) ? [{alias, shown}] : []));

  const show = () => {
    const word = input.value.trim().toLocaleLowerCase();
    const found = known
      .filter(({alias, shown}) => `${alias} ${shown.name}`.toLocaleLowerCase().includes(word) && !chosen.has(alias))
      .slice(0, 40);
    const typed = input.value.trim();
    if (ADDRESS.test(typed) && !found.some(({alias}) => alias === typed))
      found.unshift({alias: typed, shown: plainName(typed)});
    fill(
      tags,
      [...chosen].map(([alias, shown]) =>
        h(
          'button.tag',
          {
            'type': 'button',
            'aria-label': t('remove.named', {name: nameText(shown)}),
            'onclick': () => {
              chosen.delete(alias);
              show();
            },
          },
          nameElement(shown),
          icon('close'),
        ),
      ),
    );
    fill(
      list,
      found.map(({alias, shown}) =>
        h(
          'button.choice',
          {
            type: 'button',
            onclick: () => {
              chosen.set(alias, shown);
              input.value = '';
              show();
              input.focus();
            },
          },
          avatar(alias, shown.name, 'small'),
          h('bdi', {}, shown.name),
          shown.name !== alias && h('small', {}, alias),
        ),
      ),
    );
  };
  input.oninput = show;
  input.onkeydown = (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    list.querySelector('button')?.click();
  };
  show();
  return {element: h('div.people-picker', {}, tags, input, list), people: () => [...chosen.keys()]};
}

/** @param {(key: string) => void} open @param {boolean} announcement */
function newGroup(open, announcement) {
  const name = /** @type {HTMLInputElement} */ (h('input', {required: true, autofocus: true, dir: 'auto'}));
  const picker = peoplePicker();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void attempt(async () => {
      const {room} = await call('room_create', {
        name: name.value.trim(),
        members: picker.people(),
        announcement,
        timeout_ms: 4000,
      });
      box.close();
      open(room);
    });
  };
  const box = dialog(
    announcement ? t('group.new.announcement') : t('group.new'),
    h(
      'form',
      {onsubmit: submit},
      h('label.field', {}, h('span', {}, t('group.name')), name),
      picker.element,
      h('div.actions', {}, h('button.button.main', {}, t('create'))),
    ),
  );
}

/** Writes to several people, to each alone. */
async function broadcast() {
  const {lists} = await call('list_show', {});
  const choices = h(
    'div.choices',
    {},
    lists.map((/** @type {any} */ {list, people}) =>
      h(
        'button.choice',
        {
          type: 'button',
          onclick: async () => {
            const text = await askText({title: list, label: t('write'), action: t('send'), text: people.join(', ')});
            if (text)
              await attempt(() =>
                call('send', {to: list, texts: [text], timeout_ms: 1}).then(() =>
                  note(t('list.sent', {n: people.length})),
                ),
              );
          },
        },
        icon('group'),
        h('bdi', {}, list),
        h('small', {}, people.length),
      ),
    ),
  );
  const name = /** @type {HTMLInputElement} */ (h('input', {required: true, dir: 'auto'}));
  const picker = peoplePicker();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void attempt(async () => {
      await call('list_create', {list: name.value.trim(), people: picker.people()});
      box.close();
      void broadcast();
    });
  };
  const box = dialog(
    t('lists'),
    h('p.quiet', {}, t('lists.about')),
    choices,
    h(
      'details',
      {open: lists.length === 0},
      h('summary', {}, t('list.new')),
      h(
        'form',
        {onsubmit: submit},
        h('label.field', {}, h('span', {}, t('list.name')), name),
        picker.element,
        h('div.actions', {}, h('button.button.main', {}, t('create'))),
      ),
    ),
  );
}

/**
 * Follows an invite link.
 * @param {string} link
 * @param {(key: string) => void} open
 */
export async function join(link, open) {
  const joined = await attempt(() => call('room_join', {link, timeout_ms: 15000}));
  if (!joined) return;
  if (joined.room) note(t('joined'), {action: t('open'), run: () => open(joined.room)});
  else note(joined.queued ? t('join.queued') : (joined.reason ?? t('join.waits')));
}

/**
 * Opens the dialog for a new chat.
 * @param {{write: (alias: string) => void, open: (key: string) => void}} app
 */
export function newChat({write, open}) {
  const input = /** @type {HTMLInputElement} */ (
    h('input', {autofocus: true, placeholder: 'bob@b.example', dir: 'ltr', autocomplete: 'off', spellcheck: 'false'})
  );
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const typed = input.value.trim();
    if (typed.startsWith('posthouse:')) {
      box.close();
      void join(typed, open);
    } else if (ADDRESS.test(typed)) {
      box.close();
      write(typed);
    } else note(t('address.bad'));
  };
  const button = (
    /** @type {import('../widgets/icons.js').IconName} */ name,
    /** @type {string} */ label,
    /** @type {() => void} */ run,
  ) =>
    h(
      'button.choice',
      {
        type: 'button',
        onclick: () => {
          box.close();
          run();
        },
      },
      icon(name),
      label,
    );
  const box = dialog(t('chat.new'), [
    h(
      'form',
      {onsubmit: submit},
      h('label.field', {}, h('span', {}, t('address')), input),
      h('div.actions', {}, h('button.button.main', {}, t('chat.start'))),
    ),
    h('div.choices', {}, [
      button('group', t('group.new'), () => newGroup(open, false)),
      button('bell', t('group.new.announcement'), () => newGroup(open, true)),
      button('forward', t('lists'), () => void attempt(broadcast)),
    ]),
  ]);
}
