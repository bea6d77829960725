// @ts-check
/** Errors in the person's language. Those that the page does not know keep the words of the program. */

import {CallError} from '../api/connection.js';
import {t} from '../i18n/texts.js';

/** @type {Record<string, import('../i18n/texts.js').Key>} */
const KNOWN = {
  'alias-taken': 'error.alias-taken',
  'bad-name': 'address.bad',
  'invalid-invite': 'error.invite',
  'registration-closed': 'error.closed',
  'relay-not-running': 'error.relay',
  'relay-unreachable': 'error.other-relay',
  'unknown-account': 'error.nobody',
  'unknown-relay': 'error.nobody',
  'wrong-passphrase': 'error.passphrase',
  'wrong-words': 'error.words',
  'already-registered': 'error.used',
  'interrupted': 'program.gone',
  'file-gone': 'error.file-gone',
  'link-expired': 'error.link',
  'link-revoked': 'error.link',
  'link-used-up': 'error.link',
  'quota-exceeded': 'error.quota',
  'no-picture': 'picture.removed',
  'file-damaged': 'error.file-damaged',
  'file-incomplete': 'error.file-incomplete',
  'upload-failed': 'error.upload',
};

/** @param {unknown} error */
export function errorText(error) {
  if (error instanceof CallError && KNOWN[error.code]) return t(KNOWN[error.code]);
  return error instanceof Error ? error.message : String(error);
}
