/** @import {MessageActions} from './message-actions.js' */

import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {Layer} from '../lib/layers.js';
import {iconButton} from '../widgets/controls.js';

/** What can be done with the selected messages. It stands in the place of the field while there are any. */
export class SelectionBar {
  #count = h('span', {role: 'status'});
  #copy = this.#button('copy', t('copy'), (actions, messages) => actions.copy(messages));
  #forward = this.#button('forward', t('forward'), (actions, messages) => actions.forward(messages));
  #star = this.#button('star', t('star'), (actions, messages) => actions.toggleStar(messages));
  #delete = this.#button('trash', t('delete'), (actions, messages) => actions.delete(messages));
  #cancel = iconButton('close', t('select.cancel'), () => this.#actions.selection.clear());
  element = h('div.selection-bar', {'hidden': true, 'role': 'group', 'aria-label': t('select.actions')}, [
    [this.#cancel, this.#count],
    [this.#copy, this.#forward, this.#star, this.#delete],
  ]);
  #closed = new AbortController();
  #layer = new Layer(() => this.#actions.selection.clear());
  #actions;

  /**
   * @param {MessageActions} actions
   * @param {() => void} onEnd Is called when nothing is selected any more, unless a message has the focus.
   */
  constructor(actions, onEnd) {
    this.#actions = actions;
    actions.selection.changed.subscribe(() => {
      const hadFocus = this.element.matches(':focus-within') || document.activeElement === document.body;
      this.#render();
      if (actions.selection.isEmpty && hadFocus) onEnd();
    });
    // Before the window, whose Escape closes the chat.
    addEventListener('keydown', (event) => this.#onKey(event), {capture: true, signal: this.#closed.signal});
  }

  close() {
    this.#closed.abort();
    this.#layer.toggle(false);
  }

  /**
   * @param {import('../widgets/icons.js').IconName} name
   * @param {string} label
   * @param {(actions: MessageActions, messages: import('#api').MessageView[]) => unknown} run
   */
  #button(name, label, run) {
    return iconButton(name, label, () => run(this.#actions, this.#actions.selection.messages), {title: label});
  }

  #render() {
    const {messages} = this.#actions.selection;
    this.element.hidden = messages.length === 0;
    this.#layer.toggle(messages.length > 0);
    this.#count.textContent = t('select.count', {n: messages.length});
    this.#forward.disabled = !this.#actions.allow(messages, 'forward');
    this.#star.disabled = !this.#actions.allow(messages, 'star');
    this.#star.title = this.#star.ariaLabel = t(messages.every(({starred}) => starred) ? 'unstar' : 'star');
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (this.element.hidden || document.querySelector('dialog[open], :popover-open, :is(input, textarea):focus'))
      return;
    const key = event.ctrlKey || event.metaKey ? `Ctrl+${event.key}` : event.key;
    const button = {'Escape': this.#cancel, 'Delete': this.#delete, 'Ctrl+c': this.#copy}[key];
    if (!button) return;
    event.preventDefault();
    event.stopPropagation();
    button.click();
  }
}
