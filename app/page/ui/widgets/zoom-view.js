/** A picture that is enlarged by click, double tap, wheel, pinch and keys, and moved by dragging and keys. */

/** @import {Point} from '../state/zoom.js' */

import {h} from '../lib/dom.js';
import {Zoom} from '../state/zoom.js';

/** Factor of one step by a key or a button. */
const STEP = 1.5;
/** Distance by which an arrow key moves the picture, pixels. */
const KEY_DISTANCE = 80;
/** Share of the height by which Page Up and Page Down move it. */
const PAGE_SHARE = 0.9;
/** Maximum distance that a pointer moves in a click, pixels. */
const MAX_CLICK_DISTANCE = 5;
/** Maximum time between the two taps of a double tap, milliseconds. */
const DOUBLE_TAP_TIME = 350;
/** Maximum distance that a finger moves in a tap, pixels. */
const MAX_TAP_DISTANCE = 12;
/** Turn of the wheel that doubles the size, pixels. A touchpad reports a pinch as small turns with Ctrl. */
const DOUBLING = {wheel: 350, pinch: 70};
/** Turn of the wheel for one of its lines, pixels. */
const WHEEL_LINE = 30;

export class ZoomView {
  /** @type {Zoom | undefined} */
  #zoom;
  /** @type {Map<number, Point>} */
  #pointers = new Map();
  /** Way of the pointers since the first was pressed, pixels. */
  #travelled = 0;
  /** Whether the last press was by a finger. Safari does not say so in a click. */
  #isFinger = false;
  #lastTap = -Infinity;
  #image;

  /**
   * @param {HTMLImageElement} image It must not have loaded yet.
   * @param {() => unknown} onClickBeside
   */
  constructor(image, onClickBeside) {
    this.#image = image;
    const element = (this.element = h('div.zoom', {}, image));
    const resizes = new ResizeObserver(() => {
      if (element.isConnected) this.#change((zoom) => zoom.resize(element.getBoundingClientRect()));
      else resizes.disconnect();
    });
    image.addEventListener('load', () => {
      this.#zoom = new Zoom({width: image.naturalWidth, height: image.naturalHeight}, element.getBoundingClientRect());
      this.#render(this.#zoom);
      resizes.observe(element);
    });
    element.addEventListener('wheel', (event) => this.#onWheel(event), {passive: false});
    element.addEventListener('pointerdown', (event) => this.#onPress(event));
    element.addEventListener('pointermove', (event) => this.#onMove(event));
    for (const type of /** @type {const} */ (['pointerup', 'pointercancel']))
      element.addEventListener(type, ({pointerId}) => this.#pointers.delete(pointerId));
    element.addEventListener('pointerup', (event) => this.#isFinger && this.#onLift(event));
    element.addEventListener('click', (event) => {
      if (this.#isFinger || this.#travelled > MAX_CLICK_DISTANCE) return;
      if (event.target === image) this.#change((zoom) => zoom.toggle(this.#pointOf(event)));
      else onClickBeside();
    });
  }

  /** Whether the picture reaches beyond its frame, sideways and up or down. A finger then moves it. */
  get overflows() {
    return this.#zoom?.overflows;
  }

  /** @param {1 | -1} direction In or out. */
  step(direction) {
    this.#change((zoom) => zoom.zoomBy(STEP ** direction));
  }

  /**
   * Returns whether it has used a key. It leaves the arrows to the left and right alone while the width fits.
   * @param {string} key
   */
  onKey(key) {
    const page = this.element.clientHeight * PAGE_SHARE;
    /** @type {Record<string, [number, number] | undefined>} */
    const moves = {
      ArrowUp: [0, KEY_DISTANCE],
      ArrowDown: [0, -KEY_DISTANCE],
      PageUp: [0, page],
      PageDown: [0, -page],
      Home: [0, Infinity],
      End: [0, -Infinity],
      ...(this.#zoom?.overflows.x && {ArrowLeft: [KEY_DISTANCE, 0], ArrowRight: [-KEY_DISTANCE, 0]}),
    };
    const move = moves[key];
    if (move) this.#change((zoom) => zoom.moveBy(...move));
    else if (key === '+' || key === '=') this.step(1);
    else if (key === '-') this.step(-1);
    else if (key === '0') this.#change((zoom) => zoom.reset());
    else return false;
    return true;
  }

  /** @param {WheelEvent} event */
  #onWheel(event) {
    event.preventDefault();
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : WHEEL_LINE;
    const [across, down] = [event.deltaX * unit, event.deltaY * unit];
    const isPinch = event.ctrlKey && Math.abs(down) < WHEEL_LINE;
    this.#change((zoom) => {
      // People read a long screenshot as they read a page.
      if (zoom.isLong && !event.ctrlKey) zoom.moveBy(-across, -down);
      else zoom.zoomBy(2 ** (-down / (isPinch ? DOUBLING.pinch : DOUBLING.wheel)), this.#pointOf(event));
    });
  }

  /** @param {PointerEvent} event */
  #onPress(event) {
    if (event.button !== 0) return;
    this.#isFinger = event.pointerType === 'touch';
    if (this.#pointers.size === 0) this.#travelled = 0;
    this.#pointers.set(event.pointerId, this.#pointOf(event));
    // The pointer may be released outside the frame.
    /** @type {Element} */ (event.target).setPointerCapture(event.pointerId);
  }

  /** @param {PointerEvent} event */
  #onLift(event) {
    const isTap = event.isPrimary && this.#travelled <= MAX_TAP_DISTANCE;
    const isSecond = isTap && event.timeStamp - this.#lastTap <= DOUBLE_TAP_TIME;
    this.#lastTap = isTap && !isSecond ? event.timeStamp : -Infinity;
    if (isSecond) this.#change((zoom) => zoom.toggle(this.#pointOf(event)));
  }

  /** @param {PointerEvent} event */
  #onMove(event) {
    const from = this.#pointers.get(event.pointerId);
    if (!from) return;
    const to = this.#pointOf(event);
    const other = [...this.#pointers.values()].find((point) => point !== from);
    this.#pointers.set(event.pointerId, to);
    this.#travelled += distance(from, to);
    this.#change((zoom) => {
      if (other) zoom.zoomBy(distance(to, other) / distance(from, other) || 1, other);
      else zoom.moveBy(to.x - from.x, to.y - from.y);
    });
  }

  /** @param {MouseEvent} event */
  #pointOf({clientX, clientY}) {
    const {left, top} = this.element.getBoundingClientRect();
    return {x: clientX - left, y: clientY - top};
  }

  /** @param {(zoom: Zoom) => void} change */
  #change(change) {
    if (!this.#zoom) return;
    change(this.#zoom);
    this.#render(this.#zoom);
  }

  /** @param {Zoom} zoom */
  #render({x, y, width, height, isEnlarged, overflows}) {
    // Whole pixels keep letters sharp.
    const translate = `${Math.round(x)}px ${Math.round(y)}px`;
    Object.assign(this.#image.style, {width: `${width}px`, height: `${height}px`, translate, visibility: 'inherit'});
    this.element.classList.toggle('enlarged', isEnlarged);
    this.element.classList.toggle('high', overflows.y);
    this.element.style.setProperty('--above', `${(-y / height) * 100}%`);
    this.element.style.setProperty('--visible', `${(this.element.clientHeight / height) * 100}%`);
  }
}

/**
 * @param {Point} one
 * @param {Point} other
 */
const distance = (one, other) => Math.hypot(one.x - other.x, one.y - other.y);
