/** Recovers an account with its 24 words, and its history with a backup. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {upload} from '../../api/files.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {button, buttonRow, checkboxField, field} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {aliasField, relayField, stepForm, textField} from './steps.js';

/** @param {Flow} flow */
export function showRecover(flow) {
  const alias = aliasField(t('address'));
  const words = h('textarea', {rows: 3, required: true, dir: 'ltr', autocomplete: 'off', spellcheck: 'false'});
  const backup = textField(t('recover.backup'), {type: 'file'}, t('recover.backup.about'));
  const revoke = h('input', {type: 'checkbox'});
  const relay = relayField(flow);
  const submit = async (/** @type {string} */ passphrase) => {
    const file = backup.input.files?.[0];
    const losses = await call('desktop.recover', {
      alias: alias.input.value,
      relay: relay.input.value,
      words: words.value,
      revoke: revoke.checked,
      passphrase,
      backup: file && (await upload(file, file.name)),
    });
    flow.finish();
    if (losses.missing_files > 0 || losses.damaged) showLosses(losses);
  };
  const fields = [
    alias,
    {element: field(t('words'), words)},
    backup,
    {element: checkboxField(t('recover.revoke'), revoke)},
    relay,
  ];
  flow.showStep(t('recover'), h('p', {}, t('recover.about')), stepForm(flow, fields, t('recover'), submit));
}

/**
 * Says what the backup lacks. It is a dialog, because the chats replace the step as soon as the vault is open.
 * @param {{missing_files: number, damaged: boolean}} losses
 */
function showLosses({missing_files, damaged}) {
  const dialog = openDialog(t('recover.backup'), [
    h('p', {}, t('recover.missing', {files: missing_files})),
    damaged && h('p', {}, t('recover.damaged')),
    buttonRow(button(t('next'), () => dialog.close(), 'main', {autofocus: true})),
  ]);
}
