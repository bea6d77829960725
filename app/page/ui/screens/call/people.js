/** What the screens of a call say about the people in it. */

/** @import {ShownName} from '#api' */
/** @import {CallSession} from '../../call/session.js' */
/** @import {Peer} from '../../state/calls.js' */

import {formatDuration} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {chats, isOnline, me} from '../../state/account.js';
import {calls} from '../../state/calls.js';
import {isAddress, nameText, plainName} from '../../state/names.js';

/** Maximum number of pairs of people who are named because they cannot hear each other. */
const MAX_PAIRS = 2;

/**
 * A device in a call. `key` is that of its avatar, and `note` says what is wrong with it.
 * @typedef {object} Participant
 * @property {string} device It is empty for this one.
 * @property {string} key
 * @property {ShownName} name
 * @property {MediaStreamTrack | null} camera
 * @property {MediaStreamTrack | null} screen
 * @property {boolean} isMuted
 * @property {boolean} isSpeaking
 * @property {string} note
 */

/** @param {string} account */
export const nameOfAccount = (account) =>
  account === me.account
    ? plainName(t('call.own-device'))
    : (calls.names[account] ?? chats.nameOf({account, alias: null}));

/**
 * @param {CallSession} session
 * @returns {Participant}
 */
export function selfIn({capture}) {
  const {camera} = capture.tracks;
  const name = plainName(t('you'));
  return {device: '', key: me.alias, name, camera, screen: null, isMuted: capture.isMuted, isSpeaking: false, note: ''};
}

/**
 * @param {CallSession} session
 * @returns {Participant[]}
 */
export function othersIn(session) {
  return (session.own?.peers ?? []).map((peer) => {
    const {device, account} = peer;
    const link = session.mesh.links.get(device);
    const status = link?.isConnected ? link.status : null;
    return {
      device,
      key: avatarKeyOf(account),
      name: nameOfAccount(account),
      camera: (status?.camera && link?.tracks.camera) || null,
      screen: (status?.screen && link?.tracks.screen) || null,
      isMuted: Boolean(status?.muted || status?.paused),
      isSpeaking: session.speaking.includes(device) && !status?.muted,
      note: noteOn(peer, session),
    };
  });
}

/**
 * Says what a call is waiting for. It is empty while the user is connected to somebody.
 * @param {CallSession} session
 */
export function waitingText({own, target, isCalling, connectedAt, mesh}) {
  if (isCalling) return t('call.calling');
  if (target.isGroup && own?.peers.length === 0 && isOnline()) return t('call.alone');
  if (connectedAt === undefined) return t('call.connecting');
  return [...mesh.links.values()].some((link) => link.isConnected) ? '' : t('call.reconnecting');
}

/**
 * Says what a call is waiting for, or how long it has lasted.
 * @param {CallSession} session
 */
export const progressText = (session) =>
  waitingText(session) || formatDuration((performance.now() - (session.connectedAt ?? 0)) / 1000);

/**
 * Says for each peer that cannot be reached why that is so.
 * @param {CallSession} session
 */
export const problemsOf = ({unreachable}) =>
  unreachable.flatMap(({account, problem}) =>
    problem ? t(`call.problem.${problem}`, {who: nameText(nameOfAccount(account))}) : [],
  );

/**
 * Returns the warnings about a call as a whole, the most serious first.
 * @param {CallSession} session
 */
export function warningsOf(session) {
  const {own, troubles, capture} = session;
  const peers = own?.peers ?? [];
  const nameOf = (/** @type {string} */ device) => {
    const peer = peers.find((peer) => peer.device === device);
    return peer && nameText(nameOfAccount(peer.account));
  };
  const pairs = troubles.apart.map((pair) => pair.map(nameOf)).filter((names) => names.every(Boolean));
  return [
    ...(troubles.isBehind ? [t('call.behind')] : []),
    ...(capture.tracks.microphone?.muted ? [t('call.microphone.paused')] : []),
    ...problemsOf(session),
    ...apartTexts(pairs),
  ];
}

/**
 * Eight people make 21 pairs, whose lines would fill the screen. The usual cause is the network of one of them.
 * @param {(string | undefined)[][]} pairs The names of those who cannot hear each other.
 */
function apartTexts(pairs) {
  if (pairs.length <= MAX_PAIRS) return pairs.map(([one, other]) => t('call.apart', {one, other}));
  const countOf = (/** @type {string | undefined} */ name) => pairs.filter((pair) => pair.includes(name)).length;
  const [who] = pairs.flat().sort((one, other) => countOf(other) - countOf(one));
  return [t('call.apart.several', {who})];
}

/**
 * The other members of a group need not be contacts. Then only their name has their address.
 * @param {string} account
 */
function avatarKeyOf(account) {
  if (account === me.account) return me.alias;
  const {name, address} = nameOfAccount(account);
  return chats.aliasOf(account) ?? [address ?? '', name].find(isAddress) ?? account;
}

/**
 * @param {Peer} peer
 * @param {CallSession} session
 */
function noteOn({device}, {mesh, reached, unreachable}) {
  const link = mesh.links.get(device);
  if (unreachable.some((peer) => peer.device === device)) return t('call.unreachable');
  if (!link?.isConnected) return t(reached.has(device) ? 'call.reconnecting' : 'call.connecting');
  if (link.status?.paused) return t('call.paused');
  return link.isPoor ? t('call.poor') : '';
}
