/** Excerpts of messages for search results. */

/** Characters before the first match. */
const LEAD = 40;
/** Maximum length of an excerpt, characters. */
const MAX_LENGTH = 200;

/**
 * Returns whether a query is worth a search in all messages. One letter is not, unless it can be a whole word.
 * @param {string} query
 */
export const isSearchable = (query) =>
  query.length > 1 || /[\p{sc=Han}\p{sc=Hangul}\p{Extended_Pictographic}]/u.test(query);

/**
 * Returns the part of a text around the first word of a query that it contains, split into matches and the rest.
 * @param {string} text
 * @param {string} query
 * @returns {{text: string, isMatch: boolean}[]}
 */
export function excerpt(text, query) {
  const words = query.replaceAll('"', '').toLocaleLowerCase().split(/\s+/).filter(Boolean);
  const line = text.replace(/\s+/g, ' ');
  const lower = line.toLocaleLowerCase();
  const positions = words.map((word) => lower.indexOf(word)).filter((position) => position >= 0);
  const start = positions.length > 0 ? Math.max(0, Math.min(...positions) - LEAD) : 0;
  const shown = (start > 0 ? '…' : '') + line.slice(start, start + MAX_LENGTH);
  if (words.length === 0) return [{text: shown, isMatch: false}];
  const escaped = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  const parts = shown.split(new RegExp(`(${escaped.join('|')})`, 'giu'));
  return parts.map((text, index) => ({text, isMatch: index % 2 === 1}));
}
