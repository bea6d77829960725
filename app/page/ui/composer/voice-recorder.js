/** The bar in the place of the text field, from the start of a recording until it is sent or discarded. */

/** @import {AttachedFile} from '../state/attached-files.js' */
/** @import {Draft} from '../state/draft.js' */

import {formatDuration} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {classes, focused, h} from '../lib/dom.js';
import {inCallChanged, isInCall} from '../state/calls.js';
import {loudness, playable, wavHeader, wavSamples} from '../state/recording.js';
import {iconButton, singleClick} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';
import {attempt, toast} from '../widgets/toast.js';
import {openMicrophone} from './microphone.js';

/** Number of bars in the waveform. */
const BARS = 56;
/** Number of blocks that go to the program together: half a second, which is the most that a crash loses. */
const BLOCKS_PER_PIECE = 10;
/** Maximum duration, seconds. The program refuses more than an hour. */
const MAX_SECONDS = 3599;

/**
 * @typedef {object} Live
 * @property {AttachedFile} file
 * @property {number} sampleRate
 * @property {number} samples How many there are so far.
 * @property {Float32Array[]} blocks Those that are not in the file yet.
 * @property {() => void} close Closes the microphone.
 */

export class VoiceRecorder {
  #audio = h('audio');
  #bars = Array.from({length: BARS}, () => h('i'));
  #seek = h('input.seek', {'type': 'range', 'step': 0.1, 'value': 0, 'aria-label': t('voice.position')});
  #time = h('span.recorder-time', {role: 'timer'});
  #toggle = iconButton('stop', t('voice.stop'), () => this.#onToggle());
  #send;
  /**
   * The recording in progress.
   * @type {Live | null}
   */
  #live = null;
  /**
   * The recording that the player has.
   * @type {AttachedFile | null}
   */
  #loaded = null;
  #seconds = 0;
  /** @type {number[]} */
  #levels = [];
  #isOpening = false;
  #closed = new AbortController();
  #draft;

