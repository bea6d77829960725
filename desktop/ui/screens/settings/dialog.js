/** The dialog of the settings, with a tab for each page. */

/** @import {Key} from '../../i18n/texts.js' */
/** @import {Child} from '../../lib/dom.js' */
/** @import {IconName} from '../../widgets/icons.js' */

import {t} from '../../i18n/texts.js';
import {arrowStep, fill, focused, h} from '../../lib/dom.js';
import {wrap} from '../../lib/numbers.js';
import {plainButton} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {backupPage, privacyPage, profilePage} from './account.js';
import {devicesPage} from './devices.js';
import {aboutPage, appearancePage, notificationsPage} from './program.js';

/** @type {{title: Key, icon: IconName, render: () => Child | Promise<Child>}[]} */
const PAGES = [
  {title: 'profile', icon: 'person', render: profilePage},
  {title: 'devices', icon: 'device', render: devicesPage},
  {title: 'privacy', icon: 'lock', render: privacyPage},
  {title: 'notifications', icon: 'bell', render: notificationsPage},
  {title: 'appearance', icon: 'eye', render: appearancePage},
  {title: 'backup', icon: 'download', render: backupPage},
  {title: 'about.title', icon: 'info', render: aboutPage},
];

export function openSettingsDialog() {
  const content = h('div.settings-page', {role: 'tabpanel'});
  const tabs = PAGES.map((page, index) =>
    plainButton('', () => select(index), {role: 'tab'}, icon(page.icon), h('span', {}, t(page.title))),
  );

  /** @param {number} selected */
  function select(selected) {
    tabs.forEach((tab, index) => {
      tab.setAttribute('aria-selected', String(index === selected));
      tab.tabIndex = index === selected ? 0 : -1;
    });
    const {title, render} = PAGES[selected];
    void attempt(async () => fill(content, h('h3', {}, t(title)), await render()));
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
  openDialog(t('settings'), h('div.settings', {}, tabList, content)).classList.add('wide');
  select(0);
}
