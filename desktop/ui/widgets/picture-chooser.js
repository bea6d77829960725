// @ts-check
/** Makes a square picture for a profile or a group from one that a person chooses. */

import {h} from '../lib/dom.js';

/** Sides that are tried, pixels. The client makes the small version itself. */
const SIDES = [1024, 800, 640, 400];
/** Lowest qualities at which a picture still looks good, best first. */
const QUALITIES = [0.85, 0.75, 0.65, 0.55];
/** Largest picture of a profile, bytes. */
const MOST = 512 * 1024;

/** @returns {Promise<File | undefined>} */
function choose() {
  return new Promise((resolve) => {
    const input = /** @type {HTMLInputElement} */ (h('input', {type: 'file', accept: 'image/*'}));
    input.onchange = () => resolve(input.files?.[0]);
    input.oncancel = () => resolve(undefined);
    input.click();
  });
}

/** Returns the chosen picture as base64url, or `undefined`. */
export async function pictureToUpload() {
  const file = await choose();
  if (!file) return undefined;
  const image = await createImageBitmap(file);
  const side = Math.min(image.width, image.height);
  for (const size of new Set(SIDES.map((most) => Math.min(most, side)))) {
    const canvas = new OffscreenCanvas(size, size);
    const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, (image.width - side) / 2, (image.height - side) / 2, side, side, 0, 0, size, size);
    for (const quality of QUALITIES) {
      const picture = new Uint8Array(await (await canvas.convertToBlob({type: 'image/jpeg', quality})).arrayBuffer());
      if (picture.length <= MOST) {
        const binary = Array.from(picture, (byte) => String.fromCharCode(byte)).join('');
        return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
      }
    }
  }
  return undefined;
}
