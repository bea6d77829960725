/** The calls of the account. The program holds their state, and sends all of it after each change. */

/** @import {Chat, Events, MessageView} from '#api' */

import {call, on, reportView, restarted} from '../api/connection.js';
import {Signal} from '../lib/signal.js';

/** @typedef {Pick<Events['calls'], 'calls' | 'own' | 'names'>} Snapshot */
/** @typedef {Snapshot['calls'][number]} RunningCall */
/** @typedef {NonNullable<Snapshot['own']>} OwnCall */
/** @typedef {OwnCall['peers'][number]} Peer */
/** @typedef {NonNullable<Peer['link']>} LinkPlan */

/**
 * The newest snapshot.
 * @type {Snapshot}
 */
export const calls = {calls: [], own: null, names: {}};
/** Fires when the running calls or the names change. */
export const callsChanged = new Signal();
/** Fires for each snapshot. Every ICE candidate causes one, which must not redraw the chats. */
export const ownCallChanged = new Signal();
/** Fires when this page enters or leaves a call. */
export const inCallChanged = new Signal();

let inCall = false;
/** Number of snapshots that have come as events. */
let received = 0;

/** Returns whether this page is in a call. A reload would end it. */
export const isInCall = () => inCall;

/** @param {boolean} value */
export function setInCall(value) {
  inCall = value;
  reportView({in_call: value});
  inCallChanged.emit();
}

/** Loads the calls, and follows their changes. */
export function followCalls() {
  on('calls', (snapshot) => {
    received += 1;
    take(snapshot);
  });
  on('vault-closed', () => take({calls: [], own: null, names: {}}));
  on('notice', ({code}) => code === 'events-missed' && load());
  // Another program has taken over the vault, and knows nothing of the calls of the last one.
  on('listening', load);
  restarted.subscribe(load);
  void load();
}

/**
 * Returns the call that is running in a chat.
 * @param {string} key
 */
export const callIn = (key) => calls.calls.find(({chat}) => chat === key);

/**
 * Returns the call that a line in a chat stands for, as long as it is running.
 * @param {MessageView} message
 */
export const callOf = ({notice}) =>
  notice?.notice === 'call' ? calls.calls.find(({id}) => id === notice.id) : undefined;

/** @param {RunningCall} running */
export const isIncoming = ({state}) => state === 'ringing' || state === 'waiting';

/**
 * Returns whether the user can start or join a call in a chat.
 * @param {Chat} chat
 */
export const mayCall = (chat) => chat.may_write && !chat.is_self && !chat.awaits_acceptance && chat.rooms.length > 0;

async function load() {
  const before = received;
  const snapshot = await call('call_list').catch(() => undefined);
  // An event that has arrived meanwhile may be newer.
  if (snapshot && received === before) take(snapshot);
}

/** @param {Snapshot} snapshot */
function take({calls: running, own, names}) {
  const isNew = JSON.stringify([running, names]) !== JSON.stringify([calls.calls, calls.names]);
  Object.assign(calls, {calls: running, own, names});
  ownCallChanged.emit();
  if (isNew) callsChanged.emit();
}
