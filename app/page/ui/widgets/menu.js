/** Pop-up menus. */

/** @import {Child} from '../lib/dom.js' */
/** @import {IconName} from './icons.js' */
/** @import {Anchor} from './popup.js' */

import {arrowStep, classes, focused, h} from '../lib/dom.js';
import {wrap} from '../lib/numbers.js';
import {plainButton} from './controls.js';
import {icon} from './icons.js';
import {closePopup, showPopup} from './popup.js';

/** @typedef {{label: string, icon: IconName, run: () => unknown, dangerous?: boolean, shortcut?: string}} MenuItem */

/**
 * Opens a menu.
 * @param {Anchor} anchor
 * @param {(MenuItem | false)[]} items `false` is skipped.
 * @param {Child} [header]
 */
export function openMenu(anchor, items, header) {
  const menu = h('div.menu', {}, header);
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
  showPopup(menu, anchor, rows[0] ?? menu.querySelector('button'));
}

/**
 * @param {HTMLElement} menu
 * @param {MenuItem} item
 */
function menuItem(menu, item) {
  const run = () => {
    closePopup(menu);
    item.run();
  };
  return plainButton(classes({'menu-item': true, 'danger': item.dangerous}), run, {role: 'menuitem'}, [
    icon(item.icon),
    h('span', {}, item.label),
    item.shortcut && h('kbd', {}, item.shortcut),
  ]);
}
