/** Notes that several pages show. */

/** @import {PersonSummary} from './routes.js' */

import {session} from './api.js';
import {button} from './controls.js';
import {h, withCode} from './dom.js';

/**
 * @param {string} link Of an invitation that was just created.
 * @param {string} [whom]
 */
export function linkNote(link, whom = 'the new person') {
  const copy = button('Copy', async () => {
    await navigator.clipboard.writeText(link);
    copy.textContent = 'Copied';
  });
  const text = `Send this link to ${whom}. It is shown only once:`;
  // Browsers offer the clipboard only with TLS or on loopback.
  return h('p', {class: 'made'}, text, h('code', {}, link), isSecureContext && copy);
}

/** @param {PersonSummary} person */
export const personalLinkNote = ({link, full_name, alias}) =>
  link && linkNote(link, full_name ? `${full_name} (${alias})` : alias);

export function directoryNote() {
  const text =
    'The directory is turned off, so users cannot see people or teams. ' +
    'Set `enabled = true` under `[directory]` in the configuration, and restart the relay.';
  return !session.hasDirectory && h('p', {class: 'alarm'}, withCode(text));
}

/** @param {{scim: boolean}} entry A person or a team. */
export const scimNote = ({scim}) =>
  scim &&
  h('p', {class: 'quiet'}, 'Your identity provider manages this entry through SCIM and can overwrite your changes.');
