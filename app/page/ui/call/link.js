/** The WebRTC connection to one peer. It is never renegotiated: if it fails, the program arranges a new one. */

/** @import {LinkPlan} from '../state/calls.js' */
/** @import {Reception} from './quality.js' */
/** @import {Status} from './status.js' */

import {checkedDescription} from './description.js';
import {cameraLimits, isPoor, screenLimits} from './quality.js';
import {parseStatus} from './status.js';

/** What a link carries, in the order of its transceivers. */
export const SOURCES = /** @type {const} */ (['microphone', 'camera', 'screen']);
/** Fewer codecs make a smaller offer. Every browser has these. */
const CODECS = /^(audio\/opus|video\/vp8|video\/rtx)$/i;
/**
 * Maximum time for which candidates are collected before they are sent, milliseconds. Each side's wait delays the
 * sound, but in a group every device has to receive the signals of every link.
 */
const GATHERING_TIME = {pair: 20, group: 500};
/** Maximum time from the creation of a link until it is connected, milliseconds. */
const CONNECT_TIMEOUT = 12_000;
/** Time that a disconnected link gets to recover by itself, milliseconds. */
const RECOVERY_TIME = 2000;
/** Delay before a peer's status is shown, milliseconds. A flood of statuses must not keep the page busy. */
const STATUS_DELAY = 50;

/** @typedef {(typeof SOURCES)[number]} Source */
/** @typedef {Record<Source, MediaStreamTrack | null>} Tracks */

/**
 * What this device sends to each of its `peers`.
 * @typedef {{tracks: Tracks, peers: number, status: Status}} Outgoing
 */

/**
 * The way to the peer, through the program. `link` is the number of a link.
 * @typedef {object} Signalling
 * @property {(link: number, description: string) => void} describe
 * @property {(link: number, candidates: string[]) => void} addCandidates
 * @property {(link: number, hasConnected: boolean) => void} reconnect
 */

/** Returns whether this browser can make calls. Some are built without WebRTC, and some users turn it off. */
export const hasWebRtc = () => 'RTCPeerConnection' in globalThis && Boolean(navigator.mediaDevices);

export class Link {
  /**
   * What arrives from the peer.
   * @type {Tracks}
   */
  tracks = {microphone: null, camera: null, screen: null};
  /** @type {Status | null} */
  status = null;
  isPoor = false;
  /** @type {RTCPeerConnection | undefined} */
  #connection;
  /** @type {RTCDataChannel | undefined} */
  #channel;
  /**
   * Steps run one after the other, because each needs the state that the last has left.
   * @type {Promise<unknown>}
   */
  #lastStep = Promise.resolve();
  /** @type {Outgoing | undefined} */
  #outgoing;
  #sentStatus = '';
  #hasRemote = false;
  #addedCandidates = 0;
  #isDescribed = false;
  /** @type {string[]} */
  #lateCandidates = [];
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #gathering;
  /** @type {Reception | undefined} */
  #reception;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #deadline;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #statusTimer;
  #isClosed = false;
  #hasConnected = false;
  #offers;
  #signalling;
  #onChange;

  /**
   * @param {LinkPlan} plan
   * @param {Signalling} signalling
   * @param {() => void} onChange
   */
  constructor(plan, signalling, onChange) {
    this.number = plan.number;
    this.#offers = plan.offers;
    this.#signalling = signalling;
    this.#onChange = onChange;
    this.#failAfter(CONNECT_TIMEOUT);
    this.#lastStep = this.#open(plan).catch(() => this.fail());
  }

  get isConnected() {
    return this.#connection?.connectionState === 'connected';
  }

