/** The members of a group, and those who want to join it. */

/** @import {RoomMember, Role} from '#api' */
/** @import {Panel} from './sections.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {nameText, plainName} from '../../state/names.js';
import {mayRemove, ownRole} from '../../state/roles.js';
import {avatar} from '../../widgets/avatar.js';
import {button, buttonRow, plainButton} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {openMenu} from '../../widgets/menu.js';
import {nameElement} from '../../widgets/name.js';
import {PeoplePicker} from '../../widgets/people-picker.js';
import {attempt, toast} from '../../widgets/toast.js';

/** Time for which a change of the members waits for the hub, milliseconds. */
const TIMEOUT = 8000;

/**
 * @param {string} room
 * @param {RoomMember[]} members
 * @param {Panel} panel
 */
export function memberList(room, members, panel) {
  const rows = members.map((member) => {
    const shown = member.own ? plainName(t('you')) : nameOf(member);
    const open = () => openMenu(row, memberMenu(room, member, ownRole(members), panel));
    /** @type {HTMLElement} */
    const row = plainButton('choice', open, {disabled: member.own}, [
      avatar(keyOf(member), shown.name, 'small'),
      nameElement(shown),
      h('small', {}, member.role !== 'member' && t(`role.${member.role}`)),
    ]);
    return row;
  });
  return h('section', {}, h('h3', {}, t('group.members', {n: members.length})), rows);
}

/**
 * @param {string} room
 * @param {{alias: string}[]} applicants
 * @param {Panel} panel
 */
export function applicantList(room, applicants, panel) {
  const rows = applicants.map(({alias}) => {
    const refuse = () => call('room_refuse', {room, members: [alias]}).then(panel.reload);
    const admit = () => call('room_admit', {room, members: [alias], timeout_ms: TIMEOUT}).then(panel.reload);
    return h('div.choice', {}, [
      avatar(alias, alias, 'small'),
      h('bdi', {}, alias),
      button(t('refuse'), () => attempt(refuse)),
      button(t('admit'), () => attempt(admit), 'main'),
    ]);
  });
  return rows.length > 0 && h('section', {}, h('h3', {}, t('applicants')), rows);
}

/**
 * @param {string} room
 * @param {RoomMember[]} members
 * @param {Panel} panel
 */
export function openAddMembers(room, members, panel) {
  const picker = new PeoplePicker(members.map(({alias}) => alias));
  const add = async () => {
    await call('room_add', {room, members: picker.aliases, timeout_ms: TIMEOUT});
    dialog.close();
    await panel.reload();
  };
  const addButton = button(t('group.add'), () => attempt(add), 'main');
  const dialog = openDialog(t('group.add'), picker.element, buttonRow(addButton));
}

/**
 * @param {string} room
 * @param {RoomMember} member
 * @param {Role} own The role of the user.
 * @param {Panel} panel
 * @returns {Parameters<typeof openMenu>[1]}
 */
function memberMenu(room, member, own, panel) {
  const {alias, role} = member;
  const params = {room, member: keyOf(member), timeout_ms: TIMEOUT};
  const change = (/** @type {() => Promise<{state: string, reason?: string | null}>} */ request) => () =>
    attempt(async () => {
      const {state, reason} = await request();
      if (state === 'waiting') toast(reason ?? t('group.change.waits'));
      await panel.reload();
    });
  const makeAdmin = change(() => call('room_promote', params));
  const makeOwner = change(() => call('room_promote', {...params, owner: true}));
  const demote = change(() => call('room_demote', params));
  const ban = change(() => call('room_ban', params));
  const remove = () =>
    attempt(() => call('room_remove', {room, members: [params.member], timeout_ms: TIMEOUT}).then(panel.reload));
  const writeTo = t('write.to', {name: nameText(nameOf(member))});
  const isOwner = own === 'owner';
  return [
    alias !== null && {label: writeTo, icon: 'send', run: () => panel.openChat(alias)},
    isOwner && role === 'member' && {label: t('role.make.admin'), icon: 'star', run: makeAdmin},
    isOwner && role !== 'owner' && {label: t('role.make.owner'), icon: 'star', run: makeOwner},
    isOwner && role !== 'member' && {label: t('role.make.member'), icon: 'person', run: demote},
    mayRemove(own, role) && {label: t('group.remove'), icon: 'close', dangerous: true, run: remove},
    mayRemove(own, role) && {label: t('group.ban'), icon: 'warning', dangerous: true, run: ban},
  ];
}

/** @param {RoomMember} member */
const keyOf = (member) => member.alias ?? member.account;

/** @param {RoomMember} member */
const nameOf = (member) => member.shown ?? plainName(keyOf(member));
