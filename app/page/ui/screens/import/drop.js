/** What the window needs of imports before one begins: places to drop an export, and the note with the progress. */

import {callQuietly, on} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {acceptDrops, allFiles} from '../../lib/drops.js';
import {linkButton} from '../../widgets/controls.js';
import {attempt} from '../../widgets/toast.js';

/** The names that the five programs give their exports. */
const EXPORT_NAME =
  /(WhatsApp.*|^_chat)\.(txt|zip)$|^(Chat|Data)Export_|^signal-export|Slack export|^matrix - .*\.(json|zip)$/;

/** @param {DataTransfer} transfer */
export const isNamedLikeExport = ({files}) => [...files].some(({name}) => EXPORT_NAME.test(name));

/** @param {DataTransfer} transfer */
export function importDropped(transfer) {
  const files = allFiles(transfer);
  void attempt(async () => (await import('./dialog.js')).openImport(await files));
}

/**
 * Lets an element take exports, and returns it.
 * @param {HTMLElement} element
 */
export function takingExports(element) {
  element.append(h('div.drop', {'aria-hidden': 'true'}, t('import.drop')));
  element.classList.add('takes-exports');
  acceptDrops(element, importDropped);
  return element;
}

export function importNote() {
  const [text, bar] = [h('span'), h('progress.transfer', {'aria-label': t('import')})];
  const note = h(
    'div.importing',
    {hidden: true},
    text,
    linkButton(t('cancel'), () => callQuietly('import_cancel')),
    bar,
  );
  on('import-progress', ({done, total}) => {
    note.hidden = total === 0;
    text.textContent = t('import.progress', {done, total});
    bar.value = done / Math.max(total, 1);
  });
  // The program has started again.
  on('listening', () => (note.hidden = true));
  return note;
}
