// @ts-check
/**
 * Why a file of a message cannot be loaded, and the button that helps.
 *
 * The state is kept by file, because a message is redrawn when it changes, and the viewer shows the same file.
 */

import {CallError, call, fetchFile, fileUrl} from '../api/connection.js';
import {h} from '../lib/dom.js';
import {errorText} from '../state/error-text.js';
import {t} from '../i18n/texts.js';

/** Pauses before each check for a file that was requested, seconds. Others than the sender answer after up to 40. */
const PAUSES = [2, 3, 5, 8, 12, 15, 20];
/** Size of the parts in which a file is downloaded, bytes. */
const PART = 1024 * 1024;
/** Maximum number of parts that a check reads. */
const SAMPLES = 5;
/** Maximum number of files whose state is kept. */
const MAX_STATES = 500;

/** @typedef {{text: string, remedy?: 'ask' | 'retry', isBusy?: boolean}} State */
/**
 * @typedef {object} Trouble
 * @property {HTMLElement} element
 * @property {(error: unknown) => void} report
 * @property {() => Promise<void>} explain
 * @property {(event: Event) => Promise<void>} save
 * @property {() => void} clear
 */

/** @type {Map<string, State>} */
const states = new Map();
/** What the element of a trouble does. @type {WeakMap<Element, {draw: () => void, load: () => void}>} */
const views = new WeakMap();

/**
 * Creates the line that tells the trouble with a file. It is empty while there is none.
 * @param {import('../api/types.js').Message} message
 * @param {import('../api/types.js').Attachment} file
 * @param {() => void} [load] Loads the file again. For a view-once file, only a press of the button calls it.
 * @returns {Trouble}
 */
export function fileTrouble(message, file, load = () => undefined) {
  const key = `${message.local}/${file.number}`;
  const status = h('span', {role: 'status'});
  const button = h('button.link', {
    type: 'button',
    onclick: () => void (states.get(key)?.remedy === 'ask' ? ask() : retry()),
  });
  const element = h('p.file-trouble', {'data-file': key, 'tabindex': -1}, status, button);
  const all = () => [...document.querySelectorAll(`.file-trouble[data-file="${key}"]`)];
  const isBusy = () => Boolean(states.get(key)?.isBusy);

  function draw() {
    const {text = '', remedy} = states.get(key) ?? {};
    const hadFocus = element.contains(document.activeElement);
    const label = remedy === 'ask' ? t('file.ask') : t('message.retry');
    status.textContent = text && (message.files ?? []).length > 1 ? t('file.named', {name: file.name, text}) : text;
    element.classList.toggle('failed', Boolean(remedy));
    button.textContent = remedy ? label : '';
    button.setAttribute('aria-label', `${label}: ${file.name}`);
    button.hidden = !remedy;
    if (hadFocus) (remedy ? button : element).focus({preventScroll: true});
  }

  /** @param {State} [state] */
  function set(state) {
    if (!states.delete(key) && !state) return;
    if (state) states.set(key, state);
    if (states.size > MAX_STATES) states.delete([...states.keys()][0]);
    all().forEach((other) => views.get(other)?.draw());
  }

  /** @param {unknown} error */
  const report = (error) => set({text: errorText(error), remedy: isGone(error) ? 'ask' : 'retry'});

  function arrived() {
    set({text: t('file.here')});
    all().forEach((other) => views.get(other)?.load());
  }

  async function retry() {
    if (file.once) {
      set();
      load();
      return;
    }
    set({text: t('file.loading'), isBusy: true});
    await check(message, file).then(arrived, report);
  }

  async function ask() {
    const waiting = {text: t('file.waiting'), isBusy: true};
    set(waiting);
    try {
      await call('request_file', {message: message.local, file: file.number});
      if (file.once) set({text: t('file.waiting.once'), remedy: 'retry'});
      else await wait(waiting);
    } catch (error) {
      report(error);
    }
  }

  /** Checks for the file while it is on the screen, until it is there or its state changes. @param {State} waiting */
  async function wait(waiting) {
    for (const [at, pause] of PAUSES.entries()) {
      await new Promise((resolve) => setTimeout(resolve, pause * 1000));
      const isLast = at === PAUSES.length - 1;
      if (states.get(key) !== waiting) return;
      if (isLast ? all().length === 0 : !all().some(isOnScreen)) continue;
      const error = await check(message, file).catch((failure) => failure);
      if (states.get(key) !== waiting) return;
      if (!error) return arrived();
      if (isLast) return isGone(error) ? set({text: t('file.unanswered'), remedy: 'ask'}) : report(error);
    }
    set();
  }

  /** Finds out why a picture or player has failed, which the browser does not tell. */
  async function explain() {
    if (isBusy()) return;
    const error = await check(message, file).catch((failure) => failure);
    if (!isBusy()) report(error ?? new Error(t('file.unusable')));
  }

  /** Handles the click on a link that saves the file. The browser gets the download only if the file is there. @param {Event} event */
  async function save(event) {
    event.preventDefault();
    if (isBusy()) return;
    set({text: t('file.loading'), isBusy: true});
    try {
      await check(message, file);
      set();
      h('a', {href: fileUrl(message.local, file.number, 'download'), download: file.name}).click();
    } catch (error) {
      report(error);
    }
  }

  views.set(element, {draw, load});
  draw();
  return {element, report, explain, save, clear: () => set()};
}

/** @param {unknown} error */
const isGone = (error) => error instanceof CallError && error.code === 'file-gone';

/** @param {Element} element */
function isOnScreen(element) {
  const {top, bottom} = (element.closest('.entry') ?? element).getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

/**
 * Reads parts from the beginning to the end of a file, and rejects if one fails. Some may be on this device while others are gone.
 * A view-once file is not read, because that deletes it.
 * @param {import('../api/types.js').Message} message
 * @param {import('../api/types.js').Attachment} file
 */
async function check(message, file) {
  if (file.once) return;
  const parts = Math.ceil(file.size / PART);
  const count = Math.min(parts, SAMPLES);
  for (let at = 0; at < count; at++) {
    const offset = Math.round((at * (parts - 1)) / Math.max(1, count - 1)) * PART;
    await fetchFile(message.local, file.number, {Range: `bytes=${offset}-${offset}`});
  }
}
