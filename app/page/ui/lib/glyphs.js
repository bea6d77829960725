/** What the fonts of the system can draw. */

/** Side of the canvas, pixels. */
const SIZE = 16;
/** The same fonts as those of the emoji picker. */
const FONT = `${SIZE}px "Noto Color Emoji", emoji`;

/** @type {OffscreenCanvasRenderingContext2D | null | undefined} */
let context;

/**
 * Returns whether an emoji is drawn as one picture. An unknown one is blank or a box in the colour of the text, and
 * an unknown sequence falls apart into several pictures.
 * @param {string} emoji
 */
export function canDraw(emoji) {
  context ??= new OffscreenCanvas(SIZE, SIZE).getContext('2d', {willReadFrequently: true});
  if (!context) return true;
  Object.assign(context, {font: FONT, textBaseline: 'top', fillStyle: '#f00'});
  if (context.measureText(emoji).width > 1.5 * context.measureText('😀').width) return false;
  context.clearRect(0, 0, SIZE, SIZE);
  context.fillText(emoji, 0, 0);
  // Text has only red.
  return context.getImageData(0, 0, SIZE, SIZE).data.some((value, index) => index % 4 === 1 && value > 0);
}
