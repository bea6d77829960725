/** The files of a message. Each has its final size before it loads, so that the timeline does not move. */

/** @import {Attachment, MessageView} from '#api' */

import {fileUrl} from '../api/files.js';
import {formatDuration, formatSize} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {classes, h} from '../lib/dom.js';
import {isAudio, isVideo, isVisual} from '../state/files.js';
import {plainButton} from '../widgets/controls.js';
import {FileError, downloadLink} from '../widgets/file-error.js';
import {icon} from '../widgets/icons.js';
import {audioPlayer} from './audio-player.js';

/** Maximum size of a picture that is loaded without a click, bytes. */
const MAX_INLINE_SIZE = 12_000_000;
/** Maximum dimensions of a thumbnail, in `rem`. */
const MAX_THUMBNAIL = {width: 22, height: 24};

/** @param {MessageView} message */
export function attachments(message) {
  const files = message.files ?? [];
  const visual = files.filter(isVisual);
  const isAlbum = visual.length > 1;
  const thumbnails = visual.map((file) => thumbnail(message, file, isAlbum));
  const frames = thumbnails.map(({frame}) => frame);
  return [
    frames.length > 0 && h('div.pictures', {class: classes({album: isAlbum})}, frames),
    thumbnails.map(({error}) => error.element),
    files.filter((file) => !isVisual(file)).map((file) => card(message, file)),
  ];
}

/**
 * @param {MessageView} message
 * @param {Attachment} file
 * @param {boolean} isInAlbum
 */
function thumbnail(message, file, isInAlbum) {
  const video = isVideo(file.media_type);
  const isInline = !video && file.size <= MAX_INLINE_SIZE;
  const preview = file.preview ? fileUrl(message, file, 'preview') : null;
  const src = isInline ? fileUrl(message, file) : preview;
  const image = h('img', {src, alt: file.name, loading: 'lazy', decoding: 'async', draggable: 'false'});
  const props = {
    'style': isInAlbum ? {} : dimensions(file),
    'aria-label': `${t(video ? 'file.video' : 'file.picture')} ${file.name}`,
  };
  const frame = plainButton(classes({'picture': true, 'in-album': isInAlbum}), () => view(message, file), props, [
    image,
    video && h('span.play', {}, icon('play')),
    video && file.duration_ms ? h('span.length', {}, formatDuration(file.duration_ms / 1000)) : null,
  ]);
  if (isInline && preview) frame.style.backgroundImage = `url("${preview}")`;
  const error = new FileError(message, file, () => {
    if (src && frame.classList.contains('missing')) image.src = src;
  });
  image.addEventListener('error', () => {
    frame.classList.add('missing');
    if (isInline) void error.diagnose();
  });
  image.addEventListener('load', () => {
    frame.classList.remove('missing');
    if (isInline) error.clear();
  });
  return {frame, error};
}

/** @param {Attachment} file */
function dimensions(file) {
  const [width, height] = [file.width || 4, file.height || 3];
  const scale = Math.min(MAX_THUMBNAIL.width / width, MAX_THUMBNAIL.height / height);
  return {'--width': `${(width * scale).toFixed(3)}rem`, '--ratio': `${width} / ${height}`};
}

/**
 * @param {MessageView} message
 * @param {Attachment} file
 */
function card(message, file) {
  if (isAudio(file)) return audioPlayer(message, file);
  const size = h('span.file-size', {}, formatSize(file.size));
  if (!file.once) {
    const name = h('bdi.file-name', {}, file.name);
    return downloadLink('file-card', message, file, icon('file'), name, size, icon('download'));
  }
  const isOwn = message.direction === 'out';
  const name = h('span.file-name', {}, t(isOwn ? 'file.once.own' : 'file.once'));
  const open = () => view(message, file);
  return [
    plainButton('file-card', open, {disabled: isOwn}, icon('eye'), name, size),
    new FileError(message, file, open).element,
  ];
}

/**
 * @param {MessageView} message
 * @param {Attachment} file
 */
async function view(message, file) {
  const {viewFiles} = await import('../widgets/viewer.js');
  await viewFiles(message, file);
}
