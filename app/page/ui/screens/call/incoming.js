/** Rings. Nothing here opens the microphone or contacts the caller: only accepting does. */

/** @import {RunningCall} from '../../state/calls.js' */
/** @import {IconName} from '../../widgets/icons.js' */

import {call} from '../../api/connection.js';
import {hasWebRtc} from '../../call/link.js';
import {accept, currentSession, nameOfCall} from '../../call/phone.js';
import {playTone} from '../../call/tones.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {calls, isIncoming} from '../../state/calls.js';
import {nameText} from '../../state/names.js';
import {avatar} from '../../widgets/avatar.js';
import {iconButton, plainButton} from '../../widgets/controls.js';
import {showModal} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {nameElement} from '../../widgets/name.js';
import {attempt} from '../../widgets/toast.js';
import {nameOfAccount} from './people.js';

export class IncomingCalls {
  /**
   * The ids of the incoming calls that the user has dealt with.
   * @type {Set<string>}
   */
  #handled = new Set();
  /** @type {{id: string, isBusy: boolean, close(): void} | undefined} */
  #shown;

  /** Shows the first incoming call that the user has not dealt with, or none. */
  review() {
    const session = currentSession();
    const known = calls.calls.map(({id}) => id);
    // The user is about to join a call in the chat that they are calling.
    const joining = calls.calls.filter(({chat}) => chat === session?.target.chat).map(({id}) => id);
    this.#handled = new Set([...this.#handled, ...joining].filter((id) => known.includes(id)));
    const next = calls.calls.find((running) => isIncoming(running) && !this.#handled.has(running.id));
    const isBusy = Boolean(session) || next?.state === 'waiting';
    if (next?.id === this.#shown?.id && isBusy === this.#shown?.isBusy) return;
    this.dismiss();
    if (next) this.#show(next, isBusy);
  }

  dismiss() {
    this.#shown?.close();
    this.#shown = undefined;
  }

  /**
   * @param {RunningCall} running
   * @param {boolean} isBusy
   */
  #show(running, isBusy) {
    const stopRinging = isBusy ? undefined : playTone('ring');
    const handle = () => {
      this.#handled.add(running.id);
      this.review();
    };
    const dialog = ringDialog(running, isBusy, handle);
    const close = () => {
      stopRinging?.();
      dialog.close();
    };
    const shown = (this.#shown = {id: running.id, isBusy, close});
    dialog.addEventListener('close', () => this.#shown === shown && handle());
    showModal(dialog);
    // What the user was typing must neither accept nor decline.
    dialog.focus();
  }
}

/**
 * @param {RunningCall} running
 * @param {boolean} isBusy
 * @param {() => void} onHandled
 */
function ringDialog(running, isBusy, onHandled) {
  const {id, chat, video, caller} = running;
  const name = nameOfCall(running);
  const kind = video ? 'video' : 'voice';
  const what =
    running.is_group && caller
      ? t(`call.incoming.${kind}.from`, {who: nameText(nameOfAccount(caller))})
      : t(`call.incoming.${kind}`);
  /** @type {(look: string, name: IconName, label: string, action: () => unknown) => HTMLElement} */
  const answer = (look, name, label, action) => {
    const run = () => {
      onHandled();
      action();
    };
    return plainButton('ring-answer', run, {}, h('span.icon-button.call-button', {class: look}, icon(name)), label);
  };
  const hint = hasWebRtc() ? isBusy && t('call.incoming.busy') : t('call.unsupported');
  const props = {'role': 'alertdialog', 'aria-label': `${nameText(name)}, ${what}`, 'tabindex': -1};
  return h('dialog.ring', props, [
    iconButton('close', t('call.ignore'), onHandled, {title: t('call.ignore')}),
    h('div.ring-caller', {}, [
      avatar(chat, name.name, 'huge'),
      h('h2', {}, nameElement(name)),
      h('p', {}, what),
      hint && h('p.ring-hint', {}, hint),
    ]),
    h('div.ring-answers', {}, [
      answer('refuse', 'hang-up', t('call.decline'), () => attempt(() => call('call_decline', {id}))),
      hasWebRtc() && [
        video && answer('', 'video-off', t('call.accept.voice'), () => accept(running, {hasCamera: false})),
        answer('agree', video ? 'video' : 'phone', t('call.accept'), () => accept(running, {hasCamera: video})),
      ],
    ]),
  ]);
}
