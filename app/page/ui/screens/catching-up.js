/** The note that says how many messages still wait at the relay. */

import {on} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';

export function catchingUpNote() {
  // It is no `status`, because a screen reader would speak each number.
  const note = h('p.catching-up', {hidden: true});
  on('catching-up', ({left}) => {
    note.hidden = left === 0;
    note.textContent = t('catching-up', {n: left});
  });
  for (const type of /** @type {const} */ (['disconnected', 'caught-up'])) on(type, () => (note.hidden = true));
  return note;
}
