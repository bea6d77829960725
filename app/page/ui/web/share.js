/** Takes what another app shares. It goes into the draft of a chat that the user chooses. */

/** @import {Shell} from '../screens/shell.js' */

import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {chats, drafts, me} from '../state/account.js';
import {MAX_FILES} from '../state/attached-files.js';
import {plainName} from '../state/names.js';
import {avatar} from '../widgets/avatar.js';
import {choice, searchField} from '../widgets/controls.js';
import {openDialog} from '../widgets/dialog.js';
import {nameElement} from '../widgets/name.js';
import {attempt, toast} from '../widgets/toast.js';

/** Maximum number of chats that are offered at once. */
const MAX_CHATS = 30;

/** @typedef {{text: string, files: File[]}} Shared */

/** @param {Shell} shell */
export async function receiveShared(shell) {
  const {port1, port2} = new MessageChannel();
  navigator.serviceWorker.controller?.postMessage('shared', [port2]);
  /** @type {Shared | null} */
  const shared = await new Promise((resolve) => (port1.onmessage = ({data}) => resolve(data)));
  if (!shared) return toast(t('share.gone'));

  const self = {key: me.alias, title: t('self'), shown: plainName(t('self'))};
  const targets = [self, ...chats.all.filter((chat) => chat.may_write && !chat.is_self)];
  const list = h('div.choices');
  const query = searchField(t('search'), list, render);
  const choose = (/** @type {string} */ key) =>
    attempt(async () => {
      if (!dialog.open) return;
      dialog.close();
      await addToDraft(key, shared);
      shell.openChat(key);
    });
  function render() {
    const typed = query.value.trim().toLocaleLowerCase();
    const found = targets.filter(({title, key}) => `${title} ${key}`.toLocaleLowerCase().includes(typed));
    const rows = found
      .slice(0, MAX_CHATS)
      .map(({key, shown}) => choice(() => choose(key), avatar(key, shown.name, 'small'), nameElement(shown)));
    fill(list, found.length === 0 && h('p.quiet', {}, t('search.nothing')), rows);
  }
  render();
  const summary = [shared.files.length > 0 && t('draft.files', {n: shared.files.length}), shared.text];
  const about = h('p.quiet.shared', {dir: 'auto'}, summary.filter(Boolean).join(' · '));
  const dialog = openDialog(t('share'), about, query, list);
  // It is laid out like the other choice of a chat.
  dialog.classList.add('forward');
}

/**
 * @param {string} key
 * @param {Shared} shared
 */
async function addToDraft(key, {text, files}) {
  const chat = chats.find(key) ?? (await chats.fetch(key));
  if (!chat) throw new Error(t('share.gone'));
  const draft = drafts.open(chat);
  draft.update(() => {
    draft.written = [draft.written, text].filter(Boolean).join('\n');
    if (!draft.files.add(files)) toast(t('share.too-many', {n: MAX_FILES}));
  });
}
