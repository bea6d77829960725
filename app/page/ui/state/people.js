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
const WRONG_ADDRESS = [
  'account-deleted',
  'bad-name',
  'bad-parameters',
  'unknown-account',
  'unknown-relay',
  'untrusted-account',
];

/**
 * `isNew` is true for an address that the user has typed, and does not know yet. `link` is a contact link.
 * @typedef {{alias: string, shown: ShownName, isNew?: boolean, link?: string}} Candidate
 */

/**
 * Returns the address in a contact link, or `undefined` for any other text.
 * @param {string} text
 */
export const linkedAlias = (text) => /^posthouse:contact\/([^\s/@]+@[^\s/@]+)\/[0-9a-f]{64}$/.exec(text.trim())?.[1];

/**
 * Returns the address of the person who has made an invite link, or `undefined` for any other text.
 * @param {string} text
 */
export const invitingAlias = (text) => /^posthouse:join\/([^\s/@]+@[^\s/@]+)\/[^/]+$/.exec(text.trim())?.[1];

/**
 * Returns the people whose name or address contains a text. A whole address comes first, known or not.
 * @param {Candidate[]} known
 * @param {string} text
 * @param {string} [domain] A name that matches nobody is completed with it.
 * @returns {Candidate[]}
 */
export function findPeople(known, text, domain) {
  const linked = linkedAlias(text);
  if (linked) return [{alias: linked, shown: plainName(linked), isNew: true, link: text.trim()}];
  const query = text.trim().toLocaleLowerCase();
  const found = known.filter(({alias, shown}) => `${alias} ${shown.name}`.toLocaleLowerCase().includes(query));
  const others = found.filter(({alias}) => alias !== query).slice(0, MAX_RESULTS);
  if (domain && others.length === 0 && /^[a-z0-9][\w.-]*$/.test(query)) return findPeople(known, `${query}@${domain}`);
  if (!isAddress(query) || query.includes('posthouse:')) return others;
  const exact = found.find(({alias}) => alias === query);
  const typed = {alias: query, shown: plainName(query), isNew: true};
  // The beginning of a known address looks like a whole one.
  const isUnfinished = others.some(({alias}) => alias.startsWith(query));
  return !exact && isUnfinished ? [...others, typed] : [exact ?? typed, ...others];
}

/**
 * Adds what a directory has found. Then no address is guessed from the name.
 * @param {Candidate[]} people
 * @param {Candidate[]} colleagues
 */
export function withColleagues(people, colleagues) {
  const known = people.filter(({isNew}) => !isNew || colleagues.length === 0);
  return [...known, ...colleagues.filter(({alias}) => !known.some((person) => person.alias === alias))];
}

/**
 * Pins the account of a contact link, and checks a new address. Returns why no chat can begin, or an empty text.
 * @param {typeof import('../api/connection.js').call} call
 * @param {{alias: string, isNew?: boolean, link?: string}} person
 * @param {{isOnline: boolean}} now
 */
export async function personProblem(call, {alias, isNew, link}, {isOnline}) {
  const refusal = link ? await call('contact_pin', {link}).then(() => '', errorText) : '';
  return refusal || (isNew && isOnline ? addressProblem(call, alias) : '');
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
