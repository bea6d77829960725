/** Recovers an account with its 24 words, and its history with a backup. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {upload} from '../../api/files.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {recoveryWords} from '../../state/first-run.js';
import {button, buttonRow, checkboxField} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {addressField, relayField, textField, wordsField} from './fields.js';
import {showMove} from './move.js';
import {showForm} from './steps.js';

/**
 * @param {Flow} flow
 * @param {() => unknown} [backToLocked] Given if the user has forgotten the passphrase of a vault.
 */
export function showRecover(flow, backToLocked) {
  const address = addressField(t('address'), {value: flow.address});
  const words = wordsField();
  const moves = h('input', {type: 'checkbox'});
  const fault = (/** @type {string} */ file) => (moves.checked && !file ? 'recover.move.backup' : undefined);
  const backupCodes = ['backup-damaged', 'backup-newer', 'no-backup', 'upload', 'upload-failed'];
  const backup = textField(t('recover.backup.optional'), {type: 'file', dir: null}, {codes: backupCodes, fault});
  const revoke = h('input', {type: 'checkbox'});
  const relay = relayField(flow.relayUrl);
  // The form just fits a small window, so this appears only with a backup or after an attempt.
  const moveChoice = h('div', {hidden: true}, checkboxField(t('recover.move'), moves));
  const offerMove = () => void (moveChoice.hidden = false);
  backup.input.addEventListener('change', offerMove);
  const revokeChoice = h('div', {}, checkboxField(t('recover.revoke'), revoke));
  // The form of the move asks for both.
  moves.addEventListener('change', () => (revokeChoice.hidden = relay.element.hidden = moves.checked));
  const action = async () => {
    const file = backup.input.files?.[0];
    const recovery = {words: recoveryWords(words.input.value).join(' '), revoke: revoke.checked};
    const losses = await call('desktop.recover', {
      alias: address.input.value,
      relay: relay.input.value,
      ...recovery,
      to_move: moves.checked,
      passphrase: flow.passphrase,
      backup: file && (await upload(file, file.name)),
    }).finally(offerMove);
    if (moves.checked) {
      flow.address = address.input.value.trim();
      flow.isRestored = true;
      showMove(flow, {words: recovery.words});
    } else {
      flow.finish();
    }
    if (losses.missing_files > 0 || losses.damaged) showLosses(losses);
  };
  const fields = [address, words, backup, {element: moveChoice}, {element: revokeChoice}, relay];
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
