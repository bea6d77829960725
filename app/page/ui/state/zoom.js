/** @import {Size} from './thumbnails.js' */

import {clamp} from '../lib/numbers.js';
import {isLong} from './thumbnails.js';

/** Maximum size of a pixel of a picture, pixels of the page. */
const MAX_SCALE = 8;
/** A click enlarges to the real size, but at least and at most by these factors. */
const CLICK_FACTORS = {min: 2, max: 3};

/** @typedef {{x: number, y: number}} Point Pixels from the top left corner of the frame. */

/** Size and place of a picture in a frame. It is centred if it fits, and otherwise leaves no gap at an edge. */
export class Zoom {
  scale = 1;
  /** The top left corner of the picture. */
  x = 0;
  y = 0;
  #picture;
  #frame;

  /**
   * @param {Size} picture
   * @param {Size} frame
   */
  constructor(picture, frame) {
    this.#picture = picture;
    this.#frame = frame;
    this.reset();
  }

  get width() {
    return this.#picture.width * this.scale;
  }

  get height() {
    return this.#picture.height * this.scale;
  }

  get isLong() {
    return isLong(this.#picture);
  }

  get isEnlarged() {
    return this.scale > this.#initialScale;
  }

  /** Whether the picture reaches beyond the frame, sideways and up or down. */
  get overflows() {
    return {x: this.width > this.#frame.width + 1, y: this.height > this.#frame.height + 1};
  }

  /** Shows the whole picture, or the top of a long one at a width that can be read. */
  reset() {
    this.scale = this.#initialScale;
    this.#place(0, 0);
  }

  /** @param {Size} frame */
  resize(frame) {
    const wasInitial = this.scale === this.#initialScale;
    this.#frame = frame;
    this.#scaleTo(wasInitial ? this.#initialScale : this.scale, {x: 0, y: 0});
  }

  /**
   * @param {number} factor
   * @param {Point} [fixed] The point that stays where it is. Without one, the centre.
   */
  zoomBy(factor, fixed = {x: this.#frame.width / 2, y: this.#frame.height / 2}) {
    this.#scaleTo(this.scale * factor, fixed);
  }

  /**
   * Enlarges the picture, or returns to its first size.
   * @param {Point} fixed
   */
  toggle(fixed) {
    const initial = this.#initialScale;
    const enlarged = clamp(1, initial * CLICK_FACTORS.min, initial * CLICK_FACTORS.max);
    this.#scaleTo(this.scale === initial ? enlarged : initial, fixed);
  }

  /**
   * Moves the picture, as far as its edges allow.
   * @param {number} right
   * @param {number} down
   */
  moveBy(right, down) {
    this.#place(this.x + right, this.y + down);
  }

  get #fittingWidth() {
    return Math.min(1, this.#frame.width / this.#picture.width);
  }

  get #fittingScale() {
    return Math.min(this.#fittingWidth, this.#frame.height / this.#picture.height);
  }

  get #initialScale() {
    return this.isLong ? this.#fittingWidth : this.#fittingScale;
  }

  /**
   * @param {number} wanted
   * @param {Point} fixed
   */
  #scaleTo(wanted, fixed) {
    const scale = clamp(wanted, this.#fittingScale, MAX_SCALE);
    // A frame that is not displayed has no size.
    const factor = this.scale > 0 ? scale / this.scale : 1;
    this.scale = scale;
    this.#place(fixed.x - (fixed.x - this.x) * factor, fixed.y - (fixed.y - this.y) * factor);
  }

  /**
   * @param {number} x
   * @param {number} y
   */
  #place(x, y) {
    this.x = placed(x, this.#frame.width - this.width);
    this.y = placed(y, this.#frame.height - this.height);
  }
}

/**
 * @param {number} start
 * @param {number} room By how much the frame is longer than the picture.
 */
const placed = (start, room) => (room >= 0 ? room / 2 : clamp(start, room, 0));
