/** What is different on a screen that is used with fingers. `style/touch.css` asks the same media query. */

/** Returns whether a finger is the main pointer. The keyboard is then usually on the screen. */
export const isTouch = () => matchMedia('(pointer: coarse)').matches;

/**
 * Returns the title of a button, with its shortcut if there are keys.
 * @param {string} label
 * @param {string} shortcut
 */
export const withShortcut = (label, shortcut) => (isTouch() ? label : `${label} (${shortcut})`);

/**
 * Keeps `--covered-top` and `--covered-bottom` at the parts of the page that the screen keyboard puts out of sight.
 * Safari lays the keyboard over the page and shifts it. Other browsers make the page smaller, and both stay 0.
 */
export function followKeyboard() {
  const [view, root] = [visualViewport, document.documentElement];
  if (!view) return;
  const update = () => {
    // A page that the user has enlarged keeps its layout.
    const isEnlarged = view.scale > 1.01;
    const top = isEnlarged ? 0 : view.offsetTop;
    const bottom = isEnlarged ? 0 : Math.max(0, root.clientHeight - view.height - top);
    root.style.setProperty('--covered-top', `${Math.round(top)}px`);
    root.style.setProperty('--covered-bottom', `${Math.round(bottom)}px`);
  };
  for (const type of ['resize', 'scroll']) view.addEventListener(type, () => isTouch() && update());
}

/**
 * Lets the buttons of a form leave the focus in its field, so that the screen keyboard stays open.
 * @param {HTMLElement} form
 */
export function keepKeyboard(form) {
  form.addEventListener('mousedown', (event) => {
    if (isTouch() && event.target instanceof Element && event.target.closest('button')) event.preventDefault();
  });
}
