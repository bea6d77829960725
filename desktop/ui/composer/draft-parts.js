/** What the composer shows above the text field: the message that is answered or edited, and the attached files. */

/** @import {AttachedFile} from '../state/attached-files.js' */
/** @import {Target} from '../state/draft.js' */

import {formatSize} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {nameText, senderOf} from '../state/names.js';
import {iconButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';

/**
 * @param {Target} target
 * @param {() => void} onCancel
 */
export function targetBanner({mode, message}, onCancel) {
  const title = mode === 'edit' ? t('edit') : t('reply.to', {name: nameText(senderOf(message)) || t('you')});
  return [
    icon(mode),
    h('span', {}, h('strong', {}, title), h('span', {dir: 'auto'}, message.text || t('file'))),
    iconButton('close', t('cancel'), onCancel),
  ];
}

/**
 * @param {AttachedFile} file
 * @param {() => void} onRemove
 */
export function fileChip({content, name, thumbnail}, onRemove) {
  return h('span.picked-file', {}, [
    thumbnail ? h('img', {src: thumbnail, alt: ''}) : icon('file'),
    h('bdi', {title: name}, name),
    h('small', {}, formatSize(content.size)),
    iconButton('close', t('remove.named', {name}), onRemove),
  ]);
}
