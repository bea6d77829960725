/** This page's part in one call, from the click that starts or accepts it until its end. */

/** @import {ShownName} from '#api' */
/** @import {DeviceKind} from '../state/call-settings.js' */
/** @import {OwnCall, Peer} from '../state/calls.js' */
/** @import {Source} from './link.js' */

import {call, callQuietly} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {Signal} from '../lib/signal.js';
import {keepAwake} from '../lib/wake-lock.js';
import {readCallSettings} from '../state/call-settings.js';
import {calls, ownCallChanged} from '../state/calls.js';
import {attempt, toast} from '../widgets/toast.js';
import {Capture} from './capture.js';
import {Mesh} from './mesh.js';
import {playTone} from './tones.js';
import {Troubles} from './troubles.js';
import {Voices} from './voices.js';

/** Time between two signs of life to the program, which leaves the call without them, milliseconds. */
const KEEP_INTERVAL = 5000;
/** Maximum time until a snapshot shows a new session, milliseconds. The program may have restarted since its answer. */
const APPEAR_TIME = 15_000;
/** Time for which a call rings, milliseconds. In a group, the caller can then go on waiting. */
const RINGING_TIME = 60_000;
/** Time between two measurements of the links, milliseconds. */
const MEASURE_INTERVAL = 2000;
/** Time between two measurements of the voices, milliseconds. */
const LISTEN_INTERVAL = 200;
/** Level from which somebody is speaking. */
const SPEECH_LEVEL = 0.015;
/** Time for which somebody still counts as speaking in a pause, milliseconds. */
const SPEECH_PAUSE = 700;

/**
 * The chat of a call. `id` is that of the running call to join, if there is one.
 * @typedef {{chat: string, name: ShownName, isGroup: boolean, id?: string}} Target
 */

/**
 * Why a session has ended. It has `moved` if another window has taken the call over.
 * @typedef {NonNullable<OwnCall['end']> | 'moved'} End
 */

