/** The screen on which the user answers somebody who wants to write to them. */

/** @import {Request} from '#api' */

import {call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {chats} from '../state/account.js';
import {avatar} from '../widgets/avatar.js';
import {button, buttonRow} from '../widgets/controls.js';
import {attempt} from '../widgets/toast.js';

/**
 * @param {Request} request
 * @param {{openChat: (key: string) => void, closeChat: () => void}} host
 */
export function requestScreen({alias, kind, room, verified}, host) {
  const answer = (/** @type {'accept' | 'reject' | 'block'} */ method) => () =>
    attempt(async () => {
      await call(method, {alias, timeout_ms: 8000});
      await chats.load();
      // The user may have opened another chat meanwhile.
      if (!screen.isConnected) return;
      if (method === 'accept') host.openChat(kind === 'direct' ? alias : room);
      else host.closeChat();
    });
  /** @type {HTMLElement} */
  const screen = h('main.nothing', {}, [
    avatar(alias, alias, 'huge'),
    h('h2', {}, h('bdi', {}, alias)),
    h('p', {}, t(kind === 'direct' ? 'request.about' : 'request.group')),
    !verified && h('p.error', {}, t('request.unverified')),
    buttonRow(
      button(t('block'), answer('block'), 'danger'),
      button(t('request.reject'), answer('reject')),
      button(t('request.accept'), answer('accept'), 'main'),
    ),
  ]);
  return screen;
}