  get #isPair() {
    return this.#outgoing?.peers === 1;
  }

  /**
   * Applies what the peer has sent since the last plan.
   * @param {LinkPlan} plan
   */
  follow({description, candidates}) {
    if (description === null) return;
    if (!this.#hasRemote) this.#step((connection) => this.#accept(connection, description));
    this.#hasRemote = true;
    for (const candidate of candidates.slice(this.#addedCandidates)) {
      // The other candidates may still work.
      this.#step((connection) => connection.addIceCandidate({candidate, sdpMLineIndex: 0}).catch(() => undefined));
    }
    this.#addedCandidates = Math.max(this.#addedCandidates, candidates.length);
  }

  /** @param {Outgoing} outgoing */
  send(outgoing) {
    const before = this.#outgoing;
    this.#outgoing = outgoing;
    const isSame = SOURCES.every((source) => before?.tracks[source] === outgoing.tracks[source]);
    if (!isSame || before?.peers !== outgoing.peers) this.#step((connection) => this.#sendTracks(connection));
    this.#sendStatus();
  }

  /** Updates `isPoor` with what has arrived since the last measurement. */
  async measure() {
    const report = this.isConnected ? await this.#connection?.getStats().catch(() => undefined) : undefined;
    const [before, now] = [this.#reception, report && receptionIn(report)];
    this.#reception = now;
    this.isPoor = Boolean(before && now && isPoor(before, now, Boolean(this.status?.muted || this.status?.paused)));
  }

  /** Closes the link, and asks for a new one. */
  fail() {
    if (this.#isClosed) return;
    this.close();
    this.#signalling.reconnect(this.number, this.#hasConnected);
    this.#onChange();
  }

  close() {
    this.#isClosed = true;
    clearTimeout(this.#deadline);
    clearTimeout(this.#gathering);
    clearTimeout(this.#statusTimer);
    this.#connection?.close();
    this.#connection = this.#channel = undefined;
    this.tracks = {microphone: null, camera: null, screen: null};
    this.status = null;
  }

  /** @param {LinkPlan} plan */
  async #open({offers, relay_only, ice_servers}) {
    const connection = (this.#connection = new RTCPeerConnection({
      iceServers: ice_servers,
      iceTransportPolicy: relay_only ? 'relay' : 'all',
      bundlePolicy: 'max-bundle',
    }));
    connection.onconnectionstatechange = () => this.#onState(connection.connectionState);
    connection.onicecandidate = ({candidate}) => this.#onCandidate(candidate);
    if (offers) for (const kind of ['audio', 'video', 'video']) connection.addTransceiver(kind);
    const channel = (this.#channel = connection.createDataChannel('status', {negotiated: true, id: 0}));
    channel.onopen = () => this.#sendStatus();
    channel.onmessage = ({data}) => this.#onStatus(data);
    if (offers) await this.#describe(connection);
  }

  /** @param {(connection: RTCPeerConnection) => Promise<unknown>} run */
  #step(run) {
    this.#lastStep = this.#lastStep.then(() => this.#connection && run(this.#connection)).catch(() => this.fail());
  }

  /**
   * @param {RTCPeerConnection} connection
   * @param {string} description
   */
  async #accept(connection, description) {
    const type = this.#offers ? 'answer' : 'offer';
    await connection.setRemoteDescription({type, sdp: checkedDescription(description)});
    if (!this.#offers) await this.#describe(connection);
    await this.#sendTracks(connection);
    if (this.#isClosed) return;
    const [microphone, camera, screen] = connection.getTransceivers().map(({receiver}) => receiver.track);
    this.tracks = {microphone, camera, screen};
    this.#onChange();
  }

  /** @param {RTCPeerConnection} connection */
  async #describe(connection) {
    for (const transceiver of connection.getTransceivers()) {
      const codecs = RTCRtpReceiver.getCapabilities(transceiver.receiver.track.kind)?.codecs ?? [];
      transceiver.direction = 'sendrecv';
      // Firefox has this since version 128.
      transceiver.setCodecPreferences?.(codecs.filter(({mimeType}) => CODECS.test(mimeType)));
    }
    await connection.setLocalDescription();
    this.#sendSoon();
  }

  /** @param {RTCPeerConnection} connection */
  async #sendTracks(connection) {
    if (!this.#outgoing || !connection.currentRemoteDescription) return;
    const {tracks, peers} = this.#outgoing;
    const limits = [null, cameraLimits(peers, tracks.camera?.getSettings() ?? {}), screenLimits(peers)];
    for (const [index, {sender}] of connection.getTransceivers().entries()) {
      const track = tracks[SOURCES[index]];
      if (sender.track !== track) await sender.replaceTrack(track);
      if (!track || !limits[index]) continue;
      const parameters = sender.getParameters();
      for (const encoding of parameters.encodings) Object.assign(encoding, limits[index]);
      // Congestion control still limits a browser that refuses them.
      await sender.setParameters(parameters).catch(() => undefined);
    }
  }

  #sendStatus() {
    const text = JSON.stringify(this.#outgoing?.status);
    if (this.#channel?.readyState !== 'open' || !text || text === this.#sentStatus) return;
    this.#channel.send(text);
    this.#sentStatus = text;
  }

  /** @param {unknown} data */
  #onStatus(data) {
    this.status = parseStatus(data) ?? this.status;
    this.#statusTimer ??= setTimeout(() => {
      this.#statusTimer = undefined;
      this.#onChange();
    }, STATUS_DELAY);
  }

  /** @param {RTCIceCandidate | null} candidate It is `null` after the last one. */
  #onCandidate(candidate) {
    if (!candidate) return this.#sendNow();
    // Nothing can connect to an active TCP candidate, so it is not worth a signal.
    if (!candidate.candidate || candidate.tcpType === 'active') return;
    if (this.#isDescribed) this.#lateCandidates.push(candidate.candidate);
    // Most calls between two people wait for the description, and then for the address behind the router.
    if (this.#isPair && (!this.#isDescribed || candidate.type === 'srflx')) this.#sendNow();
    else this.#sendSoon();
  }

  #sendSoon() {
    this.#gathering ??= setTimeout(() => this.#sendNow(), GATHERING_TIME[this.#isPair ? 'pair' : 'group']);
  }

  /** Sends the description, which contains all candidates so far, or else those that were found since. */
  #sendNow() {
    clearTimeout(this.#gathering);
    this.#gathering = undefined;
    const description = this.#connection?.localDescription?.sdp;
    if (!description) return;
    if (!this.#isDescribed) this.#signalling.describe(this.number, description);
    else if (this.#lateCandidates.length > 0) this.#signalling.addCandidates(this.number, this.#lateCandidates);
    this.#isDescribed = true;
    this.#lateCandidates = [];
  }

  /** @param {RTCPeerConnectionState} state */
  #onState(state) {
    this.#hasConnected ||= state === 'connected';
    if (state === 'failed') return this.fail();
    if (state === 'connected') clearTimeout(this.#deadline);
    if (state === 'disconnected') this.#failAfter(RECOVERY_TIME);
    this.#onChange();
  }

  /** @param {number} delay Milliseconds. */
  #failAfter(delay) {
    clearTimeout(this.#deadline);
    this.#deadline = setTimeout(() => this.fail(), delay);
  }
}

/**
 * @param {RTCStatsReport} report
 * @returns {Reception}
 */
function receptionIn(report) {
  const entries = [...report.values()];
  const audio = entries.find(({type, kind}) => type === 'inbound-rtp' && kind === 'audio');
  const echo = entries.find(({type, kind}) => type === 'remote-inbound-rtp' && kind === 'audio');
  return {received: audio?.packetsReceived ?? 0, lost: audio?.packetsLost ?? 0, roundTrip: echo?.roundTripTime ?? 0};
}
