/** Movement by arrow keys through a grid in sections, each of which begins with a new row. */

/** @typedef {{section: number, index: number}} Cell */

/**
 * Returns the cell to which an arrow key leads, or `null` beyond the first or the last one.
 * @param {{sizes: number[], columns: number}} grid No section is empty.
 * @param {Cell} cell
 * @param {{across?: number, down?: number}} step One of them is 1 or -1.
 * @returns {Cell | null}
 */
export function neighbour({sizes, columns}, {section, index}, {across = 0, down = 0}) {
  const last = (/** @type {number} */ section) => sizes[section] - 1;
  const lastRow = (/** @type {number} */ section) => last(section) - (last(section) % columns);
  const column = index % columns;
  const wanted = index + across + down * columns;
  const isInside = wanted >= 0 && (down ? wanted - column <= lastRow(section) : wanted <= last(section));
  if (isInside) return {section, index: Math.min(wanted, last(section))};

  const next = section + across + down;
  if (next < 0 || next >= sizes.length) return null;
  if (across) return {section: next, index: across > 0 ? 0 : last(next)};
  return {section: next, index: Math.min((down > 0 ? 0 : lastRow(next)) + column, last(next))};
}
