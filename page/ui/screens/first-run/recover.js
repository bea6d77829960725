/** Recovers an account with its 24 words, and its history with a backup. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {upload} from '../../api/files.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {recoveryWords, wordsFault} from '../../state/first-run.js';
import {button, buttonRow, checkboxField} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {VERBATIM, addressField, checkedField, relayField, textField} from './fields.js';
import {showForm} from './steps.js';

/**
 * @param {Flow} flow
 * @param {() => unknown} [backToLocked] Given if the user has forgotten the passphrase of a vault.
 */
export function showRecover(flow, backToLocked) {
  const address = addressField(t('address'), {value: flow.address});
  const area = h('textarea', {rows: 3, ...VERBATIM});
  const words = checkedField(t('words'), area, {fault: wordsFault, codes: ['wrong-words']});
  const backupCodes = ['backup-damaged', 'backup-newer', 'no-backup', 'upload', 'upload-failed'];
  const backup = textField(t('recover.backup.optional'), {type: 'file', dir: null}, {codes: backupCodes});
  const revoke = h('input', {type: 'checkbox'});
  const relay = relayField(flow.relayUrl);
  const action = async () => {
    const file = backup.input.files?.[0];
    const losses = await call('desktop.recover', {
      alias: address.input.value,
      relay: relay.input.value,
      words: recoveryWords(area.value).join(' '),
      revoke: revoke.checked,
      passphrase: flow.passphrase,
      backup: file && (await upload(file, file.name)),
    });
    flow.finish();
    if (losses.missing_files > 0 || losses.damaged) showLosses(losses);
  };
  const fields = [address, words, backup, {element: checkboxField(t('recover.revoke'), revoke)}, relay];
  const about = t(backToLocked ? 'recover.forgot' : 'recover.about');
  showForm(flow, {title: t('recover'), about, fields, label: t('recover'), action, back: backToLocked});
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
