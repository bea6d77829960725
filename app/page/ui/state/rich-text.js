/** How much of a text is shown, and how large. The service has parsed it into blocks. */

/** @import {Block, MessageView, Span} from '#api' */

/** Maximum number of emoji that are shown large. */
const MAX_LARGE_EMOJI = 3;
/** Number of lines that a folded text shows. */
export const FOLDED_LINES = 15;
/** Maximum number of lines of a text that is not folded. Nobody wants to click for one more line. */
const MAX_UNFOLDED_LINES = 20;
/** Length of a line in a bubble of full width, characters. To measure each message would slow the list down. */
export const LINE_LENGTH = 70;
const graphemes = new Intl.Segmenter();

/**
 * Returns the blocks of a message. A text without formatting is one paragraph.
 * @param {MessageView} message
 * @returns {Block[]}
 */
export const blocksOf = ({blocks, text}) =>
  blocks ?? [{kind: 'paragraph', quote: 0, level: 0, spans: [{text: text ?? ''}]}];

/** @param {Block} block */
export const textOf = ({spans}) => spans.map(({text}) => text).join('');

/**
 * Returns the beginning of a long text, or `null` if the text is short.
 * @param {Block[]} blocks
 */
export const folded = (blocks) => firstLines(blocks, MAX_UNFOLDED_LINES) && firstLines(blocks, FOLDED_LINES);

/**
 * Splits a list into runs of neighbours that have the same key.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} keyOf
 */
export function runs(items, keyOf) {
  /** @type {T[][]} */
  const found = [];
  for (const item of items) {
    const last = found.at(-1);
    if (last && keyOf(last[0]) === keyOf(item)) last.push(item);
    else found.push([item]);
  }
  return found;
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

/**
 * Returns the first lines of a text, or `null` if it has no more.
 * @param {Block[]} blocks
 * @param {number} count
 */
function firstLines(blocks, count) {
  let left = count;
  for (const [index, block] of blocks.entries()) {
    if (left === 0) return blocks.slice(0, index);
    const text = textOf(block);
    let end = 0;
    for (const line of text.split('\n', left + 1)) {
      const height = Math.max(1, Math.ceil(line.length / LINE_LENGTH));
      if (height > left) return [...blocks.slice(0, index), cut(block, text, end + left * LINE_LENGTH)];
      left -= height;
      end += line.length + 1;
    }
  }
  return null;
}

/**
 * Returns the beginning of a block, with an ellipsis.
 * @param {Block} block
 * @param {string} text Of the whole block.
 * @param {number} length Maximum.
 * @returns {Block}
 */
function cut(block, text, length) {
  let left = text.slice(0, graphemes.segment(text).containing(length)?.index).trimEnd().length;
  /** @type {Span[]} */
  const kept = [];
  for (const span of block.spans) {
    if (left <= 0) break;
    kept.push({...span, text: span.text.slice(0, left)});
    left -= span.text.length;
  }
  // The words that say where the last link leads may be cut off.
  const incomplete = kept.slice(-2).map(({link}) => link);
  const spans = kept.map((span) => (span.link && incomplete.includes(span.link) ? {...span, link: undefined} : span));
  return {...block, spans: [...spans, {text: '…'}]};
}
