// @ts-check
/** What people are called. The program decides it; the page never shows the name without the address that comes with it. */

import {h} from '../lib/dom.js';

/** @typedef {import('../api/types.js').ShownName} ShownName */

/**
 * Returns a name that needs no address: an address itself, or the name of a group.
 * @param {string} name
 * @returns {ShownName}
 */
export const plainName = (name) => ({name, address: null});

/** @param {import('../api/types.js').Message} message */
export const senderOf = (message) => message.sender_shown ?? plainName(message.sender ?? '');

/**
 * Returns a name for a sentence. It is isolated, so that its direction does not turn the address.
 * @param {ShownName} shown
 */
export const nameText = ({name, address}) => (address ? `\u2068${name}\u2069 (\u2066${address}\u2069)` : name);

/** @param {ShownName} shown */
export const nameElement = ({name, address}) =>
  h(
    'span.shown-name',
    {},
    h('bdi', {}, name),
    address && [' ', h('bdi.address', {dir: 'ltr', title: address}, address)],
  );
