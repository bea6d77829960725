// @ts-check
/** The settings of the window: theme, and size and language of the texts. */

import {call} from '../../api/connection.js';
import {chooseLanguage, t} from '../../i18n/texts.js';

/** @typedef {{theme: string, text_size: number, language: string | null, notifications: string, autostart: boolean, lock_after: number, texts?: Record<string, string>, backup: {file: string, written: number} | null}} Settings */

/** @type {Settings} */
export let settings = {
  theme: 'system',
  text_size: 100,
  language: null,
  notifications: 'text',
  autostart: false,
  lock_after: 0,
  backup: null,
};

/**
 * Applies settings to the page.
 * @param {Settings} wanted
 */
export async function applySettings(wanted) {
  settings = wanted;
  document.documentElement.dataset.theme = settings.theme;
  document.documentElement.style.fontSize = `${settings.text_size}%`;
  await chooseLanguage(settings.language);
  // Notifications and the tray are not on this page, but speak its language.
  const texts = {message: t('notification'), request: t('request.short'), open: t('open'), quit: t('quit')};
  if (JSON.stringify(texts) !== JSON.stringify(settings.texts))
    call('desktop.settings', {texts}).catch(() => undefined);
}
