/** The bar at the top of the window that controls a sound while its chat is not open. */

/** @import {Sound} from './playback.js' */

import {formatDuration} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {nameText, senderOf} from '../state/names.js';
import {iconButton, plainButton} from '../widgets/controls.js';
import {playButton, speedButton} from './audio-player.js';
import {playback} from './playback.js';

export class SoundBar {
  #play = playButton(() => playback.current && playback.toggle(playback.current));
  #speed = speedButton();
  #name = h('bdi.sound-name');
  #time = h('span.length');
  #openChat = '';
  #element;

  /**
   * @param {HTMLElement} root The bar stands before it.
   * @param {number} speed The remembered speed of voice messages, per cent.
   * @param {(chat: string, local: number) => unknown} showMessage
   */
  constructor(root, speed, showMessage) {
    const goBack = () => {
      const message = playback.current?.message;
      if (message?.chat) showMessage(message.chat, message.local);
    };
    this.#element = h('section.sound-bar', {'aria-label': t('sound'), 'hidden': true}, [
      this.#play.element,
      plainButton('sound-source', goBack, {title: t('sound.show')}, this.#name, this.#time),
      this.#speed.element,
      iconButton('close', t('sound.stop'), () => playback.stop(), {title: t('sound.stop')}),
      playback.audio,
    ]);
    root.before(this.#element);
    playback.useSpeed(speed);
    playback.changed.subscribe(() => this.#render());
  }

  /** @param {string} key The chat that is open now; empty for none. */
  setOpenChat(key) {
    this.#openChat = key;
    this.#render();
  }

  #render() {
    const sound = playback.current;
    this.#element.hidden = !sound || sound.message.chat === this.#openChat;
    if (!sound) return this.#name.replaceChildren();
    const {isPlaying, position, length} = playback.stateOf(sound);
    this.#name.textContent = nameOf(sound);
    this.#time.textContent = `${formatDuration(position)} / ${formatDuration(length)}`;
    this.#element.style.setProperty('--played', `${length > 0 ? (position / length) * 100 : 0}%`);
    this.#play.render(isPlaying);
    this.#speed.element.hidden = !sound.file.voice;
    this.#speed.render();
  }
}

/** @param {Sound} sound */
function nameOf({message, file}) {
  if (!file.voice) return file.name;
  return message.direction === 'out' ? t('sound.own') : t('sound.from', {name: nameText(senderOf(message))});
}
