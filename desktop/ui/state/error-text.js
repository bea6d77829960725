/** Errors in the user's language. */

/** @import {Key} from '../i18n/texts.js' */

import {codeOf} from '../api/call-error.js';
import {t} from '../i18n/texts.js';

/** @type {Record<string, Key | undefined>} */
const TEXT_OF_CODE = {
  'alias-taken': 'error.alias-taken',
  'already-registered': 'error.used',
  'bad-name': 'address.bad',
  'file-damaged': 'error.file-damaged',
  'file-gone': 'error.file-gone',
  'file-incomplete': 'error.file-incomplete',
  'interrupted': 'program.gone',
  'invalid-invite': 'error.invite',
  'link-expired': 'error.link',
  'link-revoked': 'error.link',
  'link-used-up': 'error.link',
  'no-picture': 'picture.removed',
  'quota-exceeded': 'error.quota',
  'registration-closed': 'error.closed',
  'relay-not-running': 'error.relay',
  'relay-unreachable': 'error.other-relay',
  'unknown-account': 'error.nobody',
  'unknown-relay': 'error.nobody',
  'upload-failed': 'error.upload',
  'wrong-passphrase': 'error.passphrase',
  'wrong-words': 'error.words',
};

/**
 * Returns the translation of an error, or its own message if there is none.
 * @param {unknown} error
 */
export function errorText(error) {
  const key = TEXT_OF_CODE[codeOf(error)];
  if (key) return t(key);
  return error instanceof Error ? error.message : String(error);
}
