// @ts-check
/** Times as people read them. */

import {language, t} from './texts.js';

const DAY = 24 * 60 * 60 * 1000;

/** @param {Date} date */
const midnight = (date) => new Date(date.getFullYear(), date.getMonth(), date.getDate()).getTime();

/**
 * Returns the number of days between a time and now.
 * @param {number} time
 */
const daysAgo = (time) => Math.round((midnight(new Date()) - midnight(new Date(time))) / DAY);

/** @type {Map<string, Intl.DateTimeFormat>} */
const formats = new Map();

/**
 * @param {number} time
 * @param {Intl.DateTimeFormatOptions} options
 */
function format(time, options) {
  const key = language + JSON.stringify(options);
  const known = formats.get(key) ?? new Intl.DateTimeFormat(language, options);
  formats.set(key, known);
  return known.format(time);
}

/** @param {number} time */
export const clock = (time) => format(time, {hour: '2-digit', minute: '2-digit'});

/** @param {number} time */
export const full = (time) => format(time, {dateStyle: 'full', timeStyle: 'short'});

/**
 * Returns the day of a time: today, yesterday, or a date.
 * @param {number} time
 */
export function day(time) {
  const ago = daysAgo(time);
  if (ago === 0) return t('time.today');
  if (ago === 1) return t('time.yesterday');
  const isThisYear = new Date(time).getFullYear() === new Date().getFullYear();
  return format(time, {weekday: 'long', day: 'numeric', month: 'long', ...(isThisYear ? {} : {year: 'numeric'})});
}

/**
 * Returns a short form for lists: the time today, the weekday this week, else the date.
 * @param {number} time
 */
export function short(time) {
  const ago = daysAgo(time);
  if (ago <= 0) return clock(time);
  if (ago < 7) return format(time, {weekday: 'short'});
  return format(time, {day: '2-digit', month: '2-digit', year: '2-digit'});
}

/** @param {number} one @param {number} other */
export const isSameDay = (one, other) => midnight(new Date(one)) === midnight(new Date(other));

/**
 * Returns a duration such as 1:05.
 * @param {number} seconds
 */
export function duration(seconds) {
  const whole = Math.max(0, Math.round(seconds));
  const minutes = Math.floor(whole / 60);
  const rest = String(whole % 60).padStart(2, '0');
  return minutes < 60
    ? `${minutes}:${rest}`
    : `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}:${rest}`;
}

/**
 * Returns a size such as 2.4 MB.
 * @param {number} bytes
 */
export function size(bytes) {
  const units = ['byte', 'kilobyte', 'megabyte', 'gigabyte'];
  const step = Math.min(units.length - 1, Math.floor(Math.log10(Math.max(bytes, 1)) / 3));
  const number = new Intl.NumberFormat(language, {
    style: 'unit',
    unit: units[step],
    unitDisplay: step === 0 ? 'long' : 'short',
    maximumFractionDigits: step > 1 ? 1 : 0,
  });
  return number.format(bytes / 1000 ** step);
}
