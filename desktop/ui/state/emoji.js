/** Search for emoji by name. */

/** @typedef {[emoji: string, name: string, shortcodes: string[], group: number]} Emoji */

/** @type {Promise<Emoji[]> | undefined} */
let all;

/**
 * Searches all emoji. The first call loads them.
 * @param {string} query
 * @param {number} limit
 */
export async function findEmoji(query, limit) {
  all ??= fetch('/emoji.json').then((response) => response.json());
  return matchEmoji(await all, query).slice(0, limit);
}

/**
 * Returns the emoji with a name that contains all words of the query. Those that begin with the first word come first.
 * @param {Emoji[]} emoji
 * @param {string} query
 */
export function matchEmoji(emoji, query) {
  const words = query
    .toLowerCase()
    .split(/[\s_]+/u)
    .filter(Boolean);
  const namesOf = (/** @type {Emoji} */ [, name, shortcodes]) => [name.toLowerCase(), ...shortcodes];
  const rank = (/** @type {Emoji} */ one) => (namesOf(one).some((name) => name.startsWith(words[0] ?? '')) ? 0 : 1);
  return emoji
    .filter((one) => namesOf(one).some((name) => words.every((word) => name.includes(word))))
    .sort((one, other) => rank(one) - rank(other));
}
