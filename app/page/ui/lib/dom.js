/** Builds elements. A string always becomes a text node, so user content is never parsed as HTML. */

/**
 * Content of an element. Lists are flattened; booleans, `null` and `undefined` are skipped.
 * @typedef {Node | string | number | boolean | null | undefined | {readonly [index: number]: Child}} Child
 */

/**
 * @typedef {{
 *   [Type in keyof HTMLElementEventMap as `on${Type}`]?: ((event: HTMLElementEventMap[Type]) => unknown) | false
 * }} Listeners
 */

/**
 * Attributes and listeners of an element. `style` holds custom properties.
 * @typedef {Listeners & {style?: Record<string, string>, [attribute: string]: unknown}} Props
 */

/** @typedef {keyof HTMLElementTagNameMap} Tag */

/**
 * @template {string} Selector
 * @typedef {HTMLElementTagNameMap[(Selector extends `${infer Name}.${string}` ? Name : Selector) & Tag]} ElementOf
 */

/** Names that are set as properties, because the attribute is only their initial value. */
const PROPERTIES = new Set(['value', 'checked', 'selected']);

/**
 * Creates an element.
 * @template {Tag | `${Tag}.${string}`} Selector
 * @param {Selector} selector A tag with classes, such as `div.message.own`.
 * @param {Props} [props]
 * @param {...Child} children
 */
export function h(selector, props = {}, ...children) {
  const [tag, ...classes] = selector.split('.');
  const element = document.createElement(tag);
  if (classes.length > 0) element.classList.add(...classes);
  for (const [name, value] of Object.entries(props)) setProp(element, name, value);
  append(element, children);
  return /** @type {ElementOf<Selector>} */ (element);
}

/**
 * @param {HTMLElement} element
 * @param {string} name
 * @param {unknown} value
 */
function setProp(element, name, value) {
  if (value === null || value === undefined || value === false) return;
  if (name.startsWith('on')) element.addEventListener(name.slice(2), /** @type {EventListener} */ (value));
  else if (name === 'style') for (const [key, text] of Object.entries(value)) element.style.setProperty(key, text);
  else if (name === 'class') element.classList.add(...String(value).split(' ').filter(Boolean));
  else if (PROPERTIES.has(name)) Reflect.set(element, name, value);
  else element.setAttribute(name, value === true ? '' : String(value));
}

/**
 * Returns the value of a `class` attribute with the names whose condition holds.
 * @param {Record<string, unknown>} conditions
 */
export const classes = (conditions) =>
  Object.keys(conditions)
    .filter((name) => conditions[name])
    .join(' ');

/**
 * @param {Element} parent
 * @param {Child[]} children
 */
export function append(parent, children) {
  for (const child of children) {
    if (Array.isArray(child)) append(parent, child);
    else if (child instanceof Node) parent.append(child);
    else if (typeof child === 'string' || typeof child === 'number') parent.append(String(child));
  }
}

/**
 * Replaces the content of an element.
 * @param {Element} parent
 * @param {...Child} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren();
  append(parent, children);
}

/**
 * Replaces the rows of a list. Those that look the same stay, so that no click and no focus is lost.
 * @param {Element} list
 * @param {Element[]} rows
 */
export function extend(list, rows) {
  const differs = rows.findIndex((row, index) => !row.isEqualNode(list.children[index] ?? null));
  const kept = differs < 0 ? rows.length : differs;
  for (const row of childrenOf(list).slice(kept)) row.remove();
  list.append(...rows.slice(kept));
}

/** @param {Element} parent */
export const childrenOf = (parent) => /** @type {HTMLElement[]} */ ([...parent.children]);

/** Returns the element that has the focus. */
export const focused = () => /** @type {HTMLElement | null} */ (document.activeElement);

/**
 * Returns the target of an event, or its nearest ancestor, that matches a selector.
 * @param {Event} event
 * @param {string} selector
 */
export const closestTo = ({target}, selector) => (target instanceof Element ? target.closest(selector) : null);

/**
 * Returns 1 for the down arrow, -1 for the up arrow, and 0 for other keys.
 * @param {KeyboardEvent} event
 */
export const arrowStep = ({key}) => Number(key === 'ArrowDown') - Number(key === 'ArrowUp');

/**
 * Makes a screen reader say a text.
 * @param {string} text
 */
export function announce(text) {
  const announcer = document.getElementById('announcer');
  if (announcer) announcer.textContent = text;
}
