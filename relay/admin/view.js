/** The main area of the window: it shows one page at a time, and the errors of its actions. */

/** @import {Content} from './dom.js' */

import {Unauthorized} from './api.js';
import {byId, fill, h, withCode} from './dom.js';

/** The main area. It fires `unauthorized`, with the reason as `detail`, when the relay refuses the token. */
export const main = byId('page');

/** Counts the pages that were opened, so that a late answer does not replace a newer page. */
let generation = 0;

/**
 * Loads a page and shows it, or its error.
 * @param {() => Content | Promise<Content>} render
 */
export async function show(render) {
  const own = ++generation;
  try {
    const content = await render();
    if (own === generation) fill(main, content);
  } catch (error) {
    if (!reportUnauthorized(error) && own === generation) fill(main, [errorLine(error)]);
  }
}

/**
 * Runs the action of a button, and shows its error above the page.
 * Meanwhile the button is disabled, which also disables the Enter key in its form.
 * @param {HTMLButtonElement | HTMLInputElement} button
 * @param {() => Promise<unknown>} action
 */
export async function run(button, action) {
  button.disabled = true;
  main.querySelector('.error')?.remove();
  try {
    await action();
  } catch (error) {
    if (!reportUnauthorized(error) && !main.querySelector('.error')) main.prepend(errorLine(error));
    main.querySelector('.error')?.scrollIntoView({block: 'nearest'});
  }
  button.disabled = false;
}

/** @param {unknown} error */
export function errorLine(error) {
  return h('p', {class: 'error', role: 'alert'}, withCode(error instanceof Error ? error.message : String(error)));
}

/**
 * Returns whether the error is a refused token.
 * @param {unknown} error
 */
function reportUnauthorized(error) {
  if (!(error instanceof Unauthorized)) return false;
  main.dispatchEvent(new CustomEvent('unauthorized', {detail: error.message}));
  return true;
}

/**
 * The relay can answer so fast that the second click of a double click hits a button of the next page.
 * @param {MouseEvent} event
 */
function ignoreSecondClick(event) {
  if (event.detail < 2 || !(event.target instanceof HTMLButtonElement)) return;
  event.preventDefault();
  event.stopPropagation();
}

main.addEventListener('click', ignoreSecondClick, {capture: true});
