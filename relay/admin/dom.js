/** Builds elements. A string always becomes a text node, so user content is never parsed as HTML. */

/** @typedef {Node | string | number | null | undefined | false} Child */
/** @typedef {(Child | Child[])[]} Content */

/**
 * Creates an element.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | number | boolean | undefined>} [attributes]
 * @param {Content} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== false && value !== undefined) element.setAttribute(name, value === true ? '' : String(value));
  }
  fill(element, children);
  return element;
}

/**
 * Replaces the content of an element.
 * @param {Element} element
 * @param {Content} content
 */
export function fill(element, content) {
  const children = content.flat().filter((child) => child !== null && child !== undefined && child !== false);
  element.replaceChildren(...children.map((child) => (child instanceof Node ? child : String(child))));
}

/** @param {string} id Of an element in `index.html`. */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {Content} children */
export const quiet = (...children) => h('span', {class: 'quiet'}, ...children);

/**
 * Returns a name with an address below it, or whichever there is.
 * @param {string} name
 * @param {string} address
 */
export const stacked = (name, address) =>
  name && address ? h('span', {}, name, h('br'), quiet(address)) : name || address;

/**
 * Returns a text of the relay, with the parts between backticks as code.
 * @param {string} text
 */
export const withCode = (text) =>
  text.split(/`([^`]+)`/).map((part, index) => (index % 2 ? h('code', {}, part) : part));
