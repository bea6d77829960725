/** The steps of an import from another program: upload, dates, preview, result. */

/** @import {DateChoice, DateOrder} from '#api' */
/** @import {NamedFile} from '../../lib/drops.js' */
/** @import {Answers} from './preview.js' */

import {codeOf} from '../../api/call-error.js';
import {call, callQuietly} from '../../api/connection.js';
import {transfer, upload} from '../../api/files.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {choice} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {toast} from '../../widgets/toast.js';
import {periodText, previewForm} from './preview.js';

/**
 * Asks the questions in a dialog. The import itself runs while the window is used.
 * @param {NamedFile[]} files One export.
 */
export async function openImport(files) {
  const name = files[0]?.[0].split('/')[0] ?? '';
  const [body, bar] = [h('div.import'), h('progress.transfer', {'aria-label': t('import')})];
  const dialog = openDialog(t('import'), body);
  const closing = new AbortController();
  dialog.addEventListener('close', () => closing.abort());
  /** @type {Promise<undefined>} */
  const closed = new Promise((resolve) => dialog.addEventListener('close', () => resolve(undefined)));
  const showReading = () => fill(body, h('p', {role: 'status'}, t('import.reading', {name})), bar);

  /** @type {<T>(render: (answer: (value: T) => void) => HTMLElement) => Promise<T>} */
  const ask = (render) =>
    new Promise((resolve) => {
      fill(body, render(resolve));
      /** @type {HTMLElement | null} */ (body.querySelector('select, button'))?.focus();
    });

  /** @type {(upload: string, dates?: DateOrder) => Promise<Answers & {dates?: DateOrder}>} */
  const interview = async (upload, dates) => {
    showReading();
    bar.removeAttribute('value');
    const preview = await call('desktop.import_preview', {upload, dates});
    if (preview.dates.length > 0) return interview(upload, await ask((answer) => dateChoices(preview.dates, answer)));
    return {dates, ...(await ask((answer) => previewForm(preview, answer, () => dialog.close())))};
  };

  let [id, hasBegun] = ['', false];
  try {
    showReading();
    id = await upload(joined(files), name, {signal: closing.signal, onProgress: (part) => (bar.value = part)});
    const answers = await Promise.race([interview(id), closed]);
    if (!answers) return;
    hasBegun = true;
    for (const open of document.querySelectorAll('dialog')) open.close();
    const done = await transfer(call('desktop.import', {upload: id, ...answers}));
    const {added, known, corrected, damaged_files: damaged} = done;
    const parts = [
      t('import.done', {n: added}),
      known && t('import.known', {n: known}),
      corrected && t('import.corrected', {n: corrected}),
      damaged && t('import.damaged', {n: damaged}),
    ];
    toast(parts.filter(Boolean).join(' '));
  } catch (error) {
    const text = h('p.error', {role: 'alert'}, errorText(error));
    if (!hasBegun) fill(body, text);
    else if (codeOf(error) === 'import-cancelled') toast(errorText(error));
    else if (codeOf(error) !== 'vault-closed') openDialog(t('import'), text, h('p', {}, t('import.stopped')));
  } finally {
    if (id) callQuietly('desktop.forget_upload', {text: id});
  }
}

/**
 * Returns a single file, or several as one that the program reads like a folder. The browser copies nothing for that.
 * @param {NamedFile[]} files
 */
function joined(files) {
  if (files.length === 1 && !files[0][0].includes('/')) return files[0][1];
  const list = JSON.stringify(files.map(([path, {size}]) => [path, size]));
  return new Blob([`posthouse-folder\n${list}\n`, ...files.map(([, file]) => file)]);
}

/**
 * @param {DateChoice[]} choices
 * @param {(order: DateOrder) => void} answer
 */
function dateChoices(choices, answer) {
  const row = (/** @type {DateChoice} */ reading) =>
    choice(
      () => answer(reading.order),
      icon('clock'),
      h('span.names', {}, periodText(reading), h('small', {}, t(`import.${reading.order}`))),
    );
  return h('div', {}, h('p', {}, t('import.dates')), choices.map(row));
}
