// @ts-check
/** The round picture above the details of a person, a group or the own profile, and the buttons that change it. */

import {avatar, loadPicture, setPicture} from './avatar.js';
import {ask, attempt, note} from './dialog.js';
import {fill, h} from '../lib/dom.js';
import {pictureToUpload} from './picture-chooser.js';
import {t} from '../i18n/texts.js';
import {openPicture} from './viewer.js';

/**
 * Returns the picture with what stands below it.
 * @param {import('../api/types.js').Pictured & {change?: (picture: string | undefined) => Promise<any>}} owner `change` sets a picture,
 *   or removes it; it is absent for those who may not.
 * @param {...import('../lib/dom.js').Child} children
 */
export function face(owner, ...children) {
  const {key, name, change} = owner;
  const round = h('div', {});

  /** @param {string | undefined} picture */
  const show = (picture) => {
    setPicture(key, picture);
    const shown = avatar(key, name, 'huge');
    fill(
      round,
      picture
        ? h(
            'button.face-button',
            {'type': 'button', 'aria-label': t('picture.show'), 'onclick': () => void openPicture({...owner, picture})},
            shown,
          )
        : shown,
    );
    choose.textContent = t(picture ? 'picture.change' : 'picture.add');
    if (!picture && document.activeElement === remove) choose.focus();
    remove.hidden = !picture;
  };
  /** @param {string | undefined} picture */
  const store = async (picture) => {
    await change?.(picture);
    show(await loadPicture(key));
    note(t(picture ? 'saved' : 'picture.removed'));
  };
  const choose = h('button.button', {
    type: 'button',
    onclick: () =>
      void attempt(async () => {
        const picture = await pictureToUpload();
        if (picture) await store(picture);
      }),
  });
  const remove = h(
    'button.button.danger',
    {
      type: 'button',
      onclick: () =>
        void attempt(async () => {
          if (await ask({title: t('picture.remove.question'), action: t('picture.remove'), dangerous: true}))
            await store(undefined);
        }),
    },
    t('picture.remove'),
  );

  show(owner.picture);
  return h('div.face', {}, round, children, change && h('div.actions', {}, choose, remove));
}
