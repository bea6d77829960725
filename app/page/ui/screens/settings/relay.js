/** The settings of the relay: who learns what, and the move to another one. */

/** @import {Flow} from '../first-run/steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {isTouch} from '../../lib/touch.js';
import {loadAddress, me} from '../../state/account.js';
import {choice} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {openAudit} from './audit.js';
import {showFollow, showMove} from '../first-run/move.js';

export function relayPage() {
  return [
    h('p.quiet', {}, t('relay.own.about', {domain: me.domain})),
    choice(() => attempt(() => openAudit()), icon('eye'), t('audit')),
    choice(openMove, icon('forward'), t('move')),
    choice(openFollow, icon('device'), t('move.follow')),
  ];
}

export function openMove() {
  const note = h('p', {role: 'status'});
  showMove(dialogFlow(t('move')), {note});
  // The form does not wait for a relay that may be dead.
  void attempt(async () => {
    const {relay_answers, chats, groups, devices, links} = await call('account_plan_move');
    const sentences = [
      !relay_answers && t('move.silent', {domain: me.domain}),
      t('move.plan', {chats, groups, devices}),
      links > 0 && t('move.links', {n: links}),
    ];
    note.textContent = sentences.filter(Boolean).join(' ');
  });
}

export function openFollow() {
  showFollow(dialogFlow(t('move.follow')));
}

/**
 * Opens a dialog for steps of the first run.
 * @param {string} title
 * @returns {Flow}
 */
function dialogFlow(title) {
  const body = h('div.first-run');
  const dialog = openDialog(title, body);
  return {
    relayUrl: '',
    invitation: '',
    address: me.alias,
    profileName: '',
    passphrase: '',
    showStep(step, ...children) {
      fill(body, step !== title && h('h3', {}, step), children);
      if (!isTouch()) body.querySelector('input')?.focus();
    },
    showWelcome: () => dialog.close(),
    finish() {
      // The settings below show the former address.
      for (const open of document.querySelectorAll('dialog')) open.close();
      void attempt(loadAddress);
    },
  };
}
