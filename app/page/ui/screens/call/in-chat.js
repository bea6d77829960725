/** What an open chat shows of calls: the buttons in its header, and the banner of a running call. */

/** @import {Chat} from '../../state/chats.js' */

import {callChat, currentSession} from '../../call/phone.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {callIn, mayCall} from '../../state/calls.js';
import {shortList} from '../../state/event-text.js';
import {nameText} from '../../state/names.js';
import {button, iconButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {openMenu} from '../../widgets/menu.js';
import {nameOfAccount} from './people.js';

/** Maximum number of people whom the banner names. */
const MAX_NAMES = 3;

export class ChatCalls {
  #title = h('strong');
  #people = h('span.subtitle');
  #chat;

  /** @param {Chat} chat */
  constructor(chat) {
    this.#chat = chat;
    const video = {
      icon: /** @type {const} */ ('video'),
      label: t('call.video'),
      run: () => callChat(chat, {hasCamera: true}),
    };
    const voice = {
      icon: /** @type {const} */ ('phone'),
      label: t('call.voice'),
      run: () => callChat(chat, {hasCamera: false}),
    };
    // A narrow header has room for one button.
    /** @type {HTMLElement} */
    const both = iconButton('phone', t('call'), () => openMenu(both, [voice, video]), {'aria-haspopup': 'menu'});
    this.buttons = h('div.call-starters', {}, [
      [video, voice].map(({icon, label, run}) => iconButton(icon, label, run, {title: label})),
      both,
    ]);
    this.banner = h('div.call-banner', {role: 'status'}, [
      icon('phone'),
      h('span.names', {}, this.#title, this.#people),
      // Nobody expects to be seen before they have turned the camera on.
      button(t('call.join'), voice.run, 'main'),
    ]);
  }

  render() {
    const chat = this.#chat;
    const running = callIn(chat.key);
    this.buttons.hidden = !mayCall(chat);
    this.banner.hidden = !running || !mayCall(chat) || currentSession()?.target.chat === chat.key;
    if (!running) return;
    const names = [...new Set(running.people)].map((account) => nameText(nameOfAccount(account)));
    setText(this.#title, t(running.video ? 'call.running.video' : 'call.running.voice'));
    setText(this.#people, running.state === 'joined' ? t('call.elsewhere') : shortList(names, MAX_NAMES));
  }
}

/**
 * A screen reader would repeat a text that is set again.
 * @param {Element} element
 * @param {string} text
 */
function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
