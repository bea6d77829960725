/** Updates a list of elements in place, so that unchanged ones keep their focus and selection. */

/** @type {WeakMap<Element, {key: string, signature: string}>} */
const rendered = new WeakMap();

/**
 * Makes the children of an element match a list of items. Each child gets the key of its item as `data-key`.
 * @template T
 * @param {Element} parent
 * @param {T[]} items
 * @param {object} view
 * @param {(item: T) => string} view.key Identifies an item.
 * @param {(item: T, index: number) => string} view.signature Changes whenever the element must be rendered again.
 * @param {(item: T, index: number) => HTMLElement} view.render
 */
export function reconcile(parent, items, view) {
  const unused = new Map([...parent.children].map((child) => [rendered.get(child)?.key, child]));
  let cursor = parent.firstElementChild;
  items.forEach((item, index) => {
    const key = view.key(item);
    const signature = view.signature(item, index);
    let element = unused.get(key);
    unused.delete(key);
    if (!element || rendered.get(element)?.signature !== signature) {
      const fresh = view.render(item, index);
      fresh.dataset.key = key;
      rendered.set(fresh, {key, signature});
      if (element === cursor) cursor = fresh;
      if (element) replace(element, fresh);
      element = fresh;
    }
    if (element === cursor) cursor = element.nextElementSibling;
    else parent.insertBefore(element, cursor);
  });
  for (const element of unused.values()) element.remove();
}

/**
 * @param {Element} stale
 * @param {HTMLElement} fresh
 */
function replace(stale, fresh) {
  const hadFocus = stale.contains(document.activeElement);
  const label = hadFocus && document.activeElement?.getAttribute('aria-label');
  stale.replaceWith(fresh);
  if (hadFocus) fresh.focus({preventScroll: true});
  // Otherwise a key that was meant for a button would act on the whole entry.
  const same = label && [...fresh.querySelectorAll('button')].find((one) => one.getAttribute('aria-label') === label);
  if (same) same.focus({preventScroll: true});
}
