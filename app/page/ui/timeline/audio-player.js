/** The player of voice messages and other audio files. It shows and controls `playback`. */

/** @import {Attachment, MessageView} from '#api' */

import {formatDuration} from '../i18n/format.js';
import {locale, t} from '../i18n/texts.js';
import {fromBase64url} from '../lib/base64url.js';
import {h} from '../lib/dom.js';
import {iconButton, plainButton} from '../widgets/controls.js';
import {FileError} from '../widgets/file-error.js';
import {icon} from '../widgets/icons.js';
import {playback} from './playback.js';

/** Number of bars in a waveform. */
const BARS = 32;
/** Loudness of a voice message without a waveform, from 0 to 255. */
const DEFAULT_LOUDNESS = 40;

/**
 * What brings each player up to date. Players come and go with their messages, so none subscribes itself.
 * @type {WeakMap<Element, () => void>}
 */
const renderers = new WeakMap();
playback.changed.subscribe(() => document.querySelectorAll('.voice').forEach((player) => renderers.get(player)?.()));

/**
 * Returns the player, and the line for its errors.
 * @param {MessageView} message
 * @param {Attachment} file
 */
export function audioPlayer(message, file) {
  const sound = {message, file};
  const time = h('span.length');
  const button = playButton(() => playback.toggle(sound), 'main');
  const speed = file.voice ? speedButton() : null;
  const seek = h('input.seek', {'type': 'range', 'min': 0, 'step': 'any', 'aria-label': t('voice.position')});
  const shape = h('span', {'class': file.voice ? 'waveform' : 'groove', 'aria-hidden': 'true'});
  const bars = file.voice ? waveform(file) : [];
  shape.append(...bars);
  const name = !file.voice && h('bdi.file-name', {title: file.name}, file.name);
  const track = h('span.track', {}, shape, seek);
  const player = h('div.voice', {}, button.element, h('span.voice-middle', {}, name, track), time, speed?.element);
  let shown = '';

  function render() {
    const {isPlaying, position, length} = playback.stateOf(sound);
    const state = [isPlaying, position, length, playback.speed].join();
    if (state === shown) return;
    shown = state;
    const share = length > 0 ? position / length : 0;
    bars.forEach((bar, index) => bar.classList.toggle('played', index / BARS < share));
    shape.style.setProperty('--played', `${share * 100}%`);
    time.textContent = formatDuration(isPlaying || position >= 1 ? position : length);
    Object.assign(seek, {max: length, value: position, ariaValueText: formatDuration(position)});
    button.render(isPlaying);
    speed?.render();
  }

  seek.addEventListener('input', () => playback.seek(sound, seek.valueAsNumber));
  renderers.set(player, render);
  render();
  return [player, new FileError(message, file).element];
}

/**
 * @param {() => unknown} toggle
 * @param {string} [look]
 */
export function playButton(toggle, look = '') {
  const element = iconButton('play', t('voice.play'), toggle, {class: `play-button ${look}`});
  const render = (/** @type {boolean} */ isPlaying) => {
    const label = t(isPlaying ? 'voice.pause' : 'voice.play');
    // A click is lost if the icon is replaced while the pointer is pressed on it.
    if (element.ariaLabel === label) return;
    element.ariaLabel = label;
    element.replaceChildren(icon(isPlaying ? 'pause' : 'play'));
  };
  return {element, render};
}

export function speedButton() {
  const element = plainButton('speed', () => playback.nextSpeed(), {});
  const render = () => {
    const speed = `${(playback.speed / 100).toLocaleString(locale())}×`;
    if (element.textContent === speed) return;
    element.textContent = speed;
    element.ariaLabel = `${t('voice.speed')} ${speed}`;
  };
  return {element, render};
}

/** @param {Attachment} file */
function waveform(file) {
  const levels = fromBase64url(file.waveform ?? '');
  return Array.from({length: BARS}, (_, index) => {
    const level = levels[Math.floor((index * levels.length) / BARS)] ?? DEFAULT_LOUDNESS;
    return h('i', {style: {'--loudness': Math.max(0.08, level / 255).toFixed(2)}});
  });
}