export class CallSession {
  /**
   * The program's view. It is `null` until the program has started or joined the call.
   * @type {OwnCall | null}
   */
  own = null;
  capture = new Capture({microphone: '', camera: ''});
  troubles = new Troubles();
  mesh = new Mesh(
    {
      describe: (link, description) => {
        const describing = call('call_describe', {session: this.#id, link, description});
        this.#described = Promise.allSettled([this.#described, describing]).then(() => undefined);
      },
      addCandidates: (link, candidates) =>
        void this.#described.then(() => callQuietly('call_candidates', {session: this.#id, link, candidates})),
      reconnect: (link, has_connected) => callQuietly('call_reconnect', {session: this.#id, link, has_connected}),
    },
    () => this.#onLinks(),
  );
  /**
   * When the first link was connected, on the clock of `performance`.
   * @type {number | undefined}
   */
  connectedAt;
  /**
   * The devices that have been connected at some time.
   * @type {Set<string>}
   */
  reached = new Set();
  /**
   * The peers that cannot be reached. The program says why only while it has a link to them.
   * @type {Peer[]}
   */
  unreachable = [];
  /** @type {string[]} */
  speaking = [];
  /** @type {End | undefined} */
  end;
  changed = new Signal();
  #id = '';
  /** The program runs requests concurrently, and would drop candidates that overtake their description. */
  #described = Promise.resolve();
  #startedAt = 0;
  #voices = new Voices();
  #speaker = '';
  /** @type {Map<string, number>} */
  #lastSpoken = new Map();
  /** @type {(() => void) | undefined} */
  #stopRingBack;
  /** @type {(() => void)[]} */
  #cleanups;

  /** @param {Target} target */
  constructor(target) {
    this.target = target;
    const listening = new AbortController();
    const {signal} = listening;
    addEventListener('online', () => this.mesh.retry(), {signal});
    document.addEventListener('visibilitychange', () => document.hidden || this.#voices.resume(), {signal});
    navigator.mediaDevices.addEventListener('devicechange', () => this.#voices.useSpeaker(this.#speaker), {signal});
    this.#cleanups = [
      () => listening.abort(),
      keepAwake(),
      ownCallChanged.subscribe(() => this.#follow()),
      this.capture.changed.subscribe(() => this.#send()),
      this.capture.lost.subscribe((source) => this.#onLost(source)),
      every(KEEP_INTERVAL, () => this.#keep()),
      every(MEASURE_INTERVAL, () => this.#measure()),
      every(LISTEN_INTERVAL, () => this.#listen()),
    ];
  }

  /** Whether the user has started the call, and it is ringing for the others. */
  get isCalling() {
    return !this.end && this.own?.state === 'calling' && performance.now() - this.#startedAt < RINGING_TIME;
  }

  /**
   * Opens the devices, and then starts or joins the call. Rejects if that fails, and has ended then.
   * @param {{hasCamera: boolean}} options
   */
  async begin({hasCamera}) {
    if (hasCamera) this.capture.wanted.add('camera');
    try {
      const {microphone, camera, speaker, isPrivate} = await readCallSettings();
      this.capture.chosen = {microphone, camera};
      this.#useSpeaker(speaker);
      await this.capture.open('microphone');
      // The call is still of use without a picture.
      if (this.capture.wanted.has('camera')) await attempt(() => this.capture.open('camera'));
      if (this.end) return;
      const {chat, id} = this.target;
      const {session} = await (id
        ? call('call_join', {id, private: isPrivate})
        : call('call_start', {with: chat, video: hasCamera, private: isPrivate}));
      this.#id = session;
      this.#startedAt = performance.now();
      if (this.end) callQuietly('call_leave', {session});
      else this.#follow();
    } catch (error) {
      if (this.end) return;
      this.#close('left');
      throw error;
    }
  }

  /** @param {End} [end] */
  leave(end = 'left') {
    if (this.#id && !this.end) callQuietly('call_leave', {session: this.#id});
    this.#close(end);
  }

  async toggleMicrophone() {
    const {capture} = this;
    capture.mute(!capture.isMuted);
    if (this.#id && !capture.isMuted && !capture.wanted.has('microphone'))
      await attempt(() => capture.open('microphone'));
  }

  /** @param {'camera' | 'screen'} source */
  async toggle(source) {
    if (this.capture.wanted.has(source)) this.capture.stop(source);
    else await attempt(() => this.capture.open(source));
  }

  /** Changes between the front camera and the back camera of a phone. */
  async flipCamera() {
    const {capture} = this;
    capture.facing = capture.tracks.camera?.getSettings().facingMode === 'environment' ? 'user' : 'environment';
    capture.chosen.camera = '';
    await attempt(() => capture.open('camera'));
  }

  /**
   * @param {DeviceKind} kind
   * @param {string} id
   */
  async useDevice(kind, id) {
    if (kind === 'speaker') return this.#useSpeaker(id);
    this.capture.chosen[kind] = id;
    if (kind === 'microphone' || this.capture.wanted.has('camera')) await this.capture.open(kind);
  }

  /** @param {string} speaker */
  #useSpeaker(speaker) {
    this.#speaker = speaker;
    this.#voices.useSpeaker(speaker);
  }

  #keep() {
    if (!this.#id) return;
    if (!this.own && performance.now() - this.#startedAt >= APPEAR_TIME) this.leave('failed');
    else callQuietly('call_keep', {session: this.#id});
  }

  #follow() {
    const {own} = calls;
    if (!own || own.session !== this.#id) {
      // The answer that names the session may arrive before its first snapshot.
      if (this.own) this.#close(own ? 'moved' : 'failed');
      return;
    }
    if (own.state === 'ended') return this.#close(own.end ?? 'failed');
    this.own = own;
    const earlier = (/** @type {Peer} */ peer) => this.unreachable.find(({device}) => device === peer.device) ?? peer;
    this.unreachable = own.peers.map((peer) => (peer.link ? peer : earlier(peer))).filter(({problem}) => problem);
    this.#updateRingBack();
    this.mesh.follow(own.peers);
    this.#send();
    this.#onLinks();
  }

  #send() {
    const {tracks} = this.capture;
    const status = {
      muted: this.capture.isMuted,
      paused: Boolean(tracks.microphone?.muted),
      camera: Boolean(tracks.camera && !tracks.camera.muted),
      screen: Boolean(tracks.screen),
      epoch: this.own?.epoch ?? 0,
    };
    this.mesh.send({tracks, status});
    this.changed.emit();
  }

  #onLinks() {
    const links = [...this.mesh.links];
    for (const [device, link] of links) if (link.isConnected) this.reached.add(device);
    if (this.reached.size > 0) this.connectedAt ??= performance.now();
    this.#voices.play(new Map(links.map(([device, link]) => [device, link.tracks.microphone])));
    this.changed.emit();
  }

  #updateRingBack() {
    const {isCalling} = this;
    if (!isCalling) this.#stopRingBack?.();
    this.#stopRingBack = isCalling ? (this.#stopRingBack ?? playTone('ringBack', this.#speaker)) : undefined;
  }

  /** @param {Source} source */
  async #onLost(source) {
    if (source === 'camera') toast(t('call.camera.lost'));
    if (source !== 'microphone') return;
    await this.capture.open(source).catch(() => undefined);
    const name = this.capture.tracks.microphone?.label;
    if (!this.end) toast(name === undefined ? t('call.microphone.lost') : t('call.microphone.changed', {name}));
  }

  async #measure() {
    await Promise.all([...this.mesh.links.values()].map((link) => link.measure()));
    this.troubles.review(this.mesh.statuses, this.own?.epoch ?? 0, performance.now());
    this.#updateRingBack();
    if (!this.end) this.changed.emit();
  }

  #listen() {
    const [devices, now] = [[...this.mesh.links.keys()], performance.now()];
    for (const device of devices) if (this.#voices.levelOf(device) >= SPEECH_LEVEL) this.#lastSpoken.set(device, now);
    const speaking = devices.filter((device) => now - (this.#lastSpoken.get(device) ?? -Infinity) < SPEECH_PAUSE);
    if (speaking.join() === this.speaking.join()) return;
    this.speaking = speaking;
    this.changed.emit();
  }

  /** @param {End} end */
  #close(end) {
    if (this.end) return;
    this.end = end;
    for (const cleanUp of this.#cleanups) cleanUp();
    this.capture.close();
    this.mesh.follow([]);
    this.#voices.close();
    this.#updateRingBack();
    if (this.own) playTone('end', this.#speaker);
    this.changed.emit();
  }
}

/**
 * Runs an action again and again. Returns a function that ends this.
 * @param {number} interval Milliseconds.
 * @param {() => unknown} action
 */
function every(interval, action) {
  const timer = setInterval(action, interval);
  return () => clearInterval(timer);
}
