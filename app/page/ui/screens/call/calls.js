/** Connects the calls of the account with their screens. */

import {currentSession, sessionWanted} from '../../call/phone.js';
import {callsChanged, followCalls, inCallChanged} from '../../state/calls.js';
import {playback} from '../../timeline/playback.js';
import {IncomingCalls} from './incoming.js';
import {CallView} from './view.js';

const incoming = new IncomingCalls();

/** Rings for incoming calls, and shows the call that the page is in. */
export function showCalls() {
  /** @type {CallView | undefined} */
  let view;
  sessionWanted.subscribe((session) => {
    playback.audio.pause();
    if (view?.session !== session) view = new CallView(session);
    view.expand();
  });
  for (const signal of [callsChanged, inCallChanged]) signal.subscribe(() => incoming.review());
  followCalls();
}

/** Leaves the call and stops ringing, because the page ends or has lost its account. */
export function endCalls() {
  currentSession()?.leave();
  incoming.dismiss();
}
