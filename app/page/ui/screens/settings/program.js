/** The settings of the program on this computer. */

/** @import {Key} from '../../i18n/texts.js' */

import {call} from '../../api/connection.js';
import {STYLES} from '../../composer/format-bar.js';
import {formatKeys} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {isWeb} from '../../lib/form.js';
import {reload} from '../../lib/reload.js';
import {me} from '../../state/account.js';
import {leavingRefused} from '../../state/accounts.js';
import {isInCall} from '../../state/calls.js';
import {choice} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {attempt, toast} from '../../widgets/toast.js';
import {additions} from './additions.js';
import {settings} from './apply.js';
import {changeSettings, selectRow, switchRow} from './controls.js';

const THEMES = /** @type {const} */ (['system', 'light', 'dark']);
const NOTIFICATIONS = /** @type {const} */ (['text', 'sender', 'hidden', 'off']);
/** Percent. */
const TEXT_SIZES = [85, 100, 115, 130, 150, 200];
/** @type {[keys: string, effect: Key][]} */
const SHORTCUTS = [
  ['Ctrl K', 'search'],
  ['Ctrl F', 'search.here'],
  ['Alt ↑ ↓', 'keys.chat'],
  ['Ctrl 1 … 9', 'keys.account'],
  ['↑', 'keys.edit'],
  ['Shift Tab, ↑ ↓', 'keys.messages'],
  ['Enter', 'keys.menu'],
  ['R', 'reply'],
  ['Shift ↑ ↓', 'keys.select'],
  [': @', 'keys.suggest'],
  ['Shift Enter', 'keys.break'],
  ['Ctrl Enter', 'keys.send'],
  ...STYLES.map(({keys, style}) => /** @type {[string, Key]} */ ([keys, `format.${style}`])),
  ['M', 'keys.microphone'],
  ['V', 'keys.camera'],
  ['Esc', 'close'],
];

export async function notificationsPage() {
  const install = () => call('desktop.install').then(() => toast(t('installed')));
  return [
    selectRow(
      t('notifications'),
      NOTIFICATIONS.map((value) => [value, t(`notifications.${value}`)]),
      settings.notifications,
      (notifications) => changeSettings({notifications}),
    ),
    await additions.notifications?.(),
    !isWeb && [
      switchRow(t('autostart'), settings.autostart, (autostart) => changeSettings({autostart})),
      choice(() => attempt(install), icon('add'), t('install')),
    ],
    h('p.quiet', {}, t('notifications.about')),
  ];
}

export function appearancePage() {
  /** @type {[tag: string | null, label: string][]} */
  const languages = [
    [null, t('theme.system')],
    ['en', 'English'],
    ['de', 'Deutsch'],
  ];
  return [
    selectRow(
      t('theme'),
      THEMES.map((theme) => [theme, t(`theme.${theme}`)]),
      settings.theme,
      (theme) => changeSettings({theme}),
    ),
    selectRow(
      t('text.size'),
      TEXT_SIZES.map((size) => [size, `${size} %`]),
      settings.text_size,
      (text_size) => changeSettings({text_size}),
    ),
    selectRow(t('language'), languages, settings.language, async (language) => {
      if (isInCall()) return leavingRefused.emit();
      await changeSettings({language});
      reload();
    }),
  ];
}

export function keysPage() {
  const shortcuts = SHORTCUTS.map(([keys, effect]) => [
    h('dt', {}, h('kbd', {}, formatKeys(keys))),
    h('dd', {}, t(effect)),
  ]);
  return h('dl.keys', {}, shortcuts);
}

export async function aboutPage() {
  const {version} = await call('desktop.status');
  return [
    h('p', {}, `Posthouse · ${me.domain}`),
    !isWeb && h('p', {}, t('about.version', {version})),
    h('p.quiet', {}, t('about')),
    await additions.about?.(),
    !isWeb && choice(() => attempt(() => call('desktop.quit')), icon('close'), t('quit')),
  ];
}
