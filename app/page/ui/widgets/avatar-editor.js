/** The large avatar at the top of a profile or a group, with the buttons that change it. */

/** @import {Child} from '../lib/dom.js' */

import {t} from '../i18n/texts.js';
import {fill, focused, h} from '../lib/dom.js';
import {avatar, loadPicture, setPicture} from './avatar.js';
import {button, buttonRow, plainButton} from './controls.js';
import {confirmDialog} from './dialog.js';
import {choosePicture} from './picture-chooser.js';
import {attempt, toast} from './toast.js';
import {viewProfilePicture} from './viewer.js';

/**
 * @param {object} owner
 * @param {string} owner.key An alias, or the id of a room.
 * @param {string} owner.name
 * @param {string | null | undefined} owner.picture The small version, base64url.
 * @param {boolean} [owner.isOwn] Whether it is this account.
 * @param {(picture: string | undefined) => Promise<unknown>} [owner.save] Sets or removes the picture, if the user may.
 * @param {...Child} caption
 */
export function avatarEditor({key, name, picture: initial, isOwn = false, save}, ...caption) {
  const frame = h('div');
  const chooseButton = button('', () => attempt(choose));
  const removeButton = button(t('picture.remove'), () => attempt(remove), 'danger');

  /** @param {string | null | undefined} picture */
  function render(picture) {
    setPicture(key, picture);
    const image = avatar(key, name, 'huge');
    if (picture) {
      const view = () => viewProfilePicture({key, name, picture, isOwn});
      fill(frame, plainButton('avatar-button', view, {'aria-label': t('picture.show')}, image));
    } else {
      fill(frame, image);
      if (focused() === removeButton) chooseButton.focus();
    }
    chooseButton.textContent = t(picture ? 'picture.change' : 'picture.add');
    removeButton.hidden = !picture;
  }

  async function choose() {
    const picture = await choosePicture();
    if (picture) await store(picture);
  }

  async function remove() {
    const question = {title: t('picture.remove.question'), action: t('picture.remove'), dangerous: true};
    if (await confirmDialog(question)) await store(undefined);
  }

  /** @param {string | undefined} picture */
  async function store(picture) {
    await save?.(picture);
    render(await loadPicture(key));
    toast(t(picture ? 'saved' : 'picture.removed'));
  }

  render(initial);
  return h('div.avatar-editor', {}, frame, caption, save && buttonRow(chooseButton, removeButton));
}
