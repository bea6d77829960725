/** Reads a QR code with the camera. The program decodes the frames, since few browsers can. */

import {call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {toBase64url} from '../lib/base64url.js';
import {h} from '../lib/dom.js';
import {sleep} from '../lib/timing.js';
import {errorText} from '../state/error-text.js';
import {button, buttonRow} from './controls.js';
import {openDialog} from './dialog.js';

/** Maximum side of the square that is decoded, pixels. As base64url it has 550 KB. */
const MAX_SIDE = 640;
/** Pause between two frames, milliseconds. */
const FRAME_PAUSE = 120;

/**
 * Shows the camera until it sees a code. Resolves with its text, or an empty string if the user cancels.
 * @param {(text: string) => boolean} isWanted
 * @returns {Promise<string>}
 */
export function scanCode(isWanted) {
  const video = h('video', {'autoplay': true, 'playsinline': true, 'aria-hidden': 'true'});
  video.muted = true;
  const view = h('div.scanner', {}, video);
  const status = h('p.scanner-status', {role: 'status'}, t('scan.about'));
  const dialog = openDialog(t('scan'), view, status, buttonRow(button(t('scan.type'), () => dialog.close())));
  /** @type {Promise<string>} */
  const closed = new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.returnValue)));

  async function scan() {
    const camera = await openCamera();
    void closed.then(() => camera.stop());
    video.srcObject = new MediaStream([camera]);
    // People expect a mirror of a camera that faces them.
    video.classList.toggle('mirrored', camera.getSettings().facingMode !== 'environment');
    const canvas = h('canvas').getContext('2d', {willReadFrequently: true});
    for (; dialog.open && canvas; await sleep(FRAME_PAUSE)) {
      if (camera.readyState === 'ended') throw new Error(t('scan.no-camera'));
      if (video.readyState < video.HAVE_CURRENT_DATA || document.hidden) continue;
      const {text} = await call('desktop.scan', frameOf(video, canvas));
      if (text && isWanted(text)) dialog.close(text);
      else if (text && status.textContent !== t('scan.other')) status.textContent = t('scan.other');
    }
  }

  scan().catch((error) => {
    view.remove();
    status.classList.add('error');
    status.textContent = errorText(error);
  });
  return closed;
}

async function openCamera() {
  try {
    const video = {facingMode: 'environment', width: {ideal: 1280}, height: {ideal: 720}};
    return (await navigator.mediaDevices.getUserMedia({video})).getVideoTracks()[0];
  } catch (cause) {
    const isRefused = cause instanceof DOMException && cause.name === 'NotAllowedError';
    throw new Error(t(isRefused ? 'scan.refused' : 'scan.no-camera'), {cause});
  }
}

/**
 * Returns the square in the middle of the picture, which is what the user sees, as grey bytes.
 * @param {HTMLVideoElement} video
 * @param {CanvasRenderingContext2D} context
 */
function frameOf(video, context) {
  const {videoWidth, videoHeight} = video;
  const side = Math.min(videoWidth, videoHeight);
  const width = (context.canvas.width = context.canvas.height = Math.min(side, MAX_SIDE));
  context.drawImage(video, (videoWidth - side) / 2, (videoHeight - side) / 2, side, side, 0, 0, width, width);
  const {data} = context.getImageData(0, 0, width, width);
  // Green is most of the brightness.
  return {width, pixels: toBase64url(new Uint8Array(width * width).map((_, at) => data[at * 4 + 1]))};
}
