/** The round buttons of a call. */

/** @import {CallSession} from '../../call/session.js' */
/** @import {IconName} from '../../widgets/icons.js' */

import {t} from '../../i18n/texts.js';
import {fill} from '../../lib/dom.js';
import {withShortcut} from '../../lib/touch.js';
import {iconButton, plainButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';

/** @typedef {{icon: IconName, label: string, isLit: boolean}} Look */

/** A button that turns something on and off. Its label says what a press does. */
export class Toggle {
  #look;
  #shortcut;

  /**
   * @param {() => unknown} action
   * @param {() => Look} look
   * @param {string} [shortcut]
   */
  constructor(action, look, shortcut) {
    this.#look = look;
    this.#shortcut = shortcut;
    this.element = plainButton('icon-button call-button', action, {'aria-keyshortcuts': shortcut});
  }

  render() {
    const {icon: name, label, isLit} = this.#look();
    if (this.element.ariaLabel === label) return;
    this.element.ariaLabel = label;
    this.element.title = this.#shortcut ? withShortcut(label, this.#shortcut) : label;
    this.element.classList.toggle('lit', isLit);
    fill(this.element, icon(name));
  }
}

/**
 * @param {CallSession} session
 * @param {string} [shortcut]
 */
export const microphoneToggle = (session, shortcut) =>
  new Toggle(
    () => session.toggleMicrophone(),
    () =>
      session.capture.isMuted
        ? {icon: 'microphone-off', label: t('call.unmute'), isLit: true}
        : {icon: 'microphone', label: t('call.mute'), isLit: false},
    shortcut,
  );

/**
 * @param {CallSession} session
 * @param {string} [shortcut]
 */
export const cameraToggle = (session, shortcut) =>
  new Toggle(
    () => session.toggle('camera'),
    () =>
      session.capture.wanted.has('camera')
        ? {icon: 'video', label: t('call.camera.off'), isLit: true}
        : {icon: 'video-off', label: t('call.camera.on'), isLit: false},
    shortcut,
  );

/** @param {CallSession} session */
export const screenToggle = (session) =>
  new Toggle(
    () => session.toggle('screen'),
    () => {
      const isLit = Boolean(session.capture.tracks.screen);
      return {icon: 'screen', label: t(isLit ? 'call.screen.off' : 'call.screen.on'), isLit};
    },
  );

/** @param {CallSession} session */
export function leaveButton(session) {
  const label = t(session.target.isGroup ? 'call.leave' : 'call.hang-up');
  return iconButton('hang-up', label, () => session.leave(), {class: 'call-button refuse', title: label});
}
