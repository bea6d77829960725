/** The long press and the swipe. They take only fingers. */

import {closestTo} from './dom.js';

/** Time for which a finger rests in a long press, milliseconds. */
const PRESS_DURATION = 450;
/** Maximum distance that a resting finger moves, pixels. */
const MAX_TREMOR = 10;
/** Minimum length of a swipe, pixels. */
const MIN_SWIPE = 64;
/** Width of the sides of the screen, where a swipe belongs to the system, pixels. */
const EDGE = 24;
/** Duration of the vibration that confirms a gesture, milliseconds. */
const TICK = 10;

/** @typedef {'left' | 'right' | 'up' | 'down'} Direction */

/**
 * @typedef {object} Swipe
 * @property {HTMLElement} element Follows the finger. It has the class `swiped`, and `far` once that is enough.
 * @property {() => unknown} run Is called if the finger is lifted far enough from its start.
 * @property {number} [max] Maximum distance that the element moves, pixels.
 */

/** Makes each long press fire exactly one `contextmenu`. Android fires one by itself, sooner or later; iOS does not. */
export function fireMenuOnLongPress() {
  addEventListener('pointerdown', (down) => isFinger(down) && followPress(down), {capture: true});
}

/**
 * Follows the swipes in an element. Its `touch-action` must leave their directions to the page.
 * @param {HTMLElement} area
 * @param {(direction: Direction, start: PointerEvent) => Swipe | false} begin Returns `false` to ignore a swipe.
 */
export function onSwipe(area, begin) {
  area.addEventListener('pointerdown', (down) => {
    if (isFinger(down) && down.clientX > EDGE && down.clientX < innerWidth - EDGE) followSwipe(down, begin);
  });
}

/** @param {PointerEvent} event */
const isFinger = ({pointerType, isPrimary}) => pointerType !== 'mouse' && isPrimary;

/** Browsers complain about a vibration before the first tap. */
const tick = () => navigator.userActivation?.hasBeenActive && navigator.vibrate?.(TICK);

/**
 * Follows a finger until it is lifted, the browser scrolls, or a second finger comes. Returns a function that ends it.
 * @param {PointerEvent} down
 * @param {(right: number, down: number) => void} onMove Gets the distances from the start.
 * @param {(isLifted: boolean) => void} onEnd
 */
function followFinger({clientX, clientY, pointerId}, onMove, onEnd) {
  const ended = new AbortController();
  const options = {capture: true, signal: ended.signal};
  const end = (isLifted = false) => {
    ended.abort();
    onEnd(isLifted);
  };
  addEventListener(
    'pointermove',
    (event) => event.pointerId === pointerId && onMove(event.clientX - clientX, event.clientY - clientY),
    options,
  );
  for (const type of ['pointerup', 'pointercancel', 'pointerdown'])
    addEventListener(type, () => end(type === 'pointerup'), options);
  return end;
}

/** @param {PointerEvent} down */
function followPress(down) {
  const {target, clientX, clientY} = down;
  // A field has the system's menu.
  if (!target || closestTo(down, 'input:not([type=checkbox]), textarea, select')) return;
  const ended = new AbortController();
  let isUsed = false;
  const fire = () => {
    clearTimeout(timer);
    const event = new MouseEvent('contextmenu', {bubbles: true, cancelable: true, button: 2, clientX, clientY});
    // The element of the press may have been drawn anew.
    isUsed = document.elementFromPoint(clientX, clientY)?.dispatchEvent(event) === false;
    if (!isUsed) return;
    tick();
    // Otherwise the end of the press is a click.
    target.addEventListener('touchend', (end) => end.cancelable && end.preventDefault(), {once: true});
  };
  const timer = setTimeout(fire, PRESS_DURATION);
  const replaceNative = (/** @type {MouseEvent} */ event) => {
    if (!event.isTrusted) return;
    event.stopPropagation();
    if (!isUsed) fire();
    if (isUsed) event.preventDefault();
  };
  addEventListener('contextmenu', replaceNative, {capture: true, signal: ended.signal});
  followFinger(
    down,
    (x, y) => Math.hypot(x, y) > MAX_TREMOR && clearTimeout(timer),
    () => {
      clearTimeout(timer);
      ended.abort();
    },
  );
}

/**
 * @param {PointerEvent} down
 * @param {Parameters<typeof onSwipe>[1]} begin
 */
function followSwipe(down, begin) {
  /** @type {(Swipe & {direction: Direction}) | undefined} */
  let swipe;
  let isFar = false;
  const onMove = (/** @type {number} */ x, /** @type {number} */ y) => {
    if (!swipe) {
      if (Math.hypot(x, y) <= MAX_TREMOR) return;
      const direction = directionOf(x, y);
      // A long press may have opened a sheet over the area.
      const isOnTop = [...document.querySelectorAll(':modal')].at(-1)?.contains(/** @type {Node} */ (down.target));
      const begun = isOnTop !== false && begin(direction, down);
      if (!begun) return stop();
      swipe = {...begun, direction};
    }
    const {element, direction, max = Infinity} = swipe;
    const distance = Math.max(0, {left: -x, right: x, up: -y, down: y}[direction]);
    const shown = Math.min(distance, max);
    if (distance >= MIN_SWIPE && !isFar) tick();
    isFar = distance >= MIN_SWIPE;
    element.classList.add('swiped');
    element.classList.toggle('far', isFar);
    element.style.translate = {left: `${-shown}px`, right: `${shown}px`, up: `0 ${-shown}px`, down: `0 ${shown}px`}[
      direction
    ];
  };
  const stop = followFinger(down, onMove, (isLifted) => {
    swipe?.element.classList.remove('swiped', 'far');
    swipe?.element.style.removeProperty('translate');
    if (isLifted && isFar) swipe?.run();
  });
}

/**
 * @param {number} x
 * @param {number} y
 * @returns {Direction}
 */
function directionOf(x, y) {
  if (Math.abs(x) > Math.abs(y)) return x > 0 ? 'right' : 'left';
  return y > 0 ? 'down' : 'up';
}

/** Returns the direction in which the page's language is written. */
export const writingDirection = () => (document.dir === 'rtl' ? 'left' : 'right');
