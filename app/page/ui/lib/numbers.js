/** Arithmetic of positions in lists. */

/**
 * Limits a value to a range. If the range is empty, `min` wins.
 * @param {number} value
 * @param {number} min
 * @param {number} max
 */
export const clamp = (value, min, max) => Math.max(min, Math.min(max, value));

/**
 * Returns an index of a list that continues at its other end.
 * @param {number} index At least `-length`.
 * @param {number} length
 */
export const wrap = (index, length) => (index + length) % length;
