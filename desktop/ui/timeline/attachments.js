// @ts-check
/** Files of a message: pictures, video, voice messages, and everything else. Their sizes are known before they load. */

import {bytes, fileUrl} from '../api/connection.js';
import {h} from '../lib/dom.js';
import {fileTrouble} from '../widgets/file-error.js';
import {icon} from '../widgets/icons.js';
import {t} from '../i18n/texts.js';
import {duration, size} from '../i18n/format.js';

/** @param {import('../api/types.js').Message} message @param {number} number Of the file. */
const openViewer = async (message, number) => (await import('../widgets/viewer.js')).openViewer(message, number);

/** Largest picture that is shown without a click, bytes. */
const MAX_SHOWN = 12_000_000;
/** Largest box of a picture, in `rem`. */
const BOX = {width: 22, height: 24};
/** Lines of a waveform. */
const BARS = 40;
const SHOWN_PICTURES = /^image\/(jpeg|png|gif|webp)/;
const SHOWN_VIDEOS = /^video\/(mp4|webm|ogg|quicktime)/;
const SHOWN_SOUNDS = /^audio\/(ogg|mpeg|mp4|aac|flac|wav|webm)/;

/** @typedef {import('../api/types.js').Attachment} Attachment */
/** @typedef {import('../api/types.js').Message} Message */

/** The recording that is playing. @type {HTMLAudioElement | null} */
let playing = null;

/** @param {Attachment} file */
export const isVisual = (file) =>
  !file.once && (SHOWN_PICTURES.test(file.media_type) || SHOWN_VIDEOS.test(file.media_type));

/** @param {Attachment} file */
function box(file) {
  const [width, height] = [file.width || 4, file.height || 3];
  const scale = Math.min(BOX.width / width, BOX.height / height);
  return {'--width': `${(width * scale).toFixed(3)}rem`, '--ratio': `${width} / ${height}`};
}

/** @param {Message} message @param {Attachment} file @param {boolean} inAlbum */
function picture(message, file, inAlbum) {
  const isVideo = SHOWN_VIDEOS.test(file.media_type);
  const isLarge = isVideo || file.size > MAX_SHOWN;
  const source = fileUrl(message.local, file.number, isLarge ? 'preview' : '');
  const image = h('img', {
    src: isLarge && !file.preview ? null : source,
    alt: file.name,
    loading: 'lazy',
    decoding: 'async',
    draggable: 'false',
  });
  const frame = h(
    `button.picture${inAlbum ? '.in-album' : ''}`,
    {
      'type': 'button',
      'style': inAlbum ? {} : box(file),
      'aria-label': `${isVideo ? t('file.video') : t('file.picture')} ${file.name}`,
      'onclick': () => openViewer(message, file.number),
    },
    image,
    isVideo && h('span.play', {}, icon('play')),
    isVideo && file.duration_ms && h('span.length', {}, duration(file.duration_ms / 1000)),
  );
  if (file.preview && !isLarge)
    frame.style.backgroundImage = `url("${fileUrl(message.local, file.number, 'preview')}")`;
  const trouble = fileTrouble(message, file, () => {
    if (frame.classList.contains('missing')) image.setAttribute('src', source);
  });
  image.addEventListener('error', () => {
    frame.classList.add('missing');
    if (!isLarge) void trouble.explain();
  });
  image.addEventListener('load', () => {
    frame.classList.remove('missing');
    if (!isLarge) trouble.clear();
  });
  return {frame, trouble: trouble.element};
}

/** @param {Message} message @param {Attachment} file */
function voice(message, file) {
  const audio = /** @type {HTMLAudioElement} */ (
    h('audio', {src: fileUrl(message.local, file.number), preload: 'none'})
  );
  const total = (file.duration_ms ?? 0) / 1000;
  const length = h('span.length', {}, duration(total));
  const bars = h('span.waveform', {'aria-hidden': 'true'});
  const loudness = file.waveform ? [...bytes(file.waveform)] : [];
  for (let at = 0; at < BARS; at++) {
    const value = loudness[Math.floor((at * loudness.length) / BARS)] ?? 40;
    bars.append(h('i', {style: {'--loudness': Math.max(0.08, value / 255).toFixed(2)}}));
  }
  const button = h('button.icon-button.main', {'type': 'button', 'aria-label': t('voice.play')}, icon('play'));
  const seek = /** @type {HTMLInputElement} */ (
    h('input.seek', {
      'type': 'range',
      'min': 0,
      'max': Math.max(total, 0.1),
      'step': 0.1,
      'value': 0,
      'aria-label': t('voice.position'),
    })
  );
  const trouble = fileTrouble(message, file, () => audio.load());
  const show = () => {
    const done = audio.currentTime / Math.max(total, 0.1);
    [...bars.children].forEach((bar, at) => bar.classList.toggle('played', at / BARS < done));
    length.textContent = duration(audio.paused && audio.currentTime === 0 ? total : audio.currentTime);
    seek.value = String(audio.currentTime);
    button.replaceChildren(icon(audio.paused ? 'play' : 'pause'));
    button.setAttribute('aria-label', audio.paused ? t('voice.play') : t('voice.pause'));
  };
  button.onclick = () => {
    if (audio.paused) {
      if (playing !== audio) playing?.pause();
      playing = audio;
      if (audio.error) audio.load();
      // A failure is also an `error` event.
      audio.play().catch(() => undefined);
    } else audio.pause();
  };
  seek.oninput = () => {
    audio.currentTime = Number(seek.value);
  };
  for (const event of ['play', 'pause', 'timeupdate', 'seeked']) audio.addEventListener(event, show);
  audio.addEventListener('ended', () => {
    audio.currentTime = 0;
    show();
  });
  audio.addEventListener('playing', trouble.clear);
  audio.addEventListener('error', () => {
    audio.pause();
    show();
    void trouble.explain();
  });
  return [h('div.voice', {}, button, h('span.track', {}, bars, seek), length, audio), trouble.element];
}

/** @param {Message} message @param {Attachment} file */
function other(message, file) {
  if (file.once) {
    const isOwn = message.direction === 'out';
    const open = () => void openViewer(message, file.number);
    return [
      h('button.file-card', {type: 'button', disabled: isOwn, onclick: open}, [
        icon('eye'),
        h('span.file-name', {}, isOwn ? t('file.once.own') : t('file.once')),
        h('span.file-size', {}, size(file.size)),
      ]),
      fileTrouble(message, file, open).element,
    ];
  }
  const trouble = fileTrouble(message, file);
  return [
    h(
      'a.file-card',
      {href: fileUrl(message.local, file.number, 'download'), download: file.name, onclick: trouble.save},
      [
        icon('file'),
        h('bdi.file-name', {}, file.name),
        h('span.file-size', {}, `${size(file.size)}`),
        icon('download'),
      ],
    ),
    trouble.element,
  ];
}

/**
 * Returns the files of a message.
 * @param {Message} message
 */
export function attachments(message) {
  const files = message.files ?? [];
  const visual = files.filter(isVisual);
  const pictures = visual.map((file) => picture(message, file, visual.length > 1));
  const rest = files.filter((file) => !isVisual(file));
  return [
    visual.length > 0 &&
      h(
        `div.pictures${visual.length > 1 ? '.album' : ''}`,
        {},
        pictures.map(({frame}) => frame),
      ),
    ...pictures.map(({trouble}) => trouble),
    ...rest.map((file) => {
      if (!file.once && SHOWN_SOUNDS.test(file.media_type)) return voice(message, file);
      return other(message, file);
    }),
  ];
}
