/** The shapes in which the pictures of a message are shown. They are known before a picture loads. */

/** @typedef {{width: number, height: number}} Size Pixels. */

/** Maximum size of the pictures of a message, pixels at the normal text size. An album may be higher. */
export const MAX_THUMBNAIL = {width: 352, height: 384};
/** Minimum width and height of the frame around a picture, so that it is easy to click, pixels. */
const MIN_FRAME = 56;
/** Size of a picture whose sender has not stated it. */
const UNKNOWN = {width: 352, height: 264};
/** Maximum height in relation to the width of a picture that is not long. The screen of a phone has up to 2.4. */
const MAX_TALLNESS = 2.5;
/** Maximum width in relation to the height that a thumbnail has. */
const MAX_WIDENESS = 4;
/** Width in relation to the height of the part that is shown of a long picture. */
const TOP_PART = 3 / 4;
/** Maximum numbers of pictures of an album with 2, 3 and 4 columns. A larger one has 5. */
const ALBUM_STEPS = [4, 12, 20];

/**
 * Returns whether a picture is read from top to bottom, as a screenshot of a whole page.
 * @param {{width?: number, height?: number}} size
 */
export const isLong = ({width = 0, height = 0}) => width > 0 && height > width * MAX_TALLNESS;

/**
 * Returns the frame of a single picture. A picture is never enlarged, and an extreme shape is cropped.
 * @param {{width?: number, height?: number}} file
 * @returns {Size}
 */
export function frameOf(file) {
  const whole = file.width && file.height ? {width: file.width, height: file.height} : UNKNOWN;
  const isCropped = isLong(whole) && whole.height > MAX_THUMBNAIL.height;
  const height = isCropped ? Math.max(MAX_THUMBNAIL.height, whole.width / TOP_PART) : whole.height;
  const width = Math.min(whole.width, Math.max(MAX_THUMBNAIL.width, height * MAX_WIDENESS));
  const scale = Math.min(1, MAX_THUMBNAIL.width / width, MAX_THUMBNAIL.height / height);
  const side = (/** @type {number} */ length) => Math.max(MIN_FRAME, Math.round(length * scale));
  return {width: side(width), height: side(height)};
}

/**
 * Divides an album into rows that are all full. Shorter rows, whose pictures are larger, come first.
 * @template T
 * @param {T[]} pictures
 */
export function albumRows(pictures) {
  const columns = 2 + ALBUM_STEPS.filter((step) => pictures.length > step).length;
  const rest = [...pictures];
  const length = Math.ceil(pictures.length / columns);
  return Array.from({length}, (_, row) => rest.splice(0, Math.floor(rest.length / (length - row))));
}
