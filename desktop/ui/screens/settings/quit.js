import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {confirmDialog} from '../../widgets/dialog.js';

/** What the program opens a window with if Quit in the tray would lose files. */
export const QUIT_TARGET = 'posthouse:quit';

/** Ends the program. The files of drafts end with it, so it asks first if there are some. */
export async function quit() {
  try {
    await call('desktop.try_quit');
  } catch (error) {
    if (codeOf(error) !== 'unsent-files') throw error;
    const question = {title: t('draft.quit'), text: t('draft.quit.about'), action: t('quit'), dangerous: true};
    if (await confirmDialog(question)) await call('desktop.quit');
  }
}
