/** A popover in which the user finds an emoji by name. */

import {t} from '../i18n/texts.js';
import {fill, focused, h} from '../lib/dom.js';
import {findEmoji} from '../state/emoji.js';
import {plainButton, searchField} from './controls.js';
import {placePopover} from './menu.js';

/** Maximum number of emoji that are shown. */
const MAX_RESULTS = 90;

/**
 * @param {Element} anchor
 * @param {(emoji: string) => unknown} onPick
 */
export function openEmojiPicker(anchor, onPick) {
  const opener = focused();
  const grid = h('div.emoji-grid', {'role': 'group', 'aria-label': t('emoji')});
  const input = searchField(t('emoji.search'), grid, search);
  const picker = h(
    'div.menu.emoji-picker',
    {'popover': 'auto', 'role': 'dialog', 'aria-label': t('emoji')},
    input,
    grid,
  );

  async function search() {
    const found = await findEmoji(input.value, MAX_RESULTS);
    fill(
      grid,
      found.map(([emoji, name]) => plainButton('', () => pick(emoji), {'title': name, 'aria-label': name}, emoji)),
    );
  }

  /** @param {string} emoji */
  function pick(emoji) {
    picker.hidePopover();
    onPick(emoji);
  }

  picker.addEventListener('toggle', ({newState}) => {
    if (newState !== 'closed') return;
    picker.remove();
    opener?.focus();
  });
  document.body.append(picker);
  picker.showPopover();
  placePopover(picker, anchor);
  input.focus();
  void search().then(() => placePopover(picker, anchor));
}
