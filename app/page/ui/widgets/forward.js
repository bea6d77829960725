/** Forwards messages, or single files of them. */

/** @import {ShownName} from '#api' */

import {NO_WAIT, call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {isTouch} from '../lib/touch.js';
import {chats, me} from '../state/account.js';
import {plainName} from '../state/names.js';
import {avatar} from './avatar.js';
import {buttonRow, form, searchField, submitButton} from './controls.js';
import {openDialog} from './dialog.js';
import {nameElement} from './name.js';
import {attempt, toast} from './toast.js';

/** Maximum number of chats that are offered for forwarding, besides the chosen ones. */
const MAX_CHATS = 30;

/** @typedef {{key: string, title: string, shown: ShownName}} Target */

/**
 * Asks for chats, and forwards to them. Resolves with `false` if the user cancels.
 * @param {{message: number, file?: number}[]} items
 */
export async function forward(items) {
  const targets = await chooseChats();
  if (targets.length === 0) return false;
  await attempt(async () => {
    for (const {key} of targets)
      for (const item of items) await call('forward', {...item, to: key, timeout_ms: NO_WAIT});
    const [{title}] = targets;
    toast(targets.length === 1 ? t('forwarded.to', {name: title}) : t('forwarded.to.several', {n: targets.length}));
  });
  for (const {key} of targets) chats.invalidate(key);
  return true;
}

/**
 * Asks to which chats messages are forwarded. Resolves with none if the user cancels.
 * @returns {Promise<Target[]>}
 */
function chooseChats() {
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
  if (!isTouch()) query.focus();
  return new Promise((resolve) =>
    dialog.addEventListener('close', () => resolve(dialog.returnValue === 'confirmed' ? [...chosen.values()] : [])),
  );
}
