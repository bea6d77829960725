// @ts-check
/** Emoji by name. */

import {place} from './dialog.js';
import {fill, h} from '../lib/dom.js';
import {t} from '../i18n/texts.js';

/** Number of emoji that a search shows. */
const FOUND = 90;
/** Reactions that are offered first. */
export const FREQUENT = ['👍', '❤️', '😂', '😮', '😢', '🙏'];

/** Each emoji with its name, short names and group. @type {Promise<[string, string, string[], number][]> | null} */
let all = null;

function load() {
  all ??= fetch('/emoji.json').then((answer) => answer.json());
  return all;
}

/**
 * Finds emoji whose names contain the words.
 * @param {string} words
 * @param {number} limit
 */
export async function findEmoji(words, limit) {
  const wanted = words
    .toLowerCase()
    .split(/[\s_]+/u)
    .filter(Boolean);
  const fits = (/** @type {string} */ name) => wanted.every((word) => name.includes(word));
  const found = (await load()).filter(([, name, short]) => fits(name.toLowerCase()) || short.some(fits));
  // Names that begin with the word come first.
  const rank = (/** @type {[string, string, string[], number]} */ [, name, short]) =>
    Number(![name, ...short].some((one) => one.toLowerCase().startsWith(wanted[0] ?? '')));
  return found.sort((one, other) => rank(one) - rank(other)).slice(0, limit);
}

/**
 * Opens a box to choose an emoji.
 * @param {Element} at
 * @param {(emoji: string) => void} choose
 */
export function emojiPicker(at, choose) {
  const back = /** @type {HTMLElement | null} */ (document.activeElement);
  const grid = h('div.emoji-grid', {'role': 'group', 'aria-label': t('emoji')});
  const input = /** @type {HTMLInputElement} */ (
    h('input', {'type': 'search', 'placeholder': t('emoji.search'), 'aria-label': t('emoji.search')})
  );
  const box = h('div.menu.emoji-picker', {'popover': 'auto', 'role': 'dialog', 'aria-label': t('emoji')}, input, grid);
  const show = async () => {
    const found = await findEmoji(input.value, FOUND);
    fill(
      grid,
      found.map(([emoji, name]) =>
        h(
          'button',
          {
            'type': 'button',
            'title': name,
            'aria-label': name,
            'onclick': () => {
              box.hidePopover();
              choose(emoji);
            },
          },
          emoji,
        ),
      ),
    );
  };
  input.oninput = () => void show();
  input.onkeydown = (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    grid.querySelector('button')?.click();
  };
  box.addEventListener('toggle', (event) => {
    if (/** @type {ToggleEvent} */ (event).newState !== 'closed') return;
    box.remove();
    back?.focus();
  });
  document.body.append(box);
  box.showPopover();
  place(box, at);
  input.focus();
  void show().then(() => place(box, at));
}
