/** The pictures and files of a chat, and its pinned and starred messages. */

/** @import {Attachment, MessageView} from '#api' */
/** @import {Params} from '../../api/connection.js' */
/** @import {Chat} from '../../state/chats.js' */
/** @import {Panel, Section} from './sections.js' */

import {fileUrl} from '../../api/files.js';
import {readHistory} from '../../api/history.js';
import {formatShort, formatSize} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {append, h} from '../../lib/dom.js';
import {summaryOf} from '../../state/chat-texts.js';
import {isVisual} from '../../state/files.js';
import {choice, plainButton} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {downloadLink} from '../../widgets/file-error.js';
import {icon} from '../../widgets/icons.js';
import {viewFiles} from '../../widgets/viewer.js';
import {actionRow} from './sections.js';

/** Number of messages that are searched for files at once. */
const PAGE_SIZE = 400;
/** Number of the newest messages whose pictures the panel shows. They are read again after each change. */
const RECENT_MESSAGES = 100;
/** Maximum number of pictures in the panel. */
const MAX_PICTURES = 6;
/** Maximum number of pinned or starred messages that are listed. */
const MAX_MARKED = 100;

/**
 * @param {Chat} chat
 * @param {Panel} panel
 */
export function fileSections(chat, panel) {
  return Promise.all([
    recentPictures(chat),
    markedMessages(chat, 'pinned', panel),
    markedMessages(chat, 'starred', panel),
  ]);
}

/**
 * @param {Chat} chat
 * @returns {Promise<Section>}
 */
async function recentPictures(chat) {
  const files = filesOf(await messagesOf(chat, {limit: RECENT_MESSAGES}));
  const pictures = files.filter(({file}) => isVisual(file)).slice(0, MAX_PICTURES);
  return {
    key: 'files',
    state: pictures.map(({message, file}) => [message.local, file.number]),
    render: () =>
      h('section', {}, [
        pictures.length > 0 && h('div.gallery', {}, pictures.map(thumbnail)),
        actionRow({icon: 'file', label: t('details.files'), run: () => openFiles(chat)}),
      ]),
  };
}

/**
 * @param {Chat} chat
 * @param {'pinned' | 'starred'} mark
 * @param {Panel} panel
 * @returns {Promise<Section | false>}
 */
async function markedMessages(chat, mark, {host}) {
  const messages = await messagesOf(chat, {pinned: mark === 'pinned', starred: mark === 'starred', limit: MAX_MARKED});
  const state = messages.map((message) => ({local: message.local, text: summaryOf(message), time: message.time}));
  const render = () =>
    h('details.marked', {}, [
      h('summary.choice', {}, [
        icon(mark === 'pinned' ? 'pin' : 'star'),
        h('span', {}, t(mark)),
        h('small', {}, state.length),
        icon('down'),
      ]),
      state.map(({local, text, time}) =>
        choice(() => host.openChat(chat.key, local), h('bdi', {}, text), h('small', {}, formatShort(time))),
      ),
    ]);
  return state.length > 0 && {key: mark, state, render};
}

/**
 * Lists all files of a chat, newest first.
 * @param {Chat} chat
 */
async function openFiles(chat) {
  const list = h('div.file-list');

  /** @param {number} [before] */
  async function loadPage(before) {
    const messages = await messagesOf(chat, {limit: PAGE_SIZE, before});
    const files = filesOf(messages);
    const pictures = files.filter(({file}) => isVisual(file)).map(thumbnail);
    const others = files.filter(({file}) => !isVisual(file) && !file.once).map(fileRow);
    append(list, [pictures.length > 0 && h('div.gallery', {}, pictures), others]);
    if (messages.length >= PAGE_SIZE) {
      const loadMore = () => {
        more.remove();
        void loadPage(messages[0].local);
      };
      const more = list.appendChild(choice(loadMore, icon('down'), t('more')));
    } else if (list.childElementCount === 0) {
      list.append(h('p.quiet', {}, t('files.none')));
    }
  }

  openDialog(t('files'), list);
  await loadPage();
}

/**
 * Returns messages of a chat, or none if it has no history yet.
 * @param {Chat} chat
 * @param {Omit<Params<'history'>, 'with'>} filter
 */
const messagesOf = (chat, filter) => readHistory({with: chat.key, ...filter}).catch(() => []);

/**
 * Returns the files of messages, newest first.
 * @param {MessageView[]} messages
 */
const filesOf = (messages) =>
  messages.toReversed().flatMap((message) => (message.files ?? []).map((file) => ({message, file})));

/** @param {{message: MessageView, file: Attachment}} item */
function thumbnail({message, file}) {
  const image = h('img', {src: fileUrl(message, file, 'preview'), alt: '', loading: 'lazy'});
  return plainButton('', () => viewFiles(message, file), {'aria-label': file.name}, image);
}

/** @param {{message: MessageView, file: Attachment}} item */
function fileRow({message, file}) {
  return downloadLink('choice', message, file, [
    icon(file.voice ? 'microphone' : 'file'),
    h('bdi', {}, file.name),
    h('small', {}, `${formatSize(file.size)} · ${formatShort(message.sent)}`),
  ]);
}
