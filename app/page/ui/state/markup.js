/** Help with typing markup. What the markup means is decided by the service, when the message is shown. */

/** @typedef {{value: string, selectionStart: number, selectionEnd: number}} Field */

/**
 * A change of a field: `text` replaces the range from `start` to `end`.
 * @typedef {object} Edit
 * @property {number} start
 * @property {number} end
 * @property {string} text
 * @property {[number, number]} [select] What is selected afterwards, within `text`. Without it the caret follows it.
 */

/** @typedef {keyof typeof MARKS | 'link'} Style */

/** From the outside in: no markup counts inside code. */
const MARKS = {spoiler: '||', bold: '*', italic: '_', struck: '~', code: '`'};
const FENCE = '```';
/** What begins an item of a list, or a line of a quote. */
const LINE_MARKER = /^([ \t]*)(?:(\d{1,3})([.)])|([-*•>])) +/;
const WORD = /[\p{L}\p{N}\p{M}]/u;
const LINK = /\[([^[\]\n]*)\]\([^\s)]*\)/g;
const LINK_START = 'https://';

/**
 * Returns whether the end of a text is in a block of code that is not closed yet.
 * @param {string} text
 */
export function isInFence(text) {
  let isOpen = false;
  for (const [, atLineStart] of text.matchAll(/(^[ \t]*`{3,})|`{3,}/gm)) isOpen = !isOpen && atLineStart !== undefined;
  return isOpen;
}

/**
 * Returns whether the end of a text is in code of either kind.
 * @param {string} text
 */
export const isInCode = (text) => isInFence(text) || (lastLine(text).match(/`+/g) ?? []).length % 2 === 1;

/**
 * Returns a line break that continues a list or a quote. After an empty item it ends the list instead.
 * @param {Field} field
 * @returns {Edit}
 */
export function newLine({value, selectionStart: start, selectionEnd: end}) {
  const before = value.slice(0, start);
  const line = lastLine(before);
  const match = isInFence(before) ? null : LINE_MARKER.exec(line);
  if (!match) return {start, end, text: '\n'};
  const [marker, indent, number, delimiter, bullet] = match;
  if (line === marker && (value[end] ?? '\n') === '\n') return {start: start - line.length, end, text: '\n'};
  return {start, end, text: `\n${indent}${bullet ?? `${Number(number) + 1}${delimiter}`} `};
}

/**
 * Adds a style to the selection or to the word at the caret, or removes it if it is there.
 * @param {Field} field
 * @param {Style} style
 * @returns {Edit}
 */
export function toggleStyle(field, style) {
  const {value} = field;
  let [start, end] = trimmed(value, field.selectionStart, field.selectionEnd);
  if (style === 'link') return toggleLink(value, start, end);
  const mark = MARKS[style];
  if (value.slice(start, end).includes('\n')) {
    return style === 'code' ? toggleFence(value, start, end) : toggleLines(value, start, end, mark);
  }
  const leaving = start === end && leave(value, start, mark);
  if (leaving) return leaving;
  // Marks inside a word do not count, so that `2*3*4` stays as it is.
  if (start === end || style !== 'code') {
    while (WORD.test(value[start - 1] ?? '')) start--;
    while (WORD.test(value[end] ?? '')) end++;
  }
  [start, end] = withMarks(value, start, end);
  const {marks, core} = peel(value.slice(start, end));
  const text = dress(core, marks, mark, !marks.includes(mark));
  const margin = (text.length - core.length) / 2;
  return {start, end, text, select: [margin, margin + core.length]};
}

/** @param {string} text */
const lastLine = (text) => text.slice(text.lastIndexOf('\n') + 1);

/**
 * Returns a range without the white space at its ends.
 * @param {string} value
 * @param {number} start
 * @param {number} end
 */
function trimmed(value, start, end) {
  const inner = value.slice(start, end).trimStart();
  return [end - inner.length, end - inner.length + inner.trimEnd().length];
}

/**
 * Moves the caret behind a closing mark, so that the same shortcut begins and ends a style while one types.
 * @param {string} value
 * @param {number} caret
 * @param {string} mark
 * @returns {Edit | null}
 */
function leave(value, caret, mark) {
  const line = lastLine(value.slice(0, caret));
  const isOpen = line.split(mark).length % 2 === 0;
  if (!isOpen || !value.startsWith(mark, caret) || line.endsWith(mark)) return null;
  const space = line.slice(line.trimEnd().length);
  return {start: caret - space.length, end: caret + mark.length, text: mark + space};
}

/**
 * Extends a range over the pairs of marks around it.
 * @param {string} value
 * @param {number} start
 * @param {number} end
 * @returns {number[]}
 */
function withMarks(value, start, end) {
  const mark = Object.values(MARKS).find((mark) => value.endsWith(mark, start) && value.startsWith(mark, end));
  return mark ? withMarks(value, start - mark.length, end + mark.length) : [start, end];
}

/**
 * Splits a text into the marks that enclose all of it, and the rest.
 * @param {string} core
 */
function peel(core) {
  /** @type {string[]} */
  const marks = [];
  const encloses = (/** @type {string} */ mark) =>
    core.length >= 2 * mark.length &&
    core.startsWith(mark) &&
    core.endsWith(mark) &&
    !core.slice(mark.length, -mark.length).includes(`${mark} `);
  for (let mark; (mark = Object.values(MARKS).find(encloses)); core = core.slice(mark.length, -mark.length))
    marks.push(mark);
  return {marks, core};
}

/**
 * Encloses a text in its marks, with or without one of them.
 * @param {string} core
 * @param {string[]} marks
 * @param {string} changed
 * @param {boolean} isOn
 */
function dress(core, marks, changed, isOn) {
  const kept = Object.values(MARKS).filter((mark) => (mark === changed ? isOn : marks.includes(mark)));
  return kept.reduceRight((text, mark) => mark + text + mark, core);
}

/**
 * Toggles a mark on each line, because a style ends with its paragraph or item.
 * @param {string} value
 * @param {number} start
 * @param {number} end
 * @param {string} mark
 * @returns {Edit}
 */
function toggleLines(value, start, end, mark) {
  const lines = value
    .slice(start, end)
    .split('\n')
    .map((line) => {
      const [from, to] = trimmed(line, LINE_MARKER.exec(line)?.[0].length ?? 0, line.length);
      return {head: line.slice(0, from), ...peel(line.slice(from, to)), tail: line.slice(to)};
    });
  const isOn = lines.some(({core, marks}) => core && !marks.includes(mark));
  const text = lines
    .map(({head, core, marks, tail}) => head + dress(core, marks, mark, isOn && !!core) + tail)
    .join('\n');
  return {start, end, text, select: [0, text.length]};
}

/**
 * @param {string} value
 * @param {number} start
 * @param {number} end
 * @returns {Edit}
 */
function toggleFence(value, start, end) {
  // Whole lines, so that the first one keeps its indentation.
  start -= lastLine(value.slice(0, start)).length;
  end += value.slice(end).split('\n', 1)[0].length;
  const [open, close] = [`${FENCE}\n`, `\n${FENCE}`];
  if (value.endsWith(open, start) && value.startsWith(close, end)) {
    [start, end] = [start - open.length, end + close.length];
  }
  const lines = value.slice(start, end);
  const code = /^```.*\n([^]*)\n```$/.exec(lines)?.[1];
  if (code !== undefined) return {start, end, text: code, select: [0, code.length]};
  return {start, end, text: open + lines + close, select: [open.length, open.length + lines.length]};
}

/**
 * Makes a link of a label or of an address, and selects the part that is missing.
 * @param {string} value
 * @param {number} start
 * @param {number} end
 * @returns {Edit}
 */
function toggleLink(value, start, end) {
  for (const {0: link, 1: label, index} of value.matchAll(LINK)) {
    if (index <= start && end <= index + link.length)
      return {start: index, end: index + link.length, text: label, select: [0, label.length]};
  }
  const selected = value.slice(start, end);
  if (/^https?:\/\/\S+$/.test(selected)) return {start, end, text: `[](${selected})`, select: [1, 1]};
  const text = `[${selected}](${LINK_START})`;
  return {start, end, text, select: [text.length - 1 - LINK_START.length, text.length - 1]};
}
