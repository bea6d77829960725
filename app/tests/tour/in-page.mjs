/** The functions of the tour that run in the page. Each is sent as its source text, and so must stand alone. */

/** Records errors, and the lines of the bundle through which a dialog or a menu was opened. */
export function watch() {
  const tour = (window.tour = {errors: [], lines: []});
  addEventListener('error', ({message}) => tour.errors.push(message));
  addEventListener('unhandledrejection', ({reason}) => tour.errors.push(String(reason)));
  addEventListener('securitypolicyviolation', ({violatedDirective}) => tour.errors.push(violatedDirective));
  Error.stackTraceLimit = 30;
  for (const [{prototype}, name] of [
    [HTMLDialogElement, 'showModal'],
    [HTMLElement, 'showPopover'],
  ]) {
    const show = prototype[name];
    prototype[name] = function () {
      tour.lines.push(...[...new Error().stack.matchAll(/bundle\.js:(\d+)/g)].map(([, line]) => Number(line)));
      show.call(this);
    };
  }
}

/** Takes a step of `screens.mjs`. Returns false if its element is not there yet. */
export async function take({target, action = 'click', value}) {
  if (document.readyState !== 'complete') return false;
  const load = async (path) => (await import('/bundle.js')).load(path);
  if (action === 'root') {
    for (const attribute of Object.entries(value)) document.documentElement.setAttribute(...attribute);
    return true;
  }
  if (action === 'call') {
    // A narrow window hides this button, and has a menu in its place.
    const button = document.querySelector('.call-starters > :first-child');
    button?.click();
    return Boolean(button);
  }
  const layer = [...document.querySelectorAll('dialog[open], :popover-open')].at(-1) ?? document;
  const visible = (selector) => [...layer.querySelectorAll(selector)].filter((one) => one.checkVisibility());
  const labelled = async (key) => {
    const label = (await load('/i18n/texts.js')).t(key);
    const texts = (control) => [control, ...control.querySelectorAll('span, strong')].map((one) => one.textContent);
    const controls = visible('button, summary, input, textarea');
    return controls.findLast((one) => [one.ariaLabel, ...texts(one.labels?.[0] ?? one)].includes(label));
  };
  if (action === 'open') document.querySelector('.head > .back, .request-screen > .back')?.click();
  const [selector, text = ''] = target.split(' with ');
  const isKey = /^[a-z][a-z.-]*$/.test(target);
  const element = isKey ? await labelled(target) : visible(selector).findLast((one) => one.textContent.includes(text));
  if (!element) return false;
  element.scrollIntoView({block: 'nearest'});
  const {x, y} = element.getBoundingClientRect();
  if (action === 'click' || action === 'open') element.click();
  if (action === 'point') element.dispatchEvent(new PointerEvent('pointerover'));
  if (action === 'menu')
    element.dispatchEvent(
      new MouseEvent('contextmenu', {bubbles: true, cancelable: true, clientX: x + 5, clientY: y + 5}),
    );
  if (action === 'type') {
    element.focus();
    element.value = value;
    element.dispatchEvent(new InputEvent('input', {bubbles: true}));
  }
  if (action === 'give') {
    const transfer = new DataTransfer();
    transfer.items.add(new File([value.text], value.name, {type: 'text/plain'}));
    const input = element.querySelector('input[type=file]');
    input.files = transfer.files;
    input.dispatchEvent(new Event('change', {bubbles: true}));
  }
  return true;
}

/** Closes all dialogs, menus and toasts. */
export async function closeLayers() {
  document.querySelector('.toast')?.remove();
  for (const popover of document.querySelectorAll(':popover-open')) popover.hidePopover();
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  // They are removed in an event that comes later.
  while (document.querySelector('dialog, [popover]')) await new Promise(requestAnimationFrame);
}

/** Resolves when the page has finished its animations, and has not changed for two frames. */
export async function settle() {
  for (let still = 0, before; still < 2;) {
    for (const animation of document.getAnimations())
      if (animation.effect.getComputedTiming().endTime !== Infinity) animation.finish();
    await new Promise(requestAnimationFrame);
    const now = document.body.querySelectorAll('*').length;
    [still, before] = [now === before ? still + 1 : 0, now];
  }
}

