/** Starts and joins calls. The page is in one call at most. */

/** @import {RunningCall} from '../state/calls.js' */
/** @import {Chat} from '../state/chats.js' */
/** @import {Target} from './session.js' */

import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {Signal} from '../lib/signal.js';
import {callIn, setInCall} from '../state/calls.js';
import {errorText} from '../state/error-text.js';
import {plainName} from '../state/names.js';
import {button, buttonRow} from '../widgets/controls.js';
import {confirmDialog, openDialog} from '../widgets/dialog.js';
import {hasWebRtc} from './link.js';
import {CallSession} from './session.js';

/**
 * Fires when the user wants to see a session: a new one, or the current one again.
 * @type {Signal<CallSession>}
 */
export const sessionWanted = new Signal();

/** @type {CallSession | undefined} */
let current;

/** Returns the session of this page, if it is in a call. */
export const currentSession = () => current;

/** @param {RunningCall} running */
export const nameOfCall = ({name}) => name ?? plainName(t('chats.unnamed'));

/**
 * Calls a chat, or joins the call that is running there. Asks before it ends another call.
 * @param {Chat} chat
 * @param {{hasCamera: boolean}} options
 */
export async function callChat(chat, options) {
  if (current?.target.chat === chat.key) return sessionWanted.emit(current);
  const question = {title: t('call.other'), text: t('call.other.about'), action: t('call.other.end')};
  if (current && !(await confirmDialog(question))) return;
  await begin({chat: chat.key, name: chat.shown, isGroup: chat.kind !== 'direct', id: callIn(chat.key)?.id}, options);
}

/**
 * Accepts a call, and ends the current one.
 * @param {RunningCall} running
 * @param {{hasCamera: boolean}} options
 */
export const accept = (running, options) =>
  begin({chat: running.chat, name: nameOfCall(running), isGroup: running.is_group, id: running.id}, options);

/**
 * @param {Target} target
 * @param {{hasCamera: boolean}} options
 */
async function begin(target, options) {
  if (!hasWebRtc()) return showFailure(target, t('call.unsupported'));
  current?.leave();
  const session = (current = new CallSession(target));
  session.changed.subscribe(() => {
    if (!session.end || current !== session) return;
    current = undefined;
    setInCall(false);
  });
  setInCall(true);
  sessionWanted.emit(session);
  await session.begin(options).catch((error) => showFailure(target, errorText(error)));
}

/**
 * Says why a call has not come about. A toast would be gone before the user has followed its advice.
 * @param {Target} target
 * @param {string} reason
 */
export function showFailure({id}, reason) {
  const done = button(t('done'), () => dialog.close(), 'main', {autofocus: true});
  const dialog = openDialog(t(id ? 'call.join.failed' : 'call.start.failed'), h('p', {}, reason), buttonRow(done));
}
