/** The bar that takes the place of the text field while a voice message is recorded. */

import {formatDuration} from '../i18n/format.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {iconButton} from '../widgets/controls.js';
import {attempt} from '../widgets/toast.js';

/**
 * Records a voice message. Resolves with it, or with `null` if the user discards it or the microphone fails.
 * @param {HTMLElement} composer Gets the bar.
 * @param {AbortSignal} signal Discards the recording.
 */
export async function recordVoice(composer, signal) {
  const time = h('span.length', {role: 'timer'}, formatDuration(0));
  const level = h('span.level', {'aria-hidden': 'true'});
  const stop = await attempt(async () => {
    const {startRecording} = await import('./microphone.js');
    return startRecording(({seconds, loudness}) => {
      time.textContent = formatDuration(seconds);
      level.style.setProperty('--loudness', String(loudness));
    });
  });
  if (!stop) return null;

  const bar = h('div.write.recorder');
  /** @type {boolean} */
  const isSent = await new Promise((resolve) => {
    if (signal.aborted) return resolve(false);
    signal.addEventListener('abort', () => resolve(false));
    const discard = iconButton('trash', t('voice.discard'), () => resolve(false));
    const send = iconButton('send', t('send'), () => resolve(true), {class: 'main'});
    bar.append(discard, level, time, send);
    composer.classList.add('recording');
    composer.append(bar);
    send.focus();
  });
  const file = await stop();
  bar.remove();
  composer.classList.remove('recording');
  return isSent ? file : null;
}
