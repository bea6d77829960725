/** Applies the settings of the window: theme, text size and language. */

/** @import {Result} from '../../api/connection.js' */

import {callQuietly} from '../../api/connection.js';
import {loadLanguage, t} from '../../i18n/texts.js';
import {isWeb} from '../../lib/form.js';
import {Signal} from '../../lib/signal.js';
import {setEmojiChoices} from '../../state/emoji.js';

/** @typedef {Result<'desktop.settings'>} Settings */

/** Text size from which `style/large-text.css` applies, percent. */
const LARGE_TEXT = 130;

/** The current settings. They are applied before any screen is shown. */
export const settings = /** @type {Settings} */ ({});
export const settingsChanged = new Signal();

/** @param {Settings} current */
export async function applySettings(current) {
  Object.assign(settings, current);
  setEmojiChoices(current.emoji);
  document.documentElement.dataset.theme = current.theme;
  document.documentElement.style.setProperty('--font', `${current.text_size / 100}rem`);
  document.documentElement.classList.toggle('large-text', current.text_size >= LARGE_TEXT);
  await applyLanguage(current.language);
  // The program shows notifications and the tray in the language of the page.
  const texts = {
    message: t('notification'),
    request: t('request.short'),
    applicant: t('notification.applicant'),
    failed: t('notification.failed'),
    reaction: t('notification.reaction', {reaction: '{reaction}', text: '{text}'}),
    reacted: t('notification.reacted'),
    incoming_call: t('notification.call'),
    missed_call: t('notification.call.missed'),
    running_call: t('notification.call.running'),
    open: t('open'),
    quit: t('quit'),
  };
  if (JSON.stringify(texts) !== JSON.stringify(current.texts)) callQuietly('desktop.settings', {texts});
  settingsChanged.emit();
}

/** @param {string | null} language Without one, the browser's languages count. */
export async function applyLanguage(language) {
  Object.assign(document.documentElement, await loadLanguage([language, ...navigator.languages], isWeb));
}
