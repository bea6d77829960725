/** The people who wait to be let into a group: as a bar in its chat, and as a list in its details. */

/** @import {Applicant} from '#api' */
/** @import {Chat} from '../../state/chats.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {chats} from '../../state/account.js';
import {nameText} from '../../state/names.js';
import {avatar} from '../../widgets/avatar.js';
import {button, linkButton} from '../../widgets/controls.js';
import {confirmDialog} from '../../widgets/dialog.js';
import {nameElement} from '../../widgets/name.js';
import {attempt} from '../../widgets/toast.js';
import {HUB_TIMEOUT, followChange} from './changes.js';

/**
 * Returns the bar with the first applicant. It follows the chat until it leaves the document.
 * @param {Chat} chat
 * @param {{toggleDetails: (chat: Chat, options: {keepOpen: boolean}) => unknown}} host
 */
export function applicantBar(chat, host) {
  const bar = h('div.applicant-bar', {role: 'status', hidden: true});
  let shown = '';

  async function update() {
    const [first, ...others] = await readApplicants(chat);
    const state = JSON.stringify([first, others.length]);
    if (state === shown) return;
    shown = state;
    bar.hidden = !first;
    if (!first) return bar.replaceChildren();
    const more = linkButton(t('applicants.more', {n: others.length}), () => host.toggleDetails(chat, {keepOpen: true}));
    const text = t('applicants.one', {name: nameText(chats.nameOf(first))});
    fill(bar, h('p', {}, text, others.length > 0 && [' · ', more]), answers(first));
  }

  const unsubscribe = chats.changed.subscribe(() => (bar.isConnected ? update() : unsubscribe()));
  void update();
  return bar;
}

/**
 * @param {Chat} chat
 * @returns {Promise<Applicant[]>}
 */
export async function readApplicants({key, applicants}) {
  if (!applicants) return [];
  return (await call('room_applicants', {room: key, offline: true}).catch(() => undefined))?.applicants ?? [];
}

/** @param {Applicant} applicant */
export function applicantRow(applicant) {
  const shown = chats.nameOf(applicant);
  return h('div.person-row', {}, avatar(applicant.alias, shown.name, 'small'), nameElement(shown), answers(applicant));
}

/** @param {Applicant} applicant */
function answers(applicant) {
  const {room, alias} = applicant;

  async function admit() {
    admitButton.disabled = refuseButton.disabled = true;
    await followChange(room, call('room_admit', {room, members: [alias], timeout_ms: HUB_TIMEOUT}));
    admitButton.disabled = refuseButton.disabled = false;
  }

  async function refuse() {
    const title = t('request.reject.question', {name: nameText(chats.nameOf(applicant))});
    const question = {title, text: t('applicants.refuse.about'), action: t('refuse'), dangerous: true};
    if (!(await confirmDialog(question))) return;
    await attempt(() => call('room_refuse', {room, members: [alias], timeout_ms: HUB_TIMEOUT}));
    chats.invalidate(room);
  }

  const refuseButton = button(t('refuse'), refuse);
  const admitButton = button(t('admit'), admit, 'main');
  return h('div.row-buttons', {}, refuseButton, admitButton);
}
