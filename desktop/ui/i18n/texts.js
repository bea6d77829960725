// @ts-check
/** The texts of the page in the person's language. */

import en from './en.js';

/** @typedef {keyof typeof en} Key */
/** @typedef {Record<Key, string | {one: string, other: string}>} Texts */

/**
 * Languages other than English, which are loaded when somebody speaks them.
 * @type {Record<string, () => Promise<{default: Texts}>>}
 */
const OTHERS = {de: () => import('./de.js')};
/** Languages that are written from right to left. */
const RIGHT_TO_LEFT = new Set(['ar', 'fa', 'he', 'ur']);

/** @type {Texts} */
let texts = en;
let plurals = new Intl.PluralRules('en');

/** The language of texts and dates, as a language tag. */
export let language = 'en';

/**
 * Chooses the language: that of the settings, else that of the browser, else English.
 * @param {string | null} [wanted]
 */
export async function chooseLanguage(wanted) {
  const known =
    [wanted, ...navigator.languages].find((tag) => tag && ['en', ...Object.keys(OTHERS)].includes(tag.split('-')[0])) ??
    'en';
  const short = known.split('-')[0];
  texts = short in OTHERS ? (await OTHERS[short]()).default : en;
  language = known;
  plurals = new Intl.PluralRules(short);
  document.documentElement.lang = short;
  document.documentElement.dir = RIGHT_TO_LEFT.has(short) ? 'rtl' : 'ltr';
}

/**
 * Returns a text. `{name}` in it is replaced by the value of this name; `n` chooses between one and several.
 * @param {Key} key
 * @param {Record<string, string | number>} [values]
 * @returns {string}
 */
export function t(key, values = {}) {
  const text = texts[key];
  const form = typeof text === 'string' ? text : text[plurals.select(Number(values.n)) === 'one' ? 'one' : 'other'];
  // Isolated, so that a name in another direction does not turn the text around it.
  return form.replace(/\{(\w+)\}/g, (_, name) => {
    const value = values[name] ?? '';
    return typeof value === 'number' ? value.toLocaleString(language) : `\u2068${value}\u2069`;
  });
}
