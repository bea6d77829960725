/** The player of voice messages and other audio files. */

/** @import {Attachment, MessageView} from '#api' */

import {fileUrl} from '../api/files.js';
import {formatDuration} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {fromBase64url} from '../lib/base64url.js';
import {h} from '../lib/dom.js';
import {iconButton} from '../widgets/controls.js';
import {FileError} from '../widgets/file-error.js';
import {icon} from '../widgets/icons.js';

/** Number of bars in a waveform. */
const BARS = 40;
/** Loudness of a file without a waveform, from 0 to 255. */
const DEFAULT_LOUDNESS = 40;

/**
 * The player that was started last. Only one plays at a time.
 * @type {HTMLAudioElement | null}
 */
let current = null;

/**
 * Returns the player, and the line for its errors.
 * @param {MessageView} message
 * @param {Attachment} file
 */
export function audioPlayer(message, file) {
  const audio = h('audio', {src: fileUrl(message, file), preload: 'none'});
  const seconds = (file.duration_ms ?? 0) / 1000;
  const max = Math.max(seconds, 0.1);
  const time = h('span.length', {}, formatDuration(seconds));
  const bars = waveform(file);
  const button = iconButton('play', t('voice.play'), () => toggle(audio), {class: 'main'});
  const seek = h('input.seek', {
    'type': 'range',
    'min': 0,
    max,
    'step': 0.1,
    'value': 0,
    'aria-label': t('voice.position'),
  });
  const error = new FileError(message, file, () => audio.load());

  function render() {
    const {currentTime, paused} = audio;
    bars.forEach((bar, index) => bar.classList.toggle('played', index / BARS < currentTime / max));
    time.textContent = formatDuration(paused && currentTime === 0 ? seconds : currentTime);
    seek.valueAsNumber = currentTime;
    button.replaceChildren(icon(paused ? 'play' : 'pause'));
    button.setAttribute('aria-label', t(paused ? 'voice.play' : 'voice.pause'));
  }

  seek.addEventListener('input', () => (audio.currentTime = seek.valueAsNumber));
  audio.addEventListener('playing', () => error.clear());
  audio.addEventListener('ended', () => (audio.currentTime = 0));
  audio.addEventListener('error', () => {
    audio.pause();
    void error.diagnose();
  });
  for (const type of ['play', 'pause', 'timeupdate', 'seeked', 'ended', 'error']) audio.addEventListener(type, render);
  const track = h('span.track', {}, h('span.waveform', {'aria-hidden': 'true'}, bars), seek);
  return [h('div.voice', {}, button, track, time, audio), error.element];
}

/** @param {HTMLAudioElement} audio */
function toggle(audio) {
  if (!audio.paused) return audio.pause();
  if (current !== audio) current?.pause();
  current = audio;
  if (audio.error) audio.load();
  // A failure also fires an `error` event.
  audio.play().catch(() => undefined);
}

/** @param {Attachment} file */
function waveform(file) {
  const levels = fromBase64url(file.waveform ?? '');
  return Array.from({length: BARS}, (_, index) => {
    const level = levels[Math.floor((index * levels.length) / BARS)] ?? DEFAULT_LOUDNESS;
    return h('i', {style: {'--loudness': Math.max(0.08, level / 255).toFixed(2)}});
  });
}
