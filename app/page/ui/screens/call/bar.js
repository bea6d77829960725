/** The bar at the top of the window that stands for a minimised call. */

/** @import {CallSession} from '../../call/session.js' */

import {Picture} from '../../call/picture.js';
import {t} from '../../i18n/texts.js';
import {focused, h} from '../../lib/dom.js';
import {nameText} from '../../state/names.js';
import {plainButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {cameraToggle, leaveButton, microphoneToggle, screenToggle} from './buttons.js';
import {othersIn, progressText, warningsOf} from './people.js';

export class CallBar {
  /** A screen reader would repeat the name of the button each second. */
  #progress = h('span.call-progress', {'aria-hidden': 'true'});
  #picture = new Picture();
  /** The device whose camera is shown: the last that has spoken. */
  #shown = '';
  #session;
  #back;
  #microphone;
  #camera;
  #screen;

  /**
   * @param {CallSession} session
   * @param {() => void} expand
   */
  constructor(session, expand) {
    this.#session = session;
    this.#microphone = microphoneToggle(session);
    this.#camera = cameraToggle(session);
    this.#screen = screenToggle(session);
    const name = nameText(session.target.name);
    const purpose = h('span.hidden-text', {}, t('call.return'));
    const content = [
      purpose,
      icon('phone'),
      this.#picture.element,
      h('span.names', {}, h('strong', {}, name), this.#progress),
    ];
    this.#back = plainButton('call-return', expand, {title: t('call.return')}, content);
    this.element = h('section.call-bar', {'aria-label': t('call.with', {who: name})}, [
      this.#back,

      [this.#screen, this.#camera, this.#microphone].map(({element}) => element),
      leaveButton(session),
    ]);
    document.body.prepend(this.element);
    // The element from which the screen was opened may be gone.
    if (focused() === document.body) this.#back.focus();
    this.render();
  }

  render() {
    const session = this.#session;
    const seen = othersIn(session).filter(({camera}) => camera);
    const last = seen.find(({device}) => device === this.#shown);
    const shown = last?.isSpeaking ? last : (seen.find(({isSpeaking}) => isSpeaking) ?? last ?? seen.at(0));
    this.#shown = shown?.device ?? '';
    this.#picture.show(shown?.camera ?? null);
    this.#progress.textContent = warningsOf(session).at(0) ?? progressText(session);
    for (const toggle of [this.#microphone, this.#camera, this.#screen]) toggle.render();
    const before = focused();
    // They remind the user of what the others can still see.
    this.#camera.element.hidden = !session.capture.wanted.has('camera');
    this.#screen.element.hidden = !session.capture.tracks.screen;
    if (before?.hidden && this.element.contains(before)) this.#back.focus();
  }

  close() {
    this.#picture.show(null);
    this.element.remove();
  }
}
