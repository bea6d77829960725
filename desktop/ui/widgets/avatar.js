// @ts-check
/** Pictures of people and groups; without one, the first letters of the name. */

import {bytes, call} from '../api/connection.js';
import {fill, h} from '../lib/dom.js';

/** Number of colours in the style sheet. */
const COLOURS = 8;

/** Small pictures as base64url, and their addresses in memory. @type {Map<string, Promise<{picture: string, url: string} | null>>} */
const pictures = new Map();
/** Whose picture an element shows, and what it shows without one. @type {WeakMap<Element, {key: string, letters: string}>} */
const owners = new WeakMap();

/** @param {string} text */
function hash(text) {
  let sum = 7;
  for (const letter of text) sum = (sum * 31 + (letter.codePointAt(0) ?? 0)) >>> 0;
  return sum;
}

/** @param {string} name */
function initials(name) {
  const words = name
    .replace(/[^\p{L}\p{N}\s@]/gu, '')
    .split('@')[0]
    .trim()
    .split(/\s+/u);
  const letters = words.length > 1 ? [words[0], words[words.length - 1]] : words;
  return (
    letters
      .map((word) => [...word][0] ?? '')
      .join('')
      .toLocaleUpperCase() || '·'
  );
}

/** @param {string | undefined} picture Base64url. */
const inMemory = (picture) => (picture ? {picture, url: URL.createObjectURL(new Blob([bytes(picture)]))} : null);

/** @param {Element} box @param {string} key @param {string} letters */
async function draw(box, key, letters) {
  const url = (await pictures.get(key))?.url;
  if (url !== box.querySelector('img')?.src) fill(box, url ? h('img', {src: url, alt: ''}) : letters);
}

/**
 * Returns the small picture of a person or a group as base64url.
 * @param {string} key An alias, or the id of a room.
 * @returns {Promise<string | undefined>}
 */
export async function loadPicture(key) {
  const found = await (key.includes('@')
    ? call('profile_show', {alias: key})
    : call('room_show', {room: key, offline: true}));
  return found.picture;
}

/**
 * Shows the current picture of a person or a group everywhere in the page.
 * @param {string} key
 * @param {string | undefined} picture Base64url.
 */
export function setPicture(key, picture) {
  pictures.set(
    key,
    Promise.resolve(pictures.get(key)).then((known) =>
      known && known.picture === picture ? known : inMemory(picture),
    ),
  );
  for (const box of document.querySelectorAll('.avatar')) {
    const owner = owners.get(box);
    if (owner?.key === key) void draw(box, key, owner.letters);
  }
}

/**
 * Returns the picture of a chat or a person.
 * @param {string} key An alias, or the id of a room.
 * @param {string} name
 * @param {string} [size] A class.
 */
export function avatar(key, name, size = '') {
  const letters = initials(name);
  const box = h('span.avatar', {'class': `colour-${hash(key) % COLOURS} ${size}`, 'aria-hidden': 'true'}, letters);
  owners.set(box, {key, letters});
  if (!pictures.has(key))
    pictures.set(
      key,
      loadPicture(key)
        .then(inMemory)
        .catch(() => null),
    );
  void draw(box, key, letters);
  return box;
}
