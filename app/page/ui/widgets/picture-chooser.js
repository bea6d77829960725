/** Lets the user choose the picture of a profile or a group. */

import {toBase64url} from '../lib/base64url.js';
import {h} from '../lib/dom.js';

/** Side lengths that are tried, pixels. The program makes the small version. */
const SIDES = [1024, 800, 640, 400];
/** JPEG qualities that are tried for each side length. Below the last, a smaller picture looks better. */
const QUALITIES = [0.85, 0.75, 0.65, 0.55];
/** Maximum size of the picture, bytes. */
const MAX_SIZE = 512 * 1024;

/** Returns the central square of a chosen picture as a JPEG file in base64url, or `undefined`. */
export async function choosePicture() {
  const file = await chooseFile();
  if (!file) return undefined;
  const image = await createImageBitmap(file);
  for (const side of new Set(SIDES.map((side) => Math.min(side, image.width, image.height)))) {
    const canvas = cropToSquare(image, side);
    for (const quality of QUALITIES) {
      const jpeg = await canvas.convertToBlob({type: 'image/jpeg', quality});
      if (jpeg.size <= MAX_SIZE) return toBase64url(new Uint8Array(await jpeg.arrayBuffer()));
    }
  }
  return undefined;
}

/** @returns {Promise<File | undefined>} */
function chooseFile() {
  return new Promise((resolve) => {
    const input = h('input', {type: 'file', accept: 'image/*'});
    input.onchange = () => resolve(input.files?.[0]);
    input.oncancel = () => resolve(undefined);
    input.click();
  });
}

/**
 * @param {ImageBitmap} image
 * @param {number} side Of the result, pixels.
 */
function cropToSquare(image, side) {
  const canvas = new OffscreenCanvas(side, side);
  const context = /** @type {OffscreenCanvasRenderingContext2D} */ (canvas.getContext('2d'));
  const crop = Math.min(image.width, image.height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (image.width - crop) / 2, (image.height - crop) / 2, crop, crop, 0, 0, side, side);
  return canvas;
}
