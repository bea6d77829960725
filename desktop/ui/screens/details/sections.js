/** The parts of the details panel that people and groups share. */

/** @import {Attachment, MessageView} from '#api' */
/** @import {Params} from '../../api/connection.js' */
/** @import {Chat} from '../../state/chats.js' */
/** @import {IconName} from '../../widgets/icons.js' */

import {NO_WAIT, call} from '../../api/connection.js';
import {fileUrl} from '../../api/files.js';
import {readHistory} from '../../api/history.js';
import {formatDuration, formatShort, formatSize} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {append, classes, h} from '../../lib/dom.js';
import {chats} from '../../state/account.js';
import {isMuted} from '../../state/chats.js';
import {isVisual} from '../../state/files.js';
import {choice, plainButton} from '../../widgets/controls.js';
import {downloadLink} from '../../widgets/file-error.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {viewFiles} from '../../widgets/viewer.js';

/** Number of messages that are searched for files at once. */
const FILES_PAGE_SIZE = 400;
/** Maximum number of pinned or starred messages that are listed. */
const MAX_MARKED = 100;
/** The choices for disappearing messages. */
const TIMERS = /** @type {const} */ ([
  {value: 'off', seconds: 0, label: 'timer.off'},
  {value: '1h', seconds: 3600, label: 'timer.hour'},
  {value: '1d', seconds: 86_400, label: 'timer.day'},
  {value: '7d', seconds: 604_800, label: 'timer.week'},
  {value: '4w', seconds: 2_419_200, label: 'timer.month'},
]);

/**
 * @typedef {object} Panel
 * @property {() => Promise<void>} reload
 * @property {() => void} close
 * @property {(key: string, local?: number) => void} openChat
 */

/**
 * Returns a row that runs an action and shows its error.
 * @param {IconName} name
 * @param {string} label
 * @param {() => unknown} action
 * @param {{dangerous?: boolean}} [options]
 */
export function actionRow(name, label, action, {dangerous} = {}) {
  return plainButton(classes({choice: true, danger: dangerous}), () => attempt(action), {}, icon(name), label);
}

/**
 * Returns the settings of a chat, its pinned and starred messages, and its files.
 * @param {Chat} chat
 * @param {Panel} panel
 */
export function sharedSections(chat, panel) {
  const change = (/** @type {() => Promise<unknown>} */ request) => async () => {
    await request();
    await chats.load();
    await panel.reload();
  };
  const muted = isMuted(chat);
  const toggleMute = change(() => call('mute', {with: chat.key, until: isMuted(chat) ? 'off' : undefined}));
  const toggleArchive = change(() => call('archive', {with: chat.key, off: chat.archived}));
  return Promise.all([
    timerSetting(chat),
    actionRow(muted ? 'bell' : 'bell-off', t(muted ? 'unmute' : 'mute'), toggleMute),
    actionRow('archive', t(chat.archived ? 'unarchive' : 'archive'), toggleArchive),
    actionRow('eye', t('mark.unread'), () => call('unread', {with: chat.key}).then(() => chats.load())),
    markedMessages(chat, 'pinned', panel),
    markedMessages(chat, 'starred', panel),
    fileList(chat),
  ]);
}

/** @param {Chat} chat */
async function timerSetting(chat) {
  const timer = await call('disappear', {with: chat.key, timeout_ms: NO_WAIT}).catch(() => undefined);
  const seconds = timer?.seconds ?? 0;
  const preset = TIMERS.find((timer) => timer.seconds === seconds);
  const initial = preset?.value ?? `${seconds}s`;
  const select = h('select', {}, [
    TIMERS.map(({value, label}) => h('option', {value}, t(label))),
    // Other clients can set any duration.
    !preset && h('option', {value: initial}, formatDuration(seconds)),
  ]);
  select.value = initial;
  select.addEventListener('change', async () => {
    const changed = await attempt(() => call('disappear', {with: chat.key, after: select.value, timeout_ms: NO_WAIT}));
    if (!changed) select.value = initial;
  });
  return h('label.setting', {}, icon('clock'), h('span', {}, t('timer')), select);
}

/**
 * Returns messages of a chat, or none if it has no history yet.
 * @param {Chat} chat
 * @param {Omit<Params<'history'>, 'with'>} filter
 */
const messagesOf = (chat, filter) => readHistory({with: chat.key, ...filter}).catch(() => []);

/**
 * @param {Chat} chat
 * @param {'pinned' | 'starred'} mark
 * @param {Panel} panel
 */
async function markedMessages(chat, mark, panel) {
  const messages = await messagesOf(chat, {pinned: mark === 'pinned', starred: mark === 'starred', limit: MAX_MARKED});
  const rows = messages.map(({local, text, files, sent}) =>
    choice(
      () => panel.openChat(chat.key, local),
      [
        icon(mark === 'pinned' ? 'pin' : 'star'),
        h('bdi', {}, text?.slice(0, 120) || files?.[0]?.name),
        h('small', {}, formatShort(sent)),
      ],
    ),
  );
  return rows.length > 0 && h('details', {}, h('summary', {}, t(mark)), rows);
}

/**
 * Lists the files of a chat, newest first, when the user expands it.
 * @param {Chat} chat
 */
function fileList(chat) {
  const list = h('div');

  /** @param {number} [before] */
  async function loadPage(before) {
    const messages = await messagesOf(chat, {limit: FILES_PAGE_SIZE, before});
    const files = messages.toReversed().flatMap((message) => (message.files ?? []).map((file) => ({message, file})));
    const pictures = files.filter(({file}) => isVisual(file)).map(thumbnail);
    const others = files.filter(({file}) => !isVisual(file) && !file.once).map(fileRow);
    append(list, [pictures.length > 0 && h('div.gallery', {}, pictures), others]);
    if (messages.length >= FILES_PAGE_SIZE) {
      const loadMore = () => {
        more.remove();
        void loadPage(messages[0].local);
      };
      const more = list.appendChild(choice(loadMore, icon('down'), t('more')));
    } else if (list.childElementCount === 0) {
      list.append(h('p.quiet', {}, t('files.none')));
    }
  }

  const ontoggle = () => list.childElementCount === 0 && loadPage();
  return h('details', {ontoggle}, h('summary', {}, t('files')), list);
}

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
