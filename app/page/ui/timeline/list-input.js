/** @import {MessageView} from '#api' */
/** @import {Timeline} from '../state/timeline.js' */
/** @import {MessageActions} from './message-actions.js' */

import {t} from '../i18n/texts.js';
import {arrowStep, childrenOf, closestTo, focused, h} from '../lib/dom.js';
import {onSwipe, writingDirection} from '../lib/gestures.js';
import {clamp} from '../lib/numbers.js';
import {icon} from '../widgets/icons.js';

/** Maximum distance that a message follows a swipe, pixels. */
const MAX_SHIFT = 80;

/** The keys of a list of messages, the clicks that select in it, and the swipe that replies. */
export class ListInput {
  /** Whether the arrows have led to the message that has the focus. After a click, letters are meant for the field. */
  #isNavigating = false;
  #entries;
  #timeline;
  #actions;

  /**
   * @param {HTMLElement} entries
   * @param {Timeline} timeline
   * @param {MessageActions} actions
   */
  constructor(entries, timeline, actions) {
    this.#entries = entries;
    this.#timeline = timeline;
    this.#actions = actions;
    actions.selection.changed.subscribe(() => this.#showSelection());
  }

  /** @param {HTMLElement} viewport */
  listenTo(viewport) {
    const {selection} = this.#actions;
    viewport.addEventListener('keydown', (event) => this.#onKey(event));
    viewport.addEventListener('pointerdown', () => (this.#isNavigating = false));
    // While messages are selected, nothing in them reacts to the mouse.
    viewport.addEventListener('click', (event) => this.#onClick(event), {capture: true});
    viewport.addEventListener('dblclick', (event) => selection.isEmpty || event.stopPropagation(), {capture: true});
    onSwipe(viewport, (direction, start) => direction === writingDirection() && this.#replySwipe(start));
  }

  /** @param {PointerEvent} start */
  #replySwipe(start) {
    const actions = this.#actions;
    const [line, message] = [closestTo(start, '.line'), this.#messageOf(closestTo(start, '.entry'))];
    if (!(line instanceof HTMLElement) || closestTo(start, 'input, pre') || !actions.selection.isEmpty) return false;
    if (!message || !actions.allow([message], 'reply')) return false;
    if (!line.querySelector('.swipe-hint')) line.append(h('span.swipe-hint', {}, icon('reply')));
    return {element: line, max: MAX_SHIFT, run: () => actions.reply(message)};
  }

  /** @param {Element | null | undefined} entry */
  #messageOf(entry) {
    const message = entry instanceof HTMLElement ? this.#timeline.find(Number(entry.dataset.key)) : undefined;
    return message?.content === 'event' ? undefined : message;
  }

  /** @param {MouseEvent} event */
  #onClick(event) {
    const {selection} = this.#actions;
    const begins = (event.ctrlKey || event.metaKey) && !closestTo(event, 'a, button');
    const message = this.#messageOf(closestTo(event, '.entry'));
    if (!message || (selection.isEmpty && !begins)) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.shiftKey) selection.extendTo(message, this.#timeline.messages);
    else selection.toggle(message);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (arrowStep(event)) {
      event.preventDefault();
      return this.#moveFocus(arrowStep(event), event.shiftKey);
    }
    // Keys in a button or a player belong to it.
    const entry = childrenOf(this.#entries).find((entry) => entry === event.target);
    const message = this.#messageOf(entry);
    const action = entry && message && this.#actionOf(event, message, entry);
    if (!action) return;
    event.preventDefault();
    action();
  }

  /**
   * @param {KeyboardEvent} event
   * @param {MessageView} message
   * @param {HTMLElement} entry
   */
  #actionOf({key, shiftKey}, message, entry) {
    const actions = this.#actions;
    if (key === 'Enter' || key === 'ContextMenu' || (key === 'F10' && shiftKey))
      return () => actions.openMenu(message, entry.querySelector('.bubble') ?? entry);
    if (key === ' ' && (this.#isNavigating || !actions.selection.isEmpty))
      return () => actions.selection.toggle(message);
    return key === 'r' && this.#isNavigating ? () => actions.reply(message) : null;
  }

  /**
   * @param {number} step
   * @param {boolean} selects
   */
  #moveFocus(step, selects) {
    const entries = childrenOf(this.#entries);
    const last = entries.length - 1;
    const current = entries.findIndex((entry) => entry.contains(focused()));
    const next = entries[current < 0 ? last : clamp(current + step, 0, last)];
    this.#isNavigating = true;
    next?.focus({preventScroll: true});
    next?.scrollIntoView({block: 'nearest'});
    if (!selects) return;
    const {selection} = this.#actions;
    const [from, to] = [this.#messageOf(entries[current]), this.#messageOf(next)];
    if (from && !selection.has(from.local)) selection.toggle(from);
    if (to) selection.extendTo(to, this.#timeline.messages);
  }

  /** Changes the entries in place: to render them again would reload their pictures. */
  #showSelection() {
    const {selection} = this.#actions;
    this.#entries.classList.toggle('selecting', !selection.isEmpty);
    for (const entry of childrenOf(this.#entries)) {
      const isSelected = selection.has(Number(entry.dataset.key));
      const tick = entry.querySelector('.tick');
      entry.classList.toggle('selected', isSelected);
      if (selection.isEmpty) tick?.remove();
      else
        (tick ?? entry.querySelector('.line')?.appendChild(newTick()))?.setAttribute('aria-checked', `${isSelected}`);
    }
  }
}

const newTick = () => h('span.tick', {'role': 'checkbox', 'aria-label': t('select')}, icon('check'));
