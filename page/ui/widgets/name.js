/** @import {ShownName} from '#api' */

import {h} from '../lib/dom.js';

/**
 * Returns a name with its address, if it has one.
 * @param {ShownName} shown
 */
export function nameElement({name, address}) {
  return h('span.shown-name', {}, [
    h('bdi', {}, name),
    address && [' ', h('bdi.address', {dir: 'ltr', title: address}, address)],
  ]);
}
