/** The texts of the page in the user's language. */

import en from './en.js';

/** @typedef {keyof typeof en} Key */
/** @typedef {Record<Key, string | {one: string, other: string}>} Texts */

/**
 * The texts of each language.
 * @type {Record<string, () => Promise<{default: Texts}>>}
 */
const LANGUAGES = {en: async () => ({default: en}), de: () => import('./de.js')};
const RIGHT_TO_LEFT = new Set(['ar', 'fa', 'he', 'ur']);

/** @type {Texts} */
let texts = en;
let plurals = new Intl.PluralRules('en');
let chosen = 'en';

/** Returns the language tag for texts, numbers and dates, such as `en-GB`. */
export const locale = () => chosen;

/** @param {string} tag */
const languageOf = (tag) => tag.split('-')[0];

/**
 * Loads the first of some languages that has texts, or else English. Returns the attributes for the root element.
 * @param {(string | null | undefined)[]} preferred Language tags.
 * @param {boolean} [isWeb] Whether a text whose key ends in `.web` replaces the one without that ending.
 */
export async function loadLanguage(preferred, isWeb = false) {
  const tags = preferred.flatMap(canonical);
  const tag = tags.find((tag) => Object.hasOwn(LANGUAGES, languageOf(tag))) ?? 'en';
  const lang = languageOf(tag);
  texts = (await LANGUAGES[lang]()).default;
  if (isWeb) texts = withWebTexts(texts);
  // The settings name only a language. Its region, which decides about the clock, is the system's.
  chosen = tag === lang ? withRegion(lang, tags) : tag;
  plurals = new Intl.PluralRules(lang);
  return {lang, dir: RIGHT_TO_LEFT.has(lang) ? 'rtl' : 'ltr'};
}

/**
 * Returns a language tag in its standard form, or nothing if it is malformed. WebKitGTK reports a system's locale "C".
 * @param {string | null | undefined} tag
 * @returns {string[]}
 */
function canonical(tag) {
  try {
    return Intl.getCanonicalLocales(tag ?? []);
  } catch {
    return [];
  }
}

/**
 * @param {Texts} all
 * @returns {Texts}
 */
function withWebTexts(all) {
  const forWeb = Object.entries(all).filter(([key]) => key.endsWith('.web'));
  return {...all, ...Object.fromEntries(forWeb.map(([key, text]) => [key.replace(/\.web$/, ''), text]))};
}

/**
 * Returns a language with the region and the clock of the system.
 * @param {string} lang
 * @param {string[]} preferred
 */
function withRegion(lang, preferred) {
  const system = preferred.find((tag) => tag !== lang);
  if (!system) return lang;
  const {hourCycle} = new Intl.DateTimeFormat(system, {hour: 'numeric'}).resolvedOptions();
  return new Intl.Locale(lang, {region: new Intl.Locale(system).maximize().region, hourCycle}).toString();
}

/**
 * Returns a text. Each `{name}` in it is replaced by that value; the value `n` selects singular or plural.
 * @param {Key} key
 * @param {Record<string, string | number | null | undefined>} [values]
 * @returns {string}
 */
export function t(key, values = {}) {
  const text = texts[key];
  const form = typeof text === 'string' ? text : text[plurals.select(Number(values.n)) === 'one' ? 'one' : 'other'];
  return form.replace(/\{(\w+)\}/g, (_, name) => {
    const value = values[name] ?? '';
    // Isolated, so that a name in another writing direction does not reorder the text around it.
    return typeof value === 'number' ? value.toLocaleString(chosen) : `\u2068${value}\u2069`;
  });
}

/**
 * Checks whether there is a text for a key that was built from a code.
 * @param {string} key
 * @returns {key is Key}
 */
export const hasText = (key) => Object.hasOwn(en, key);
