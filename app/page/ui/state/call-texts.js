/** Calls, in the user's language. */

/** @import {MessageView} from '#api' */

import {formatDuration} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {callOf, isIncoming} from './calls.js';

/**
 * Describes the line of a call. Returns `undefined` for any other message.
 * @param {MessageView} message
 * @returns {{title: string, detail: string, isVideo: boolean, isMissed: boolean} | undefined}
 */
export function callLine(message) {
  const {notice} = message;
  if (notice?.notice !== 'call' || message.deleted) return undefined;
  const kind = notice.video ? 'video' : 'voice';
  const line = {title: t(`call.${kind}`), detail: '', isVideo: notice.video, isMissed: false};
  const running = callOf(message);
  if (running) return {...line, detail: t(isIncoming(running) ? 'call.line.ringing' : 'call.line.running')};
  if (notice.outcome === 'missed') return {...line, title: t(`call.missed.${kind}`), isMissed: true};
  if (notice.outcome !== 'answered') return {...line, detail: t(`call.line.${notice.outcome}`)};
  return {...line, detail: notice.seconds ? formatDuration(notice.seconds) : ''};
}

/**
 * Returns the line of a call as one text, or `undefined` for any other message.
 * @param {MessageView} message
 */
export function callText(message) {
  const line = callLine(message);
  return line && [line.title, line.detail].filter(Boolean).join(' · ');
}
