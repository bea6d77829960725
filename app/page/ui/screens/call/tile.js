/** One person, or one shared screen, on the screen of a call. */

/** @import {Participant} from './people.js' */

import {Picture} from '../../call/picture.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {nameText} from '../../state/names.js';
import {avatar, colourOf} from '../../widgets/avatar.js';
import {iconButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {nameElement} from '../../widgets/name.js';

export class Tile {
  #picture = new Picture();
  #face = h('div.call-face');
  #label = h('div.call-label');
  #note = h('p.call-note');
  #signature = '';
  element = h('div.call-tile', {role: 'group'}, this.#face, this.#picture.element, this.#note, this.#label);

  /** @param {'camera' | 'screen'} source */
  constructor(source) {
    this.source = source;
    if (source === 'screen' && document.fullscreenEnabled) {
      const toggle = () => (document.fullscreenElement ? document.exitFullscreen() : this.element.requestFullscreen());
      this.element.append(iconButton('expand', t('call.fullscreen'), toggle, {title: t('call.fullscreen')}));
    }
  }

  /** @param {Participant} participant */
  render(participant) {
    const {device, key, name, isMuted, isSpeaking, note} = participant;
    const track = participant[this.source];
    const isScreen = this.source === 'screen';
    this.#picture.show(track);
    const {classList} = this.element;
    classList.toggle('own', !device);
    // People expect to see themselves as in a mirror, but not what is in front of them.
    classList.toggle('mirrored', !device && track?.getSettings().facingMode !== 'environment');
    classList.toggle('speaking', isSpeaking && !isScreen);
    const signature = JSON.stringify([key, name, isMuted, note]);
    if (signature === this.#signature) return;
    this.#signature = signature;
    const title = isScreen ? t('call.screen.of', {who: nameText(name)}) : nameText(name);
    this.element.ariaLabel = this.#label.title = title;
    if (isScreen) return fill(this.#label, h('span', {}, title));
    this.#face.className = `call-face ${colourOf(key)}`;
    fill(this.#face, avatar(key, name.name));
    const muted = h('span', {'role': 'img', 'aria-label': t('call.muted')}, icon('microphone-off'));
    fill(this.#label, isMuted && muted, nameElement(name));
    this.#note.textContent = note;
  }

  close() {
    this.#picture.show(null);
    this.element.remove();
  }
}
