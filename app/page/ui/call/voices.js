/** Plays the sound of the peers, whichever screen is shown, and measures how loud each is. */

import {h} from '../lib/dom.js';
import {useSpeaker} from './tones.js';

/** Number of samples from which a level is computed. */
const WINDOW = 4096;

/** @typedef {{track: MediaStreamTrack, player: HTMLAudioElement, source: AudioNode, analyser: AnalyserNode}} Voice */

export class Voices {
  /** Safari starts a context only within a tap, so this object is created in one. */
  #context = new AudioContext();
  #samples = new Float32Array(WINDOW);
  /** @type {Map<string, Voice>} */
  #voices = new Map();
  #speaker = '';
  #isSilent;

  /** With `isSilent`, it only measures. */
  constructor({isSilent = false} = {}) {
    this.#isSilent = isSilent;
  }

  /**
   * Plays these tracks, and no others.
   * @param {Map<string, MediaStreamTrack | null>} tracks By device.
   */
  play(tracks) {
    for (const [device, {track, player, source}] of this.#voices) {
      if (tracks.get(device) === track) continue;
      source.disconnect();
      player.srcObject = null;
      player.remove();
      this.#voices.delete(device);
    }
    for (const [device, track] of tracks) if (track && !this.#voices.has(device)) this.#add(device, track);
  }

  /** @param {string} speaker The id of a device, or an empty one. */
  useSpeaker(speaker) {
    this.#speaker = speaker;
    for (const {player} of this.#voices.values()) useSpeaker(player, speaker);
  }

  /**
   * Returns the root mean square of the latest samples, from 0 to 1.
   * @param {string} device
   */
  levelOf(device) {
    const analyser = this.#voices.get(device)?.analyser;
    if (!analyser) return 0;
    analyser.getFloatTimeDomainData(this.#samples);
    return Math.sqrt(this.#samples.reduce((sum, sample) => sum + sample * sample, 0) / WINDOW);
  }

  /** Continues what the system has interrupted, such as for a telephone call. */
  resume() {
    this.#context.resume().catch(() => undefined);
    for (const {player} of this.#voices.values()) player.play().catch(() => undefined);
  }

  close() {
    this.play(new Map());
    void this.#context.close();
  }

  /**
   * @param {string} device
   * @param {MediaStreamTrack} track
   */
  #add(device, track) {
    const stream = new MediaStream([track]);
    // Chromium decodes a remote track, and cancels its echo, only while an element plays it.
    const player = Object.assign(h('audio.call-voice'), {srcObject: stream, muted: this.#isSilent});
    // A media key, or the button of a headset, would silence the call without a sign on the screen.
    player.onpause = () => player.srcObject && player.play().catch(() => undefined);
    const source = this.#context.createMediaStreamSource(stream);
    const analyser = new AnalyserNode(this.#context, {fftSize: WINDOW});
    source.connect(analyser);
    if (this.#speaker) useSpeaker(player, this.#speaker);
    document.body.append(player);
    this.#voices.set(device, {track, player, source, analyser});
    this.resume();
  }
}
