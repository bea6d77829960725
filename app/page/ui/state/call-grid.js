/** Arranges the tiles of a call. */

/** The long side of a camera's picture, divided by its short side. */
const ASPECT = 16 / 9;

/**
 * Returns the columns and rows that give each tile the largest picture.
 * @param {number} count
 * @param {{width: number, height: number}} area
 */
export function gridFor(count, {width, height}) {
  // People with an upright screen mostly see upright pictures.
  const narrowest = width < height ? 1 / ASPECT : 1;
  const grids = Array.from({length: Math.max(1, count)}, (_, index) => {
    const [columns, rows] = [index + 1, Math.max(1, Math.ceil(count / (index + 1)))];
    const [across, down] = [width / columns, height / rows];
    return {columns, rows, size: Math.min(across, down * ASPECT) * Math.min(down, across / narrowest)};
  });
  const {columns, rows} = grids.reduce((best, grid) => (grid.size > best.size ? grid : best));
  return {columns, rows};
}
