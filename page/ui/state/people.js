/** The people whom the user can choose: to write to them, or to add them to a group. */

/** @import {ShownName} from '#api' */

import {codeOf} from '../api/call-error.js';
import {t} from '../i18n/texts.js';
import {errorText} from './error-text.js';
import {isAddress, plainName} from './names.js';

/** Maximum number of people that are offered. */
const MAX_RESULTS = 40;
/** Time for which the check of an address waits for the relays, milliseconds. */
const LOOKUP_TIMEOUT = 5000;
/** Codes that rule an address out. After any other error a message to it can wait. */
const WRONG_ADDRESS = ['account-deleted', 'bad-name', 'bad-parameters', 'unknown-account', 'unknown-relay'];

/**
 * `isNew` is true for an address that the user has typed, and does not know yet.
 * @typedef {{alias: string, shown: ShownName, isNew?: boolean}} Candidate
 */

/**
 * Returns the people whose name or address contains a text. A whole address comes first, known or not.
 * @param {Candidate[]} known
 * @param {string} text
 * @param {string} [domain] A name that matches nobody is completed with it.
 * @returns {Candidate[]}
 */
export function findPeople(known, text, domain) {
  const query = text.trim().toLocaleLowerCase();
  const found = known.filter(({alias, shown}) => `${alias} ${shown.name}`.toLocaleLowerCase().includes(query));
  const others = found.filter(({alias}) => alias !== query).slice(0, MAX_RESULTS);
  if (domain && others.length === 0 && /^[a-z0-9][\w.-]*$/.test(query)) return findPeople(known, `${query}@${domain}`);
  if (!isAddress(query)) return others;
  const exact = found.find(({alias}) => alias === query);
  const typed = {alias: query, shown: plainName(query), isNew: true};
  // The beginning of a known address looks like a whole one.
  const isUnfinished = others.some(({alias}) => alias.startsWith(query));
  return !exact && isUnfinished ? [...others, typed] : [exact ?? typed, ...others];
}

/**
 * Asks whether an address exists. Returns why it does not, or an empty text if it does or nobody can tell now.
 * @param {typeof import('../api/connection.js').call} call
 * @param {string} alias
 */
export async function addressProblem(call, alias) {
  try {
    const {exists} = await call('lookup', {alias, timeout_ms: LOOKUP_TIMEOUT});
    return exists ? '' : t('error.nobody');
  } catch (error) {
    return WRONG_ADDRESS.includes(codeOf(error)) ? errorText(error) : '';
  }
}
