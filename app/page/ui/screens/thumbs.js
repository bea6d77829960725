/** What the whole page does for fingers. */

import {closestTo} from '../lib/dom.js';
import {fireMenuOnLongPress} from '../lib/gestures.js';
import {followKeyboard, isTouch} from '../lib/touch.js';
import {toast} from '../widgets/toast.js';

export function supportThumbs() {
  followKeyboard();
  fireMenuOnLongPress();
  addEventListener('contextmenu', showTitle);
  // Without a listener, Safari shows no element as pressed.
  document.addEventListener('touchstart', () => undefined, {passive: true});
}

/**
 * Shows on a long press what a mouse gets by pointing, unless the element has a menu.
 * @param {MouseEvent} event
 */
function showTitle(event) {
  const title = closestTo(event, '[title]')?.getAttribute('title');
  if (!title || event.defaultPrevented || !isTouch()) return;
  event.preventDefault();
  toast(title);
}
