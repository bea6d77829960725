/** Dialogs that begin a chat, a group or a broadcast list, and the way into a group by an invite link. */

/** @import {IconName} from '../widgets/icons.js' */

import {NO_WAIT, call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {isAddress} from '../state/names.js';
import {buttonRow, choice, field, form, submitButton} from '../widgets/controls.js';
import {openDialog, promptDialog} from '../widgets/dialog.js';
import {icon} from '../widgets/icons.js';
import {PeoplePicker} from '../widgets/people-picker.js';
import {attempt, toast} from '../widgets/toast.js';

/** @typedef {{openChat: (key: string) => void}} Host */

/** @param {Host} host */
export function openNewChat(host) {
  const input = h('input', {
    autofocus: true,
    placeholder: 'bob@b.example',
    dir: 'ltr',
    autocomplete: 'off',
    spellcheck: 'false',
  });

  function start() {
    const text = input.value.trim();
    const isLink = text.startsWith('posthouse:');
    if (!isLink && !isAddress(text)) return toast(t('address.bad'));
    dialog.close();
    if (isLink) void joinByLink(text, host);
    else host.openChat(text);
  }

  /** @type {(name: IconName, label: string, next: () => unknown) => HTMLElement} */
  const alternative = (name, label, next) => {
    const choose = () => {
      dialog.close();
      next();
    };
    return choice(choose, icon(name), label);
  };

  const dialog = openDialog(t('chat.new'), [
    form(start, field(t('address'), input), buttonRow(submitButton(t('chat.start')))),
    h('div.choices', {}, [
      alternative('group', t('group.new'), () => openNewGroup(host, {announcement: false})),
      alternative('bell', t('group.new.announcement'), () => openNewGroup(host, {announcement: true})),
      alternative('forward', t('lists'), () => attempt(openBroadcastLists)),
    ]),
  ]);
}

/**
 * @param {string} link
 * @param {Host} host
 */
export async function joinByLink(link, host) {
  const result = await attempt(() => call('room_join', {link, timeout_ms: 15_000}));
  if (!result) return;
  const {room, queued, reason} = result;
  if (room) toast(t('joined'), {label: t('open'), run: () => host.openChat(room)});
  else toast(queued ? t('join.queued') : (reason ?? t('join.waits')));
}

/**
 * @param {Host} host
 * @param {{announcement: boolean}} kind
 */
function openNewGroup(host, {announcement}) {
  const name = h('input', {required: true, autofocus: true, dir: 'auto'});
  const create = async (/** @type {string[]} */ members) => {
    const {room} = await call('room_create', {name: name.value.trim(), members, announcement, timeout_ms: 4000});
    dialog.close();
    host.openChat(room);
  };
  const title = t(announcement ? 'group.new.announcement' : 'group.new');
  const dialog = openDialog(title, membersForm(field(t('group.name'), name), create));
}

async function openBroadcastLists() {
  const {lists} = await call('list_show');
  const name = h('input', {required: true, dir: 'auto'});
  const create = async (/** @type {string[]} */ people) => {
    await call('list_create', {list: name.value.trim(), people});
    dialog.close();
    await openBroadcastLists();
  };
  const choices = lists.map(({list, people}) =>
    choice(
      () => attempt(() => broadcast(list, people)),
      icon('group'),
      h('bdi', {}, list),
      h('small', {}, people.length),
    ),
  );
  const dialog = openDialog(t('lists'), [
    h('p.quiet', {}, t('lists.about')),
    h('div.choices', {}, choices),
    h('details', {open: lists.length === 0}, [
      h('summary', {}, t('list.new')),
      membersForm(field(t('list.name'), name), create),
    ]),
  ]);
}

/**
 * @param {string} list
 * @param {string[]} people
 */
async function broadcast(list, people) {
  const text = await promptDialog({title: list, text: people.join(', '), label: t('write'), action: t('send')});
  if (!text) return;
  await call('send', {to: list, texts: [text], timeout_ms: NO_WAIT});
  toast(t('list.sent', {n: people.length}));
}

/**
 * Returns a form for something that has a name and members.
 * @param {HTMLElement} nameField
 * @param {(aliases: string[]) => Promise<void>} create
 */
function membersForm(nameField, create) {
  const picker = new PeoplePicker();
  const submit = () => attempt(() => create(picker.aliases));
  return form(submit, nameField, picker.element, buttonRow(submitButton(t('create'))));
}
