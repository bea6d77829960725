/** The content of the bubble that stands for a call. */

/** @import {MessageView} from '#api' */

import {callChat} from '../call/phone.js';
import {t} from '../i18n/texts.js';
import {classes, h} from '../lib/dom.js';
import {chats} from '../state/account.js';
import {callLine} from '../state/call-texts.js';
import {mayCall} from '../state/calls.js';
import {linkButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';

/**
 * Returns `undefined` for a message that is no call.
 * @param {MessageView} message
 * @param {HTMLElement} meta The time and the marks.
 */
export function callElement(message, meta) {
  const line = callLine(message);
  if (!line) return undefined;
  const {title, detail, isVideo, isMissed} = line;
  const chat = chats.find(message.chat ?? '');
  const callBack =
    isMissed && chat && mayCall(chat) && linkButton(t('call.back'), () => callChat(chat, {hasCamera: isVideo}));
  return h('div.call-line', {class: classes({missed: isMissed})}, [
    h('span.call-sign', {}, icon(isVideo ? 'video' : 'phone')),
    h('strong', {}, title),
    h('span.call-detail', {}, detail, callBack),
    meta,
  ]);
}
