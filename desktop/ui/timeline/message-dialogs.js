/** Dialogs about messages. */

/** @import {MessageView, ShownName} from '#api' */

import {call} from '../api/connection.js';
import {formatDateTime} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {chats, me} from '../state/account.js';
import {plainName} from '../state/names.js';
import {avatar} from '../widgets/avatar.js';
import {buttonRow, checkboxField, form, searchField, submitButton} from '../widgets/controls.js';
import {confirmDialog, openDialog} from '../widgets/dialog.js';
import {nameElement} from '../widgets/name.js';
import {attempt} from '../widgets/toast.js';

/** Maximum number of chats that are offered for forwarding, besides the chosen ones. */
const MAX_CHATS = 30;

/** @typedef {{key: string, title: string, shown: ShownName}} Target */

/**
 * Shows who has received and read a message.
 * @param {MessageView} message
 */
export async function openReceiptsDialog(message) {
  const list = h('ul.people', {}, h('li.quiet', {}, '…'));
  openDialog(t('receipts'), h('p.quiet', {}, formatDateTime(message.sent)), list);
  const receipts = await attempt(() => call('receipts', {message: message.local, offline: true}));
  if (!receipts) return;
  const people = receipts.people.map(({alias, state}) => {
    const shown = chats.find(alias ?? '')?.shown ?? plainName(alias ?? t('event.somebody'));
    const picture = avatar(alias ?? '?', shown.name, 'small');
    return h('li.receipt', {}, picture, nameElement(shown), h('span.quiet', {}, t(`state.${state}`)));
  });
  fill(list, !receipts.exchanged && h('li.quiet', {}, t('receipts.off')), people);
}

/**
 * Asks to which chats messages are forwarded. Resolves with none if the user cancels.
 * @returns {Promise<Target[]>}
 */
export function chooseChats() {
  /** @type {Map<string, Target>} */
  const chosen = new Map();
  const self = {key: me.alias, title: t('self'), shown: plainName(t('self'))};
  const targets = [self, ...chats.all.filter((chat) => chat.may_write && !chat.is_self)];
  const list = h('div.choices', {'role': 'group', 'aria-label': t('chats')});
  const query = searchField(t('search'), list, render);
  const submit = submitButton(t('forward'));

  function render() {
    const typed = query.value.trim().toLocaleLowerCase();
    const found = targets.filter(({title, key}) => `${title} ${key}`.toLocaleLowerCase().includes(typed));
    // The chosen ones stay in sight, so that nothing goes to a chat that the user has forgotten.
    const rows = [...new Set([...found.slice(0, MAX_CHATS), ...chosen.values()])].map(row);
    fill(list, found.length === 0 && h('p.quiet', {}, t('search.nothing')), rows);
    showCount();
  }

  /** @param {Target} target */
  function row(target) {
    const {key, shown} = target;
    const onchange = () => {
      if (!chosen.delete(key)) chosen.set(key, target);
      showCount();
    };
    const checkbox = h('input', {type: 'checkbox', checked: chosen.has(key), onchange});
    return h('label.choice', {}, avatar(key, shown.name, 'small'), nameElement(shown), checkbox);
  }

  function showCount() {
    submit.disabled = chosen.size === 0;
    submit.textContent = chosen.size > 1 ? t('forward.several', {n: chosen.size}) : t('forward');
  }

  query.addEventListener('keydown', ({key}) => {
    const first = key === 'Enter' && list.querySelector('input');
    if (!first) return;
    if (!first.checked) first.click();
    first.focus();
  });
  const confirm = () => dialog.close('confirmed');
  const dialog = openDialog(t('forward'), form(confirm, query, list, buttonRow(submit)));
  dialog.classList.add('forward');
  render();
  query.focus();
  return new Promise((resolve) =>
    dialog.addEventListener('close', () => resolve(dialog.returnValue === 'confirmed' ? [...chosen.values()] : [])),
  );
}

/**
 * Asks whether messages are deleted, and for whom. Resolves with `null` if the user cancels.
 * @param {number} n
 * @param {'author' | 'admin' | 'self' | null} right Why the user may delete all of them for everybody. `self` is for
 *   notes, which nobody else has.
 */
export async function askToDelete(n, right) {
  const hasChoice = right === 'author' || right === 'admin';
  const forEverybody = h('input', {type: 'checkbox', checked: right === 'author' || right === 'self'});
  const text = {author: undefined, self: undefined, admin: t('delete.admin', {n}), none: t('delete.here', {n})};
  const isConfirmed = await confirmDialog({
    title: t('delete.question', {n}),
    text: text[right ?? 'none'],
    details: hasChoice && checkboxField(t('delete.everybody'), forEverybody),
    action: t('delete'),
    dangerous: true,
  });
  if (!isConfirmed) return null;
  return forEverybody.checked ? 'everybody' : 'here';
}
