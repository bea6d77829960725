/** Excerpts of messages for search results. */

/** Characters before the first match. */
const LEAD = 40;
/** Maximum length of an excerpt, characters. */
const MAX_LENGTH = 200;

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
  const start = Math.max(0, Math.min(...positions, line.length) - LEAD);
  const shown = (start > 0 ? '…' : '') + line.slice(start, start + MAX_LENGTH);
  if (words.length === 0) return [{text: shown, isMatch: false}];
  const escaped = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  const parts = shown.split(new RegExp(`(${escaped.join('|')})`, 'giu'));
  return parts.map((text, index) => ({text, isMatch: index % 2 === 1}));
}
