/** The details of a group. */

/** @import {Chat} from '../../state/chats.js' */
/** @import {Panel} from './sections.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {chats} from '../../state/account.js';
import {hasRole, ownRole} from '../../state/roles.js';
import {avatarEditor} from '../../widgets/avatar-editor.js';
import {confirmDialog, promptDialog} from '../../widgets/dialog.js';
import {openInviteLinks} from './invite-links.js';
import {applicantList, memberList, openAddMembers} from './members.js';
import {actionRow, sharedSections} from './sections.js';

/** Time for which a change waits for the relay, milliseconds. */
const TIMEOUT = 4000;

/**
 * @param {Chat} chat
 * @param {Panel} panel
 */
export async function groupDetails(chat, panel) {
  const room = chat.key;
  const [{people, rules, description, picture}, waiting, shared] = await Promise.all([
    call('room_show', {room, offline: true}),
    call('room_applicants', {room, offline: true}).catch(() => undefined),
    sharedSections(chat, panel),
  ]);
  const mayChange = hasRole(ownRole(people), rules?.change ?? 'admin');
  const mayAdd = hasRole(ownRole(people), rules?.add ?? 'admin');
  const savePicture = (/** @type {string | undefined} */ picture) => call('room_picture', {room, picture});

  return [
    avatarEditor({key: room, name: chat.title, picture, save: mayChange ? savePicture : undefined}, [
      h('h2', {}, h('bdi', {}, chat.title)),
      description && h('p', {dir: 'auto'}, description),
    ]),
    mayChange && actionRow('edit', t('group.rename'), () => rename(chat, panel)),
    mayChange && actionRow('file', t('group.describe'), () => describe(room, description, panel)),
    mayAdd && actionRow('add', t('group.add'), () => openAddMembers(room, people, panel)),
    mayAdd && actionRow('link', t('links'), () => openInviteLinks(room)),
    applicantList(room, waiting?.applicants ?? [], panel),
    memberList(room, people, panel),
    shared,
    actionRow('close', t('group.leave'), () => leave(chat, panel), {dangerous: true}),
  ];
}

/**
 * @param {Chat} chat
 * @param {Panel} panel
 */
async function rename({key, title}, panel) {
  const name = await promptDialog({title: t('group.rename'), label: t('group.name'), value: title, action: t('save')});
  if (!name) return;
  await call('room_rename', {room: key, name, timeout_ms: TIMEOUT});
  await chats.load();
  await panel.reload();
}

/**
 * @param {string} room
 * @param {string} value The current description.
 * @param {Panel} panel
 */
async function describe(room, value, panel) {
  const question = {title: t('group.describe'), label: t('group.description'), value, action: t('save')};
  const description = await promptDialog(question);
  if (description !== null) await call('room_describe', {room, description, timeout_ms: TIMEOUT}).then(panel.reload);
}

/**
 * @param {Chat} chat
 * @param {Panel} panel
 */
async function leave(chat, panel) {
  const title = t('group.leave.question', {name: chat.title});
  if (!(await confirmDialog({title, action: t('group.leave'), dangerous: true}))) return;
  await call('room_leave', {room: chat.key, timeout_ms: TIMEOUT});
  await chats.load();
  panel.close();
}
