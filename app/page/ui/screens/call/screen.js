/** The screen of a call. It covers the window, and closing it only minimises the call. */

/** @import {CallSession} from '../../call/session.js' */

import {t} from '../../i18n/texts.js';
import {extend, h} from '../../lib/dom.js';
import {isTouch} from '../../lib/touch.js';
import {nameText} from '../../state/names.js';
import {iconButton} from '../../widgets/controls.js';
import {openDialog, showModal} from '../../widgets/dialog.js';
import {nameElement} from '../../widgets/name.js';
import {attempt} from '../../widgets/toast.js';
import {deviceRows} from '../settings/call-devices.js';
import {cameraToggle, leaveButton, microphoneToggle, screenToggle} from './buttons.js';
import {progressText, warningsOf} from './people.js';
import {Stage} from './stage.js';

export class CallScreen {
  #progress = h('p.call-progress');
  #warnings = h('div.call-warnings', {role: 'status'});
  /** The page's own live region is inert behind a modal dialog. */
  #announcer = h('div.hidden-text', {'aria-live': 'polite'});
  /** @type {HTMLDialogElement | undefined} */
  #devices;
  #session;
  #stage;
  #toggles;
  #flip;

  /** @param {CallSession} session */
  constructor(session) {
    this.#session = session;
    this.#stage = new Stage(session);
    this.#toggles = [microphoneToggle(session, 'M'), cameraToggle(session, 'V')];
    // Phones cannot share their screen.
    if ('getDisplayMedia' in navigator.mediaDevices) this.#toggles.push(screenToggle(session));
    this.#flip = iconButton('flip', t('call.camera.flip'), () => session.flipCamera(), {class: 'call-button'});
    const {name} = session.target;
    const props = {'aria-label': t('call.with', {who: nameText(name)}), 'tabindex': -1};
    /** @type {HTMLDialogElement} */
    this.dialog = h('dialog.call', props, [
      h('header.call-head', {}, [
        iconButton('down', t('call.minimise'), () => this.dialog.close(), {title: t('call.minimise')}),
        h('div.names', {}, h('h2', {}, nameElement(name)), this.#progress),
        iconButton('settings', t('call.devices'), () => this.#chooseDevices(), {title: t('call.devices')}),
      ]),
      this.#warnings,
      this.#stage.element,
      h('div.call-controls', {}, [this.#toggles.map(({element}) => element), this.#flip, leaveButton(session)]),
      this.#announcer,
    ]);
    this.dialog.addEventListener('keydown', (event) => this.#onKey(event));
    this.dialog.addEventListener('close', () => this.#stage.close());
    showModal(this.dialog);
    // The key that has started the call must not press a button here.
    this.dialog.focus();
    this.render();
  }

  render() {
    const session = this.#session;
    const {camera, screen} = session.capture.tracks;
    this.#progress.textContent = progressText(session);
    extend(this.#warnings, [
      ...warningsOf(session).map((text) => h('p', {}, text)),
      ...(screen ? [h('p.sharing', {}, t('call.screen.own'))] : []),
    ]);
    // They may have to be scrolled.
    this.#warnings.tabIndex = this.#warnings.childElementCount > 0 ? 0 : -1;
    this.#stage.render();
    for (const toggle of this.#toggles) toggle.render();
    this.#flip.hidden = !camera || !isTouch();
  }

  /** @param {string} text */
  announce(text) {
    this.#announcer.textContent = text;
  }

  close() {
    this.#devices?.close();
    this.dialog.close();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const toggle = this.#toggles.find(({element}) => element.ariaKeyShortcuts === event.key.toUpperCase());
    // With the focus on it, a screen reader says its new state.
    toggle?.element.focus();
    toggle?.element.click();
  }

  async #chooseDevices() {
    const rows = await attempt(() => deviceRows((kind, id) => this.#session.useDevice(kind, id)));
    if (rows && this.dialog.open) this.#devices = openDialog(t('call.devices'), rows);
  }
}