/** Returns what is wrong with the layout of the topmost dialog or menu, or else of the page. */
export function layoutFaults() {
  /** What scrolls sideways on purpose. */
  const STRIPS = 'input, textarea, .picked-files, .emoji-tabs, .account-rail';
  /** What lies over other controls on purpose. */
  const FLOATING = '.new-button, .down, .toast, .suggestions, .seek, .turn, .settings-page > header, .dialog .actions';
  /** Pixels by which rounding may let boxes overlap. */
  const SLACK = 1.5;

  const side = document.querySelector('.side:not([hidden])');
  const layer =
    [...document.querySelectorAll('dialog[open], :popover-open')].at(-1) ??
    (side?.offsetWidth === innerWidth ? side : document.body);
  const elements = [layer, ...layer.querySelectorAll('*')].filter(
    (one) => one.checkVisibility({visibilityProperty: true}) && !one.closest('.hidden-text, svg'),
  );
  const faults = new Set();
  const name = (one) =>
    `${[one.localName, ...one.classList].join('.')} "${(one.ariaLabel ?? one.textContent).slice(0, 30)}"`;
  const report = (element, fault) => faults.add(`${name(element)} ${fault}`);
  const box = (element) => element.getBoundingClientRect();
  const lineage = (element) => (element === layer ? [layer] : [element, ...lineage(element.parentElement)]);
  const leavesX = (inner, outer) => inner.left < outer.left - SLACK || inner.right > outer.right + SLACK;
  const leavesY = (inner, outer) => inner.top < outer.top - SLACK || inner.bottom > outer.bottom + SLACK;
  const screen = new DOMRect(0, 0, document.documentElement.clientWidth, innerHeight);

  /** Reports a box that an element around it cuts off, without a way to scroll and without an ellipsis. */
  function checkClipping(element, rect, around) {
    let [isFreeX, isFreeY, isAttached] = [false, false, false];
    for (const outer of around) {
      const {display, position, overflowX, overflowY, textOverflow, webkitLineClamp} = getComputedStyle(outer);
      if (display === 'contents') continue;
      isFreeX ||= outer.matches(STRIPS) || textOverflow === 'ellipsis';
      isFreeY ||= ['auto', 'scroll'].includes(overflowY) || webkitLineClamp !== 'none';
      const isFrame = !isAttached && outer.matches('button, .choice, .bubble, .chat-row, .badge');
      const isCutX = !isFreeX && (isFrame || overflowX !== 'visible') && leavesX(rect, box(outer));
      const isCutY = !isFreeY && (isFrame || overflowY !== 'visible') && leavesY(rect, box(outer));
      if (isCutX || isCutY) return report(element, `does not fit into ${name(outer)}`);
      if (position === 'fixed') return;
      // A count may stand on the edge of its button.
      isAttached ||= position === 'absolute' && outer.matches('.badge');
    }
  }

  /** Returns the part of an element that is scrolled into view. */
  function shownPart(element) {
    const rects = lineage(element)
      .filter((one) => one === element || getComputedStyle(one).overflowY !== 'visible')
      .map(box);
    return intersection(rects);
  }

  function intersection(rects) {
    const [left, top] = ['left', 'top'].map((edge) => Math.max(...rects.map((rect) => rect[edge])));
    const [right, bottom] = ['right', 'bottom'].map((edge) => Math.min(...rects.map((rect) => rect[edge])));
    return {left, top, right, bottom, isEmpty: right - left <= SLACK || bottom - top <= SLACK};
  }

  if (leavesX(box(layer), screen) || leavesY(box(layer), screen)) report(layer, 'leaves the screen');
  for (const element of elements) {
    const {overflowX, textOverflow, fontSize} = getComputedStyle(element);
    const [isWider, em] = [element.scrollWidth > element.clientWidth + 1, parseFloat(fontSize)];
    const isHigher = element.scrollHeight > element.clientHeight + 1;
    if (element.matches('.dialog-body, .sheet > .menu') && isHigher && layer.offsetHeight < innerHeight / 2)
      report(layer, 'has collapsed');
    if (isWider && ['auto', 'scroll'].includes(overflowX) && !element.matches(STRIPS))
      report(element, 'scrolls sideways');
    if (isWider && textOverflow === 'ellipsis' && element.clientWidth < 3 * em) report(element, 'is too short to read');
    if (element.matches('textarea') && element.clientHeight < 1.5 * em) report(element, 'is lower than a line');
    if (element.matches('textarea') && element.clientWidth < 150) report(element, 'is too narrow to write in');
    for (const text of [...element.childNodes].filter((node) => node instanceof Text && node.data.trim())) {
      const range = new Range();
      range.selectNode(text);
      // A font's box is higher than its letters.
      const {x, y, width, height} = box(range);
      checkClipping(element, new DOMRect(x, y + em / 3, width, height - (2 * em) / 3), lineage(element));
      if (/^[\d:]+$/.test(text.data) && height > 2 * em) report(element, 'is broken across lines');
      if (range.getClientRects().length > 2 && width < 3 * em) report(element, 'is squeezed into a column');
    }
  }
  const controls = elements.filter((one) => one.matches('button, input, select, textarea, summary, .chat-row'));
  for (const control of controls) checkClipping(control, box(control), lineage(control).slice(1));
  const parts = controls
    .filter((one) => !one.closest(FLOATING) && !one.matches('.sheet-handle'))
    .map((one) => [one, shownPart(one)]);
  for (const [index, [one, part]] of parts.entries()) {
    for (const [other, otherPart] of parts.slice(index + 1))
      if (!one.contains(other) && !intersection([part, otherPart]).isEmpty) report(one, `overlaps ${name(other)}`);
  }
  for (const badge of elements.filter((one) => one.matches('.shown-name .colleague')))
    if (box(badge).top >= box(badge.previousElementSibling).bottom - SLACK) report(badge, 'is below its name');
  for (const icon of layer.querySelectorAll('.icon-button > .icon'))
    if (box(icon).width > 30) report(icon.parentElement, 'has grown with the text');
  for (const badge of elements.filter((one) => one.matches('.icon-button > .badge'))) {
    const {x, y, width, height} = box(badge.parentElement);
    const middle = new DOMRect(x + width / 2 - 2, y + height / 2 - 2, 4, 4);
    if (!intersection([box(badge), middle]).isEmpty) report(badge, 'covers its icon');
  }
  for (const paragraph of elements.filter((one) => one.matches('.paragraph')))
    if (getComputedStyle(paragraph).textAlign !== 'start') report(paragraph, 'is not aligned by its own direction');
  // Large text on a phone leaves no room for buttons that stay in view.
  if (layer.matches('.dialog:not(.wide)') && !(layer.matches('.large-text *') && innerWidth < 640))
    for (const button of elements.filter((one) => one.matches('.actions > .button')))
      if (leavesY(box(button), box(layer))) report(button, 'is out of view');
  return [...faults];
}
