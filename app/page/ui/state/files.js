/** How the page treats the files of a message. */

/** @import {Attachment} from '#api' */

import {Signal} from '../lib/signal.js';

/** Size of the chunks in which a file is downloaded, bytes. */
const CHUNK_SIZE = 1024 * 1024;
/** Maximum number of chunks that are read to check a file. */
const MAX_SAMPLES = 5;

/** Says that this window has read a view-once file, which changes its message. No event reports that. */
export const onceOpened = new Signal();

/**
 * Returns whether browsers can show a picture of this media type.
 * @param {string} mediaType
 */
export const isPicture = (mediaType) => /^image\/(jpeg|png|gif|webp)/.test(mediaType);

/** @param {string} mediaType */
export const isVideo = (mediaType) => /^video\/(mp4|webm|ogg|quicktime)/.test(mediaType);

/**
 * Returns whether a file is shown as a thumbnail.
 * @param {Attachment} file
 */
export const isVisual = (file) => !file.once && (isPicture(file.media_type) || isVideo(file.media_type));

/**
 * Returns whether a file is shown as an audio player.
 * @param {Attachment} file
 */
export const isAudio = (file) => !file.once && /^audio\/(ogg|mpeg|mp4|aac|flac|wav|webm)/.test(file.media_type);

/**
 * Returns the offsets at which a file is read to check that it is available, spread from its first chunk to its last.
 * One is not enough, because some chunks may be on this device while the relay has deleted the others.
 * @param {number} size Bytes.
 */
export function sampleOffsets(size) {
  const chunks = Math.ceil(size / CHUNK_SIZE);
  const length = Math.min(chunks, MAX_SAMPLES);
  return Array.from({length}, (_, index) => Math.round((index * (chunks - 1)) / Math.max(1, length - 1)) * CHUNK_SIZE);
}
