/** Backups. The program writes and checks one; then the user chooses where the browser saves it. */

import {CallError, codeOf} from '../../api/call-error.js';
import {call, session} from '../../api/connection.js';
import {downloadOf} from '../../api/files.js';
import {formatDateTime} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {button} from '../../widgets/controls.js';
import {promptDialog} from '../../widgets/dialog.js';
import {attempt} from '../../widgets/toast.js';
import {applySettings, settings} from './apply.js';

/** @typedef {(options: {id: string, suggestedName: string}) => Promise<FileSystemFileHandle>} Picker */

export function backupPage() {
  const [status, action] = [h('p', {role: 'status'}), h('div')];

  /**
   * @param {string} text
   * @param {HTMLElement} [next]
   */
  function show(text, next) {
    status.textContent = text;
    fill(action, next);
    if (document.activeElement === document.body) next?.focus();
  }

  const showLast = () => show(lastBackupText(), button(t('backup.now'), write, 'main'));

  async function write() {
    show(t('backup.writing'));
    const report = await attempt(prepare);
    if (!report) return showLast();
    // A second click, because the browser opens its picker only right after one, and empties the file that is picked.
    const save = async () => {
      if ((await attempt(() => saveAs(report.file, () => show(t('backup.saving'))))) !== false) showLast();
    };
    const {missing} = report.files;
    show(missing ? t('backup.lacks', {n: missing}) : t('backup.done'), button(t('backup.save'), save, 'main'));
  }

  status.textContent = lastBackupText();
  action.append(button(t('backup.now'), write, 'main'));
  return [h('p.quiet', {}, t('backup.about')), h('p.quiet', {}, t('backup.where')), status, action];
}

function lastBackupText() {
  const {backup} = settings;
  return backup ? t('backup.last', {time: formatDateTime(backup.written), file: backup.file}) : t('backup.none');
}

/** Asks for the 24 words if the vault has no backup key yet; resolves with `null` without them. */
async function prepare() {
  try {
    return await call('desktop.prepare_backup');
  } catch (error) {
    if (codeOf(error) !== 'no-backup-key') throw error;
  }
  const question = {title: t('backup'), text: t('backup.words'), label: t('words'), action: t('next'), password: true};
  const words = await promptDialog(question);
  if (!words) return null;
  await call('desktop.learn_words', {text: words});
  return call('desktop.prepare_backup');
}

/**
 * Saves the prepared backup, as a download if the browser has no picker. Resolves with `false` if the user cancels.
 * @param {string} name
 * @param {() => void} onChosen
 */
async function saveAs(name, onChosen) {
  const url = `/files/${session.files}/backup`;
  const browser = /** @type {{showSaveFilePicker?: Picker}} */ (window);
  let file = name;
  if (browser.showSaveFilePicker) {
    const handle = await browser.showSaveFilePicker({id: 'backup', suggestedName: name}).catch(ignoreCancel);
    if (!handle) return false;
    onChosen();
    const {ok, body} = await fetch(url);
    if (!ok || !body) throw new CallError('file-incomplete');
    await body.pipeTo(await handle.createWritable());
    file = handle.name;
  } else {
    h('a', downloadOf(url, name)).click();
  }
  await applySettings(await call('desktop.backup_saved', {file}));
  return true;
}

/** @param {unknown} error */
function ignoreCancel(error) {
  if (error instanceof DOMException && error.name === 'AbortError') return null;
  throw error;
}
