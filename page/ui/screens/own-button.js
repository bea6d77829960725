/** Who the user is: their picture in the head of the list, with its menu, and their address. */

import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {me, meChanged} from '../state/account.js';
import {addAccount} from '../state/accounts.js';
import {plainName} from '../state/names.js';
import {avatar} from '../widgets/avatar.js';
import {button, plainButton} from '../widgets/controls.js';
import {openMenu} from '../widgets/menu.js';
import {nameElement} from '../widgets/name.js';
import {attempt, toast} from '../widgets/toast.js';

/** @typedef {{openChat: (key: string) => void}} Host */

/**
 * Returns the button with the user's picture.
 * @param {Host} host
 */
export function ownButton(host) {
  const label = h('span.hidden-text', {}, t('own.button', {alias: me.alias}));
  const props = {'aria-haspopup': 'menu', 'title': me.alias};
  /** @type {HTMLElement} */
  const element = plainButton('own-button', () => openOwnMenu(element, host), props, label);
  const picture = element.appendChild(h('span'));
  const render = () => fill(picture, avatar(me.alias, me.name || me.alias));
  meChanged.subscribe(render);
  render();
  return element;
}

/** Returns the user's address, with a button that copies it. */
export function ownAddress() {
  return h('div.own-address', {}, [
    h('span.names', {}, h('small.quiet', {}, t('own.address')), h('bdi', {dir: 'ltr'}, me.alias)),
    button(t('copy'), copyAddress),
  ]);
}

/**
 * @param {HTMLElement} anchor
 * @param {Host} host
 */
function openOwnMenu(anchor, host) {
  const shown = me.name ? {name: me.name, address: me.alias} : plainName(me.alias);
  openMenu(
    anchor,
    [
      {label: t('own.copy'), icon: 'copy', run: copyAddress},
      {label: t('self'), icon: 'edit', run: () => host.openChat(me.alias)},
      {label: t('accounts.add'), icon: 'add', run: () => attempt(addAccount)},
    ],
    h('div.own-name', {}, nameElement(shown)),
  );
}

function copyAddress() {
  return attempt(() => navigator.clipboard.writeText(me.alias).then(() => toast(t('copied'))));
}
