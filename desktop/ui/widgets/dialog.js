// @ts-check
/** Dialogs, menus and short notes. */

import {append, fill, h} from '../lib/dom.js';
import {errorText} from '../state/error-text.js';
import {icon} from './icons.js';
import {t} from '../i18n/texts.js';

/** Time for which a note is shown, milliseconds. */
const NOTE_TIME = 6000;

/**
 * Opens a dialog. Escape, the cross and a click beside it close it.
 * @param {string} title
 * @param {...import('../lib/dom.js').Child} children
 * @returns {HTMLDialogElement}
 */
export function dialog(title, ...children) {
  const back = /** @type {HTMLElement | null} */ (document.activeElement);
  const close = h(
    'button.icon-button',
    {'type': 'button', 'aria-label': t('close'), 'onclick': () => box.close()},
    icon('close'),
  );
  const box = /** @type {HTMLDialogElement} */ (h('dialog.dialog', {'aria-label': title}));
  append(box, [h('header.dialog-head', {}, h('h2', {}, title), close), h('div.dialog-body', {}, children)]);
  box.addEventListener('mousedown', (event) => {
    if (event.target === box) box.close();
  });
  box.addEventListener('close', () => {
    box.remove();
    back?.focus();
  });
  document.body.append(box);
  box.showModal();
  return box;
}

/**
 * Asks whether to do something. Resolves with the answer.
 * @param {{title: string, text?: string, action: string, dangerous?: boolean, details?: import('../lib/dom.js').Child}} question
 * @returns {Promise<boolean>}
 */
export function ask({title, text, action, dangerous, details}) {
  return new Promise((resolve) => {
    let answer = false;
    const yes = () => {
      answer = true;
      box.close();
    };
    const box = dialog(
      title,
      text && h('p', {}, text),
      details,
      h('div.actions', {}, [
        h('button.button', {type: 'button', onclick: () => box.close()}, t('cancel')),
        h(`button.button.${dangerous ? 'danger' : 'main'}`, {type: 'button', onclick: yes, autofocus: true}, action),
      ]),
    );
    box.addEventListener('close', () => resolve(answer));
  });
}

/**
 * Asks for a line of text. Resolves with `null` if the person gives up.
 * @param {{title: string, label: string, value?: string, action: string, text?: string, password?: boolean}} question
 * @returns {Promise<string | null>}
 */
export function askText({title, label, value = '', action, text, password}) {
  return new Promise((resolve) => {
    /** @type {string | null} */
    let answer = null;
    const input = /** @type {HTMLInputElement} */ (
      h('input', {value, autofocus: true, type: password ? 'password' : 'text', autocomplete: 'off'})
    );
    const submit = (/** @type {Event} */ event) => {
      event.preventDefault();
      answer = input.value.trim();
      box.close();
    };
    const box = dialog(
      title,
      text && h('p', {}, text),
      h('form', {onsubmit: submit}, [
        h('label.field', {}, h('span', {}, label), input),
        h('div.actions', {}, [
          h('button.button', {type: 'button', onclick: () => box.close()}, t('cancel')),
          h('button.button.main', {}, action),
        ]),
      ]),
    );
    input.select();
    box.addEventListener('close', () => resolve(answer));
  });
}

/**
 * Shows a short note for a while.
 * @param {string} text
 * @param {{action: string, run: () => void}} [more]
 */
export function note(text, more) {
  const known = document.querySelector('.note');
  known?.remove();
  const button = more && h('button.link', {type: 'button', onclick: () => (box.remove(), more.run())}, more.action);
  const box = h('div.note', {role: 'status'}, text, button);
  // Above an open dialog, too.
  (document.querySelector('dialog[open]:last-of-type') ?? document.body).append(box);
  setTimeout(() => box.remove(), NOTE_TIME);
}

/**
 * Runs something, and shows why it failed.
 * @param {() => Promise<any>} run
 */
export async function attempt(run) {
  try {
    return await run();
  } catch (error) {
    note(errorText(error));
    return undefined;
  }
}

/**
 * @typedef {{label: string, icon: import('./icons.js').IconName, run: () => void, dangerous?: boolean, keys?: string} | null | false | undefined | ''} MenuItem
 */

/** Whether a button of the mouse is down, or a finger. */
let isPressed = false;
for (const type of ['pointerdown', 'pointerup', 'pointercancel'])
  addEventListener(type, () => void (isPressed = type === 'pointerdown'), true);

/**
 * Opens a menu beside an element, or at a place on the screen.
 * @param {Element | {x: number, y: number}} at
 * @param {MenuItem[]} items
 * @param {import('../lib/dom.js').Child} [top] What stands above the items.
 */
export function menu(at, items, top) {
  const back = /** @type {HTMLElement | null} */ (document.activeElement);
  const box = h('div.menu', {role: 'menu', popover: 'auto'}, top);
  for (const item of items) {
    if (!item) continue;
    const run = () => {
      box.hidePopover();
      item.run();
    };
    box.append(
      h(`button.menu-item${item.dangerous ? '.danger' : ''}`, {type: 'button', role: 'menuitem', onclick: run}, [
        icon(item.icon),
        h('span', {}, item.label),
        item.keys && h('kbd', {}, item.keys),
      ]),
    );
  }
  box.addEventListener('keydown', (event) => {
    const all = [...box.querySelectorAll('button')];
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (!step) return;
    event.preventDefault();
    const now = all.indexOf(/** @type {HTMLButtonElement} */ (document.activeElement));
    all[(now + step + all.length) % all.length]?.focus();
  });
  box.addEventListener('toggle', (event) => {
    if (/** @type {ToggleEvent} */ (event).newState !== 'closed') return;
    if (box.contains(document.activeElement) || document.activeElement === document.body) back?.focus();
    box.remove();
  });
  (back?.closest('dialog') ?? document.body).append(box);
  const open = () => {
    box.showPopover();
    place(box, at);
    /** @type {HTMLElement | null} */ (box.querySelector('[role=menuitem]'))?.focus();
  };
  // The end of the press that opens a menu would close it again.
  if (isPressed) addEventListener('pointerup', () => setTimeout(open), {once: true});
  else open();
  return box;
}

/**
 * Places a box beside an element, inside the window.
 * @param {HTMLElement} box
 * @param {Element | {x: number, y: number}} at
 */
export function place(box, at) {
  const {width, height} = box.getBoundingClientRect();
  const rect = at instanceof Element ? at.getBoundingClientRect() : new DOMRect(at.x, at.y, 0, 0);
  const isLeft = (document.documentElement.dir === 'rtl') !== rect.left + width > innerWidth - 8;
  const x = isLeft ? rect.right - width : rect.left;
  const y = rect.bottom + 4 + height > innerHeight ? rect.top - height - 4 : rect.bottom + 4;
  box.style.left = `${Math.max(8, Math.min(x, innerWidth - width - 8))}px`;
  box.style.top = `${Math.max(8, Math.min(y, innerHeight - height - 8))}px`;
}

/**
 * Replaces a part of the page by a note that something is loading, and then by the result.
 * @param {Element} parent
 * @param {Promise<import('../lib/dom.js').Child>} content
 */
export async function load(parent, content) {
  try {
    fill(parent, await content);
  } catch (error) {
    fill(parent, h('p.trouble', {}, errorText(error)));
  }
}