  /**
   * @param {Draft} draft
   * @param {() => unknown} send
   */
  constructor(draft, send) {
    this.#draft = draft;
    const finish = () => (this.#endLive(), send());
    this.#send = iconButton('send', t('send'), finish, {class: 'main', ...singleClick(finish)});
    this.element = h('div.write.recorder', {hidden: true}, [
      iconButton('trash', t('voice.discard'), () => this.#discard()),
      this.#toggle,
      h('span.recorder-track', {}, h('span', {'aria-hidden': 'true'}, this.#bars), this.#seek),
      this.#time,
      this.#send,
      this.#audio,
    ]);
    this.#seek.addEventListener('input', () => (this.#audio.currentTime = this.#seek.valueAsNumber));
    this.#audio.addEventListener('ended', () => (this.#audio.currentTime = 0));
    for (const type of ['play', 'pause', 'timeupdate', 'seeked'])
      this.#audio.addEventListener(type, () => this.#draw());
    addEventListener('keydown', (event) => this.#onKey(event), {capture: true, signal: this.#closed.signal});
    addEventListener('beforeunload', (event) => this.#onLeaving(event), {signal: this.#closed.signal});
    // The call would be recorded.
    const unsubscribe = inCallChanged.subscribe(() => this.#live && this.#stop());
    this.#closed.signal.addEventListener('abort', unsubscribe);
  }

  /** Not on Send: a key that is typed by chance must not send what the user has put aside. */
  focus() {
    this.#toggle.focus();
  }

  async start() {
    if (this.#isOpening) return;
    if (isInCall()) return toast(t('call.busy'));
    this.#isOpening = true;
    // The microphone would record it.
    for (const audio of document.querySelectorAll('audio')) audio.pause();
    const microphone = await attempt(() =>
      openMicrophone(
        (block) => this.#onSamples(block),
        () => this.#stop(),
      ),
    );
    this.#isOpening = false;
    if (!microphone) return;
    if (this.#closed.signal.aborted || this.#draft.files.recording || isInCall()) return microphone.close();
    this.#levels = new Array(BARS).fill(0);
    this.#seconds = 0;
    const {file} = this.#draft.update(
      () => (this.#live = {...microphone, file: this.#draft.files.record(), samples: 0, blocks: []}),
    );
    file.append(wavHeader(microphone.sampleRate));
    this.#send.focus();
  }

  /** Follows the draft. */
  render() {
    const {editing, files} = this.#draft;
    this.element.hidden = !files.recording || editing !== null;
    if (this.element.hidden) this.#endLive();
    const wanted = this.element.hidden || this.#live ? null : files.recording;
    if (wanted !== this.#loaded) void attempt(() => this.#load(wanted));
    this.#draw();
  }

  /** A recording in progress stays in the draft. */
  close() {
    this.#closed.abort();
    this.#endLive();
    void this.#load(null);
  }

  /** @param {Float32Array} block */
  #onSamples(block) {
    const live = this.#live;
    if (!live) return;
    live.samples += block.length;
    if (live.blocks.push(block) >= BLOCKS_PER_PIECE) live.file.append(wavSamples(live.blocks.splice(0)));
    this.#seconds = live.samples / live.sampleRate;
    this.#levels = [...this.#levels.slice(1), loudness(block)];
    if (this.#seconds >= MAX_SECONDS) this.#stop();
    else this.#draw();
  }

  #endLive() {
    this.#live?.close();
    this.#live?.file.append(wavSamples(this.#live.blocks));
    this.#live = null;
  }

  /**
   * The web app's program ends with the page. It stores the last piece while the browser asks the user.
   * @param {Event} event
   */
  #onLeaving(event) {
    if (!this.#live) return;
    this.#live.file.append(wavSamples(this.#live.blocks.splice(0)));
    event.preventDefault();
  }

  #stop() {
    this.#endLive();
    this.render();
    if (focused() === this.#send) this.focus();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.key !== 'Escape' || !this.#live || document.querySelector('dialog[open], :popover-open')) return;
    event.preventDefault();
    event.stopPropagation();
    this.#stop();
  }

  #onToggle() {
    if (this.#live) this.#stop();
    else if (!this.#audio.paused) this.#audio.pause();
    // It fails only if it is paused again before it has begun.
    else this.#audio.play().catch(() => undefined);
  }

  async #discard() {
    const draft = this.#draft;
    const {recording} = draft.files;
    if (!recording) return;
    this.#endLive();
    const wav = await recording.content().catch(() => null);
    draft.detach(recording);
    if (!wav) return;
    const undo = () => draft.update(() => draft.files.recording ?? draft.files.record(wav));
    toast(t('voice.discarded'), {label: t('voice.restore'), run: undo});
  }

  /** @param {AttachedFile | null} file */
  async #load(file) {
    this.#loaded = file;
    URL.revokeObjectURL(this.#audio.src);
    this.#audio.removeAttribute('src');
    this.#audio.load();
    if (!file) return;
    const {wav, seconds, levels} = await playable(await file.content(), BARS);
    if (this.#loaded !== file) return;
    this.#audio.src = URL.createObjectURL(wav);
    this.#seconds = seconds;
    this.#levels = levels;
    this.#draw();
  }

  #draw() {
    if (this.element.hidden) return;
    const {currentTime, paused} = this.#audio;
    const playing = paused ? 'play' : 'pause';
    const action = this.#live ? 'stop' : playing;
    // A new icon under the pointer would swallow a click.
    if (this.#toggle.dataset.action !== action) this.#toggle.replaceChildren(icon(action));
    this.#toggle.dataset.action = action;
    this.#toggle.setAttribute('aria-label', t(`voice.${action}`));
    this.#time.textContent = formatDuration(currentTime || this.#seconds);
    Object.assign(this.#seek, {hidden: this.#live !== null, max: this.#seconds, value: currentTime});
    this.#bars.forEach((bar, index) => {
      bar.style.setProperty('--loudness', Math.sqrt(this.#levels[index] ?? 0).toFixed(2));
      bar.className = classes({live: this.#live, played: index / BARS < currentTime / this.#seconds});
    });
  }
}
