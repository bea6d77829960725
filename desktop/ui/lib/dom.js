// @ts-check
/** Builds elements. Text always becomes a text node, so that nothing anybody writes is ever read as HTML. */

/** What an element can contain; lists are flattened. @typedef {Node | string | number | boolean | null | undefined | any[]} Child */

/** Values that are properties of an element, not attributes. */
const PROPERTIES = new Set(['value', 'checked', 'selected', 'muted', 'srcObject', 'indeterminate']);

/**
 * Creates an element.
 * @param {string} spec A tag with classes, such as `div.message.own`.
 * @param {Record<string, any>} [props] Attributes; `onclick` and the like are listeners, `style` holds custom properties.
 * @param {...Child} children
 * @returns {HTMLElement}
 */
export function h(spec, props = {}, ...children) {
  const [tag, ...classes] = spec.split('.');
  const element = document.createElement(tag || 'div');
  if (classes.length > 0) element.classList.add(...classes);
  set(element, props);
  append(element, children);
  return element;
}

/**
 * Sets attributes, properties and listeners.
 * @param {Element} element
 * @param {Record<string, any>} props
 */
export function set(element, props) {
  for (const [name, value] of Object.entries(props)) {
    if (name.startsWith('on')) {
      if (value) element.addEventListener(name.slice(2), value);
    } else if (name === 'style') {
      for (const [key, part] of Object.entries(value))
        /** @type {HTMLElement} */ (element).style.setProperty(key, String(part));
    } else if (name === 'class') {
      element.classList.add(...String(value).split(' ').filter(Boolean));
    } else if (PROPERTIES.has(name)) {
      /** @type {any} */ (element)[name] = value;
    } else if (value === null || value === undefined || value === false) {
      element.removeAttribute(name);
    } else {
      element.setAttribute(name, value === true ? '' : String(value));
    }
  }
}

/**
 * @param {Node} parent
 * @param {Child[]} children
 */
export function append(parent, children) {
  for (const child of children) {
    if (Array.isArray(child)) append(parent, child);
    else if (child instanceof Node) parent.appendChild(child);
    else if (child !== null && child !== undefined && typeof child !== 'boolean')
      parent.appendChild(document.createTextNode(String(child)));
  }
}

/**
 * Replaces everything in an element.
 * @param {Element} parent
 * @param {...Child} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren();
  append(parent, children);
}

/** What an element was made from. @type {WeakMap<Element, {key: string, is: string}>} */
const made = new WeakMap();

/** @param {Element} element */
const isPlaying = (element) =>
  [...element.querySelectorAll('audio, video')].some((media) => !(/** @type {HTMLMediaElement} */ (media).paused));

/**
 * Makes the children of an element correspond to a list. Elements of items that have not changed are kept, and those in which
 * something plays.
 * @template T
 * @param {Element} parent
 * @param {T[]} items
 * @param {(item: T, index: number) => string} key
 * @param {(item: T, index: number) => string} signature Equal as long as the element needs no change.
 * @param {(item: T, index: number) => HTMLElement} make
 */
export function keep(parent, items, key, signature, make) {
  /** @type {Map<string, Element>} */
  const known = new Map([...parent.children].map((child) => [made.get(child)?.key ?? '', child]));
  let at = parent.firstElementChild;
  items.forEach((item, index) => {
    const name = key(item, index);
    const is = signature(item, index);
    const before = known.get(name);
    known.delete(name);
    let element = before;
    if (!before || (made.get(before)?.is !== is && !isPlaying(before))) {
      const fresh = make(item, index);
      fresh.dataset.key = name;
      made.set(fresh, {key: name, is});
      if (before) {
        const hadFocus = before.contains(document.activeElement);
        if (at === before) at = fresh;
        before.replaceWith(fresh);
        if (hadFocus) fresh.focus({preventScroll: true});
      }
      element = fresh;
    }
    if (element === at) at = at?.nextElementSibling ?? null;
    else if (element) parent.insertBefore(element, at);
  });
  for (const gone of known.values()) gone.remove();
}

/**
 * Tells a screen reader what happened.
 * @param {string} text
 */
export function announce(text) {
  const announcer = document.getElementById('announcer');
  if (announcer) announcer.textContent = text;
}

/**
 * Returns a function that runs once after a series of calls.
 * @param {() => void} run
 * @param {number} delay Milliseconds.
 */
export function later(run, delay) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const start = () => {
    clearTimeout(timer);
    timer = setTimeout(run, delay);
  };
  start.now = () => {
    clearTimeout(timer);
    run();
  };
  start.stop = () => clearTimeout(timer);
  return start;
}
