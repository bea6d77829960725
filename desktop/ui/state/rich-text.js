/** Finds what is special in the text of a message. */

/** Maximum number of emoji that are shown large. */
const MAX_LARGE_EMOJI = 3;
/** A URL without the punctuation after it, an invite link, or a mention. */
const TOKEN = /(https?:\/\/[^\s<>"]+[^\s<>".,;:!?)\]}'’]|posthouse:join\/[^\s<>"]+|@[\w.+-]+@[\w.-]+\w)/giu;
const graphemes = new Intl.Segmenter();

/**
 * Splits a text into links, mentions and the text between them.
 * @param {string} whole
 * @returns {{kind: 'text' | 'url' | 'invite' | 'mention', text: string}[]}
 */
export function tokenize(whole) {
  return whole.split(TOKEN).map((text, index) => {
    if (index % 2 === 0) return {kind: 'text', text};
    if (text.startsWith('@')) return {kind: 'mention', text};
    return {kind: text.startsWith('posthouse:') ? 'invite' : 'url', text};
  });
}

/**
 * Returns whether a text consists of a few emoji.
 * @param {string} text
 */
export function isOnlyEmoji(text) {
  // Only the beginning is segmented, because that is slow.
  const segments = [...graphemes.segment(text.trim().slice(0, 40))].filter(({segment}) => segment.trim());
  const areEmoji = segments.every(({segment}) => /\p{Emoji_Presentation}|\u{fe0f}/u.test(segment));
  return areEmoji && segments.length > 0 && segments.length <= MAX_LARGE_EMOJI;
}
