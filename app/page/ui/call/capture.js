/** The microphone, the camera and the screen of a call. Whatever happens, `close` turns all of them off. */

/** @import {Source, Tracks} from './link.js' */

import {t} from '../i18n/texts.js';
import {Signal} from '../lib/signal.js';
import {SCREEN_FRAME_RATE} from './quality.js';

const MICROPHONE = {channelCount: 1, echoCancellation: true, noiseSuppression: true, autoGainControl: true};
const CAMERA = {width: {ideal: 1280}, height: {ideal: 720}, frameRate: {ideal: 30}};
const SCREEN = {width: {max: 2560}, height: {max: 1440}, frameRate: {max: SCREEN_FRAME_RATE}};
/** The errors of a device that does not exist. */
const MISSING = ['NotFoundError', 'OverconstrainedError'];

export class Capture {
  /** @type {Tracks} */
  tracks = {microphone: null, camera: null, screen: null};
  /**
   * The sources that are on, or about to be. Opening one can take seconds, in which the user may change their mind.
   * @type {Set<Source>}
   */
  wanted = new Set();
  /** Also set when the microphone cannot be opened, so that it never comes back without the user's knowledge. */
  isMuted = false;
  /** Which camera of a phone is used, unless one is chosen. */
  facing = 'user';
  changed = new Signal();
  /**
   * Fires when a device is unplugged or its permission ends, and when the browser ends the sharing of the screen.
   * @type {Signal<Source>}
   */
  lost = new Signal();
  /** Counts the requests for each source. The answer to an earlier one is no longer wanted. */
  #requests = {microphone: 0, camera: 0, screen: 0};
  #isClosed = false;

  /** @param {{microphone: string, camera: string}} chosen The ids of the devices, or empty ones. */
  constructor({microphone, camera}) {
    this.chosen = {microphone, camera};
  }

  /**
   * Turns a source on. Rejects with a text for the user. Does nothing if they cancel the choice of a screen.
   * @param {Source} source
   */
  async open(source) {
    if (this.#isClosed) return;
    // A phone cannot open two cameras at once.
    this.#release(source);
    this.wanted.add(source);
    this.changed.emit();
    const request = this.#requests[source];
    const isWanted = () => request === this.#requests[source];
    try {
      const [track] = (await this.#request(source, isWanted)).getTracks();
      if (isWanted()) this.#use(source, track);
      else track.stop();
    } catch (cause) {
      if (!isWanted()) return;
      this.isMuted ||= source === 'microphone';
      this.stop(source);
      const text = failureText(source, cause);
      if (text) throw new Error(text, {cause});
    }
  }

  /** @param {Source} source */
  stop(source) {
    this.#release(source);
    this.wanted.delete(source);
    this.changed.emit();
  }

  /** @param {boolean} isMuted */
  mute(isMuted) {
    this.isMuted = isMuted;
    if (this.tracks.microphone) this.tracks.microphone.enabled = !isMuted;
    this.changed.emit();
  }

  close() {
    this.#isClosed = true;
    for (const source of /** @type {Source[]} */ (Object.keys(this.tracks))) this.stop(source);
  }

  /** @param {Source} source */
  #release(source) {
    this.#requests[source] += 1;
    this.tracks[source]?.stop();
    this.tracks[source] = null;
  }

  /**
   * @param {Source} source
   * @param {() => boolean} isWanted
   */
  async #request(source, isWanted) {
    const devices = navigator.mediaDevices;
    if (source === 'screen') return devices.getDisplayMedia({video: SCREEN});
    const ask = (/** @type {MediaTrackConstraints} */ which) =>
      devices.getUserMedia(source === 'camera' ? {video: {...CAMERA, ...which}} : {audio: {...MICROPHONE, ...which}});
    const any = source === 'camera' ? {facingMode: this.facing} : {};
    if (!this.chosen[source]) return ask(any);
    // Chromium ignores an id that is only preferred.
    return ask({deviceId: {exact: this.chosen[source]}}).catch((error) =>
      MISSING.includes(error.name) && isWanted() ? ask(any) : Promise.reject(error),
    );
  }

  /**
   * @param {Source} source
   * @param {MediaStreamTrack} track
   */
  #use(source, track) {
    if (source === 'microphone') track.enabled = !this.isMuted;
    if (source === 'screen') track.contentHint = 'detail';
    track.onmute = track.onunmute = () => this.changed.emit();
    track.onended = () => {
      if (this.tracks[source] !== track) return;
      this.stop(source);
      this.lost.emit(source);
    };
    this.tracks[source] = track;
    this.changed.emit();
  }
}

/**
 * Says why a source cannot be opened. Returns an empty text if the user has cancelled.
 * @param {Source} source
 * @param {unknown} error
 */
function failureText(source, error) {
  const {name, message} = error instanceof Error ? error : new Error();
  // Browsers report a cancelled choice as a refusal. Only the message tells that the system has refused.
  if (source === 'screen') return name === 'NotAllowedError' && !/system/i.test(message) ? '' : t('call.screen.failed');
  if (name === 'NotAllowedError') return t(`call.${source}.forbidden`);
  return t(MISSING.includes(name) ? `call.${source}.none` : `call.${source}.busy`);
}
