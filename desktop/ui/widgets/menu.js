/** Pop-up menus. */

/** @import {Child} from '../lib/dom.js' */
/** @import {IconName} from './icons.js' */

import {arrowStep, classes, focused, h} from '../lib/dom.js';
import {clamp, wrap} from '../lib/numbers.js';
import {plainButton} from './controls.js';
import {icon} from './icons.js';

/** Minimum distance of a popover from the edge of the window, pixels. */
const MARGIN = 8;
/** Distance of a popover from its anchor, pixels. */
const GAP = 4;

/** @typedef {Element | {x: number, y: number}} Anchor */
/** @typedef {{label: string, icon: IconName, run: () => unknown, dangerous?: boolean, shortcut?: string}} MenuItem */

let isPointerDown = false;
for (const type of ['pointerdown', 'pointerup', 'pointercancel']) {
  addEventListener(type, () => (isPointerDown = type === 'pointerdown'), {capture: true});
}

/**
 * Opens a menu.
 * @param {Anchor} anchor
 * @param {(MenuItem | false)[]} items `false` is skipped.
 * @param {Child} [header]
 */
export function openMenu(anchor, items, header) {
  const opener = focused();
  const menu = h('div.menu', {popover: 'auto'}, header);
  const rows = items.flatMap((item) => (item ? [menuItem(menu, item)] : []));
  // The role `menu` allows only items, so the header stands outside.
  if (rows.length > 0) menu.append(h('div', {role: 'menu'}, rows));
  menu.addEventListener('keydown', (event) => {
    if (!arrowStep(event)) return;
    event.preventDefault();
    const buttons = [...menu.querySelectorAll('button')];
    const current = buttons.findIndex((button) => button === focused());
    buttons[wrap(current + arrowStep(event), buttons.length)]?.focus();
  });
  menu.addEventListener('toggle', ({newState}) => {
    if (newState !== 'closed') return;
    if (menu.contains(focused()) || focused() === document.body) opener?.focus();
    menu.remove();
  });
  (opener?.closest('dialog') ?? document.body).append(menu);
  const show = () => {
    menu.showPopover();
    placePopover(menu, anchor);
    (rows[0] ?? menu.querySelector('button'))?.focus();
  };
  // The end of the press that opens a menu would close it again.
  if (isPointerDown) addEventListener('pointerup', () => setTimeout(show), {once: true});
  else show();
  return menu;
}

/**
 * @param {HTMLElement} menu
 * @param {MenuItem} item
 */
function menuItem(menu, item) {
  const run = () => {
    menu.hidePopover();
    item.run();
  };
  return plainButton(classes({'menu-item': true, 'danger': item.dangerous}), run, {role: 'menuitem'}, [
    icon(item.icon),
    h('span', {}, item.label),
    item.shortcut && h('kbd', {}, item.shortcut),
  ]);
}

/**
 * Places a popover below its anchor, or wherever it fits into the window.
 * @param {HTMLElement} popover
 * @param {Anchor} anchor
 */
export function placePopover(popover, anchor) {
  const {width, height} = popover.getBoundingClientRect();
  const rect = anchor instanceof Element ? anchor.getBoundingClientRect() : new DOMRect(anchor.x, anchor.y, 0, 0);
  const overflowsRight = rect.left + width > innerWidth - MARGIN;
  const opensLeft = (document.documentElement.dir === 'rtl') !== overflowsRight;
  const x = opensLeft ? rect.right - width : rect.left;
  const y = rect.bottom + GAP + height > innerHeight ? rect.top - height - GAP : rect.bottom + GAP;
  popover.style.left = `${clamp(x, MARGIN, innerWidth - width - MARGIN)}px`;
  popover.style.top = `${clamp(y, MARGIN, innerHeight - height - MARGIN)}px`;
}
