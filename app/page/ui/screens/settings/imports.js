/** How chats are brought from other programs, and the earlier imports. */

/** @import {PastImport} from '#api' */

import {call} from '../../api/connection.js';
import {formatDate} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {choice, iconButton} from '../../widgets/controls.js';
import {confirmDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {openImport} from '../import/dialog.js';
import {takingExports} from '../import/drop.js';

const PROGRAMS = /** @type {const} */ (['WhatsApp', 'Telegram', 'Signal', 'Element', 'Slack']);

export async function importsPage() {
  const list = h('div');

  async function reload() {
    const {imports} = await call('imports_list');
    fill(list, imports.length > 0 && h('h4', {}, t('import.earlier')), imports.map(row));
  }

  /** @param {PastImport} past */
  function row({import: id, name, messages, time, complete}) {
    const facts = [formatDate(time), t('import.messages', {n: messages}), !complete && t('import.incomplete')];
    const status = h('small', {}, facts.filter(Boolean).join(' · '));
    const remove = async () => {
      const question = {title: t('import.remove.question'), text: t('import.remove.about', {n: messages, name})};
      if (!(await confirmDialog({...question, action: t('import.remove'), dangerous: true}))) return;
      status.textContent = t('import.removing');
      await call('imports_remove', {import: id}).finally(reload);
    };
    return h('div.choice', {}, [
      icon('archive'),
      h('span.names', {}, h('bdi', {}, name), status),
      iconButton('trash', t('remove.named', {name}), () => attempt(remove)),
    ]);
  }

  await reload();
  return takingExports(
    h('div.import', {}, [
      h('p.quiet', {}, t('import.about')),
      chooser(t('import.file'), false),
      chooser(t('import.folder'), true),
      list,
      h('h4', {}, t('import.steps')),
      PROGRAMS.map((program) => h('details', {}, h('summary', {}, program), h('p', {}, t(`import.from.${program}`)))),
    ]),
  );
}

/**
 * @param {string} label
 * @param {boolean} isForFolder
 */
function chooser(label, isForFolder) {
  const input = h('input', {type: 'file', hidden: true, multiple: true});
  input.webkitdirectory = isForFolder;
  input.addEventListener('change', () => {
    const files = [...(input.files ?? [])];
    input.value = '';
    if (files.length > 0) void openImport(files.map((file) => [file.webkitRelativePath || file.name, file]));
  });
  return [choice(() => input.click(), icon(isForFolder ? 'archive' : 'file'), label), input];
}
