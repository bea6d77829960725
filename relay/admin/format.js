/** Values as text, and back. A time is in milliseconds since 1970. */

export const GIB = 2 ** 30;

/** @param {number | null | undefined} time */
export function formatTime(time) {
  return time ? new Date(time).toLocaleString([], {dateStyle: 'medium', timeStyle: 'short'}) : 'never';
}

/** @param {number | null | undefined} time The beginning of a day in UTC. */
export function formatDay(time) {
  return time ? new Date(time).toLocaleDateString([], {dateStyle: 'medium', timeZone: 'UTC'}) : 'never';
}

/** @param {number | null | undefined} bytes */
export function formatSize(bytes) {
  if (typeof bytes !== 'number') return 'unknown';
  const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${(bytes / 1024 ** power).toLocaleString([], {maximumFractionDigits: 1})} ${units[power]}`;
}

/**
 * Returns the bytes of a number of GiB with a decimal point or comma, or `null` for an empty text.
 * @param {string} text
 */
export function parseQuota(text) {
  if (text.trim() === '') return null;
  const value = Number(text.replace(',', '.'));
  if (!Number.isFinite(value) || value < 0)
    throw new Error(`"${text}" is not a valid quota. Enter a number of GiB, such as 1.5.`);
  return Math.round(value * GIB);
}

/** @param {string} text Names with commas or semicolons between them. */
export const parseList = (text) => text.split(/[,;]/).filter((name) => name.trim() !== '');

/** @param {string} alias */
export const nameOf = (alias) => alias.split('@')[0];

/** @param {string} id */
export const shortId = (id) => id.slice(0, 16);

/** @param {import('./routes.js').PersonSummary} person */
export function formatState({account, deactivated, held, guest_until, listed}) {
  const parts = [
    account ? 'registered' : 'no account yet',
    deactivated && (held ? 'deactivation on hold' : 'deactivated'),
    guest_until && `guest until ${formatDay(guest_until)}`,
    !listed && 'not in the directory',
  ];
  return parts.filter(Boolean).join(', ');
}
