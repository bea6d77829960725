/** The dialog of the settings, with a tab for each page. A narrow window shows either the tabs or a page. */

/** @import {Key} from '../../i18n/texts.js' */
/** @import {Child} from '../../lib/dom.js' */
/** @import {IconName} from '../../widgets/icons.js' */

import {t} from '../../i18n/texts.js';
import {arrowStep, fill, focused, h} from '../../lib/dom.js';
import {Layer} from '../../lib/layers.js';
import {wrap} from '../../lib/numbers.js';
import {isTouch} from '../../lib/touch.js';
import {iconButton, plainButton} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {privacyPage, profilePage} from './account.js';
import {accountsPage} from './accounts.js';
import {backupPage} from './backup.js';
import {callsPage} from './calls.js';
import {devicesPage} from './devices.js';
import {importsPage} from './imports.js';
import {aboutPage, appearancePage, keysPage, notificationsPage} from './program.js';
import {relayPage} from './relay.js';

/** @type {{title: Key, icon: IconName, render: () => Child | Promise<Child>}[]} */
const PAGES = [
  {title: 'profile', icon: 'person', render: profilePage},
  {title: 'accounts', icon: 'group', render: accountsPage},
  {title: 'devices', icon: 'device', render: devicesPage},
  {title: 'privacy', icon: 'lock', render: privacyPage},
  {title: 'notifications', icon: 'bell', render: notificationsPage},
  {title: 'calls', icon: 'phone', render: callsPage},
  {title: 'appearance', icon: 'eye', render: appearancePage},
  {title: 'keys', icon: 'keyboard', render: keysPage},
  {title: 'backup', icon: 'download', render: backupPage},
  {title: 'import', icon: 'archive', render: importsPage},
  {title: 'relay.own', icon: 'forward', render: relayPage},
  {title: 'about.title', icon: 'info', render: aboutPage},
];

export function openSettingsDialog() {
  const pages = PAGES.filter(({title}) => title !== 'keys' || !isTouch());
  const content = h('div.settings-page', {role: 'tabpanel', tabindex: 0});
  const tabs = pages.map((page, index) =>
    plainButton('', () => enter(index), {role: 'tab'}, icon(page.icon), h('span', {}, t(page.title)), icon('back')),
  );
  const back = iconButton('back', t('back'), leave, {class: 'settings-back'});
  const pageLayer = new Layer(leave);
  let current = 0;

  /** @param {number} selected */
  function select(selected) {
    current = selected;
    tabs.forEach((tab, index) => {
      tab.setAttribute('aria-selected', String(index === selected));
      tab.tabIndex = index === selected ? 0 : -1;
    });
    const {title, render} = pages[selected];
    const body = h('div');
    content.setAttribute('aria-label', t(title));
    // A page that loads slowly fills its own body, and so never replaces a later one.
    fill(content, h('header', {}, back, h('h3', {}, t(title))), body);
    void attempt(async () => fill(body, await render()));
  }

  /** @param {number} index */
  function enter(index) {
    select(index);
    frame.classList.add('in-page');
    // Does nothing in a wide window, which hides the button.
    back.focus();
    pageLayer.toggle(back.checkVisibility());
  }

  function leave() {
    frame.classList.remove('in-page');
    pageLayer.toggle(false);
    tabs[current].focus();
  }

  /** @param {KeyboardEvent} event */
  function onkeydown(event) {
    if (!arrowStep(event)) return;
    event.preventDefault();
    const next = wrap(tabs.findIndex((tab) => tab === focused()) + arrowStep(event), tabs.length);
    tabs[next].focus();
    select(next);
  }

  const tabList = h('div.settings-tabs', {'role': 'tablist', 'aria-orientation': 'vertical', onkeydown}, tabs);
  const frame = h('div.settings', {}, tabList, content);
  const dialog = openDialog(t('settings'), frame);
  dialog.classList.add('wide');
  dialog.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || !back.checkVisibility() || dialog.querySelector(':popover-open')) return;
    event.preventDefault();
    leave();
  });
  // Android's back button cancels a dialog before it moves in the history.
  dialog.addEventListener('cancel', (event) => {
    if (event.target !== dialog || !back.checkVisibility()) return;
    event.preventDefault();
    leave();
  });
  dialog.addEventListener('close', () => pageLayer.toggle(false));
  select(0);
}
