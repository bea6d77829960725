/** Dialogs about one message. */

/** @import {MessageView} from '#api' */
/** @import {Chat} from '../state/chats.js' */

import {NO_WAIT, call} from '../api/connection.js';
import {formatDateTime} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {chats} from '../state/account.js';
import {avatar} from '../widgets/avatar.js';
import {choice} from '../widgets/controls.js';
import {openDialog} from '../widgets/dialog.js';
import {nameElement} from '../widgets/name.js';
import {attempt, toast} from '../widgets/toast.js';

/** Maximum number of chats that are offered for forwarding. */
const MAX_CHATS = 30;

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
    const key = alias ?? '?';
    return h('li', {}, avatar(key, key, 'small'), h('bdi', {}, alias), h('span.quiet', {}, t(`state.${state}`)));
  });
  fill(list, !receipts.exchanged && h('li.quiet', {}, t('receipts.off')), people);
}

/**
 * Asks to which chat a message is forwarded.
 * @param {MessageView} message
 */
export function openForwardDialog(message) {
  const label = t('search');
  const query = h('input', {
    'type': 'search',
    'placeholder': label,
    'aria-label': label,
    'autofocus': true,
    'oninput': render,
  });
  const list = h('div.choices');

  function render() {
    const found = chats.search(query.value).slice(0, MAX_CHATS);
    fill(
      list,
      found.map((chat) =>
        choice(() => forward(chat), avatar(chat.key, chat.shown.name, 'small'), nameElement(chat.shown)),
      ),
    );
  }

  /** @param {Chat} chat */
  async function forward(chat) {
    dialog.close();
    const sent = await attempt(() => call('forward', {message: message.local, to: chat.key, timeout_ms: NO_WAIT}));
    if (sent) toast(t('forwarded.to', {name: chat.title}));
  }

  const dialog = openDialog(t('forward'), query, list);
  render();
}
