// @ts-check
/** Settings of the account, of this computer and of the window. */

import {applySettings, settings} from './apply.js';
import {me} from '../../state/chats.js';
import {call} from '../../api/connection.js';
import {ask, askText, attempt, dialog, note} from '../../widgets/dialog.js';
import {fill, h} from '../../lib/dom.js';
import {face} from '../../widgets/avatar-editor.js';
import {icon} from '../../widgets/icons.js';
import {t} from '../../i18n/texts.js';
import {full, short} from '../../i18n/format.js';

/** Sizes of the text, percent. */
const SIZES = [85, 100, 115, 130, 150, 200];

/** @param {Partial<import('./apply.js').Settings>} changes */
const change = (changes) =>
  attempt(async () => {
    await applySettings(await call('desktop.settings', changes));
    return true;
  });

/**
 * @template T
 * @param {string} label
 * @param {[T, string][]} choices
 * @param {T} current
 * @param {(value: T) => void} choose
 */
function select(label, choices, current, choose) {
  const field = /** @type {HTMLSelectElement} */ (
    h(
      'select',
      {onchange: () => choose(choices[field.selectedIndex][0])},
      choices.map(([value, text]) => h('option', {selected: value === current}, text)),
    )
  );
  return h('label.setting', {}, h('span', {}, label), field);
}

/** @param {string} label @param {boolean} is @param {(is: boolean) => Promise<any>} choose Returns `undefined` if it failed. */
function toggle(label, is, choose) {
  const field = /** @type {HTMLInputElement} */ (
    h('input', {
      type: 'checkbox',
      role: 'switch',
      checked: is,
      onchange: async () => {
        if ((await choose(field.checked)) === undefined) field.checked = !field.checked;
      },
    })
  );
  return h('label.setting', {}, h('span', {}, label), field);
}

async function profile() {
  const own = await call('profile_show', {});
  const alias = me?.alias ?? '';
  const name = /** @type {HTMLInputElement} */ (h('input', {value: own.name ?? '', dir: 'auto'}));
  const status = /** @type {HTMLInputElement} */ (h('input', {value: own.status ?? '', dir: 'auto'}));
  const changePicture = (/** @type {string | undefined} */ picture) =>
    call('profile_set', picture ? {picture} : {no_picture: true});
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void attempt(() => call('profile_set', {name: name.value, status: status.value}).then(() => note(t('saved'))));
  };
  return [
    face(
      {key: alias, name: own.name || alias, picture: own.picture, own: true, change: changePicture},
      h('p.quiet', {dir: 'ltr'}, alias),
    ),
    h('form', {onsubmit: submit}, [
      h('label.field', {}, h('span', {}, t('profile.name')), name),
      h('label.field', {}, h('span', {}, t('profile.status')), status),
      h('div.actions', {}, h('button.button.main', {}, t('save'))),
    ]),
  ];
}

/** Adds another device. @param {() => void} done */
async function linkDevice(done) {
  const code = await askText({
    title: t('device.link'),
    label: t('device.link.code'),
    text: t('device.link.about'),
    action: t('next'),
  });
  if (!code) return;
  const {number} = await call('device_link', {code, timeout_ms: 30000});
  const same = await ask({
    title: t('link.compare'),
    details: h('p.link-number', {}, number),
    text: t('link.compare.about'),
    action: t('link.same'),
  });
  const added = await call('device_confirm', {same, timeout_ms: 60000}).catch((error) => {
    if (same) throw error;
  });
  if (added) note(t('device.added', {name: added.name ?? ''}));
  done();
}

async function devices() {
  const box = h('div.choices', {});
  const show = async () => {
    const found = await call('device_list', {timeout_ms: 3000});
    fill(
      box,
      found.devices.map((/** @type {any} */ device) =>
        h(
          'div.choice',
          {},
          icon('device'),
          h(
            'span.names',
            {},
            h('bdi', {}, device.name ?? device.device.slice(0, 8)),
            h('small', {}, device.own ? t('device.this') : device.online ? t('chat.online') : short(device.added)),
          ),
          [
            h(
              'button.icon-button',
              {
                'type': 'button',
                'aria-label': t('device.rename'),
                'onclick': () =>
                  void attempt(async () => {
                    const name = await askText({
                      title: t('device.rename'),
                      label: t('device.name'),
                      value: device.name ?? '',
                      action: t('save'),
                    });
                    if (name) await call('device_name', {device: device.device, name}).then(show);
                  }),
              },
              icon('edit'),
            ),
            !device.own &&
              h(
                'button.icon-button',
                {
                  'type': 'button',
                  'aria-label': t('device.revoke'),
                  'onclick': () =>
                    void attempt(async () => {
                      const words = await askText({
                        title: t('device.revoke'),
                        label: t('words'),
                        text: t('device.revoke.about', {name: device.name ?? ''}),
                        action: t('device.revoke'),
                        password: true,
                      });
                      if (words)
                        await call('device_revoke', {device: device.device, words, timeout_ms: 10000}).then(show);
                    }),
                },
                icon('trash'),
              ),
          ],
        ),
      ),
    );
  };
  await show();
  return [
    box,
    h(
      'button.choice',
      {type: 'button', onclick: () => void attempt(() => linkDevice(() => void show()))},
      icon('add'),
      t('device.link'),
    ),
  ];
}

async function privacy() {
  const now = await call('privacy', {});
  const set = (/** @type {string} */ name) => (/** @type {boolean} */ is) =>
    attempt(() => call('privacy', {[name]: is}));
  const {people} = await call('contact_list', {});
  const blocked = people.filter((/** @type {any} */ person) => person.standing === 'blocked');
  return [
    toggle(t('privacy.receipts'), now.receipts, set('receipts')),
    toggle(t('privacy.typing'), now.typing, set('typing')),
    toggle(t('privacy.seen'), now.last_seen, set('last_seen')),
    blocked.length > 0 &&
      h(
        'section',
        {},
        h('h3', {}, t('privacy.blocked')),
        blocked.map((/** @type {any} */ {alias}) => {
          const entry = h(
            'div.choice',
            {},
            h('bdi', {}, alias),
            h(
              'button.button',
              {type: 'button', onclick: () => void attempt(() => call('accept', {alias}).then(() => entry.remove()))},
              t('unblock'),
            ),
          );
          return entry;
        }),
      ),
    select(
      t('lock.after'),
      [
        [0, t('timer.off')],
        [5, t('minutes', {n: 5})],
        [30, t('minutes', {n: 30})],
        [240, t('hours', {n: 4})],
      ],
      settings.lock_after,
      (lock_after) => void change({lock_after}),
    ),
    h('button.choice', {type: 'button', onclick: () => void call('desktop.lock')}, icon('lock'), t('lock')),
  ];
}

function appearance() {
  return [
    select(
      t('theme'),
      [
        ['system', t('theme.system')],
        ['light', t('theme.light')],
        ['dark', t('theme.dark')],
      ],
      settings.theme,
      (theme) => void change({theme}),
    ),
    select(
      t('text.size'),
      SIZES.map((size) => /** @type {[number, string]} */ ([size, `${size} %`])),
      settings.text_size,
      (text_size) => void change({text_size}),
    ),
    select(
      t('language'),
      [
        [null, t('theme.system')],
        ['en', 'English'],
        ['de', 'Deutsch'],
      ],
      settings.language,
      (language) => void change({language}).then(() => location.reload()),
    ),
  ];
}

function notifications() {
  return [
    select(
      t('notifications'),
      [
        ['text', t('notifications.text')],
        ['sender', t('notifications.sender')],
        ['hidden', t('notifications.hidden')],
        ['off', t('notifications.off')],
      ],
      settings.notifications,
      (wanted) => void change({notifications: wanted}),
    ),
    toggle(t('autostart'), settings.autostart, (autostart) => change({autostart})),
    h(
      'button.choice',
      {type: 'button', onclick: () => void attempt(() => call('desktop.install').then(() => note(t('installed'))))},
      icon('add'),
      t('install'),
    ),
    h('p.quiet', {}, t('notifications.about')),
  ];
}

function backup() {
  const last = h('p', {});
  const show = () =>
    fill(
      last,
      settings.backup
        ? t('backup.last', {time: full(settings.backup.written), file: settings.backup.file})
        : t('backup.none'),
    );
  const write = async () => {
    const run = () => call('desktop.backup');
    const report = await run().catch(async (error) => {
      if (error.code !== 'no-backup-key') throw error;
      const words = await askText({
        title: t('backup'),
        label: t('words'),
        text: t('backup.words'),
        action: t('next'),
        password: true,
      });
      if (!words) return null;
      await call('desktop.learn_words', {text: words});
      return run();
    });
    if (!report) return;
    await applySettings((await call('desktop.status')).settings);
    show();
    note(report.files?.missing ? t('backup.lacks', {n: report.files.missing}) : t('backup.done'));
  };
  show();
  return [
    h('p.quiet', {}, t('backup.about')),
    last,
    h('button.button.main', {type: 'button', onclick: () => void attempt(write)}, t('backup.now')),
  ];
}

/** What can be done by keyboard: keys and what they do. @type {[string, import('../../i18n/texts.js').Key][]} */
const KEYS = [
  ['Ctrl K', 'search'],
  ['Ctrl F', 'search.here'],
  ['Alt ↑ ↓', 'keys.chat'],
  ['↑', 'keys.edit'],
  ['Shift Tab, ↑ ↓', 'keys.messages'],
  ['Enter', 'keys.menu'],
  ['R', 'reply'],
  [': @', 'keys.suggest'],
  ['Esc', 'close'],
];

function about() {
  return [
    h(
      'section',
      {},
      h('h3', {}, t('keys')),
      h(
        'dl.keys',
        {},
        KEYS.map(([keys, what]) => [h('dt', {}, h('kbd', {}, keys)), h('dd', {}, t(what))]),
      ),
    ),
    h('p', {}, `Posthouse · ${me?.domain ?? ''}`),
    h('p.quiet', {}, t('about')),
    h('button.choice', {type: 'button', onclick: () => void call('desktop.quit')}, icon('close'), t('quit')),
  ];
}

/** Opens the settings. */
export function openSettings() {
  const pages = /** @type {[string, import('../../widgets/icons.js').IconName, () => any][]} */ ([
    [t('profile'), 'person', profile],
    [t('devices'), 'device', devices],
    [t('privacy'), 'lock', privacy],
    [t('notifications'), 'bell', notifications],
    [t('appearance'), 'eye', appearance],
    [t('backup'), 'download', backup],
    [t('about.title'), 'info', about],
  ]);
  const page = h('div.settings-page', {role: 'tabpanel'});
  const tabs = h('div.settings-tabs', {'role': 'tablist', 'aria-orientation': 'vertical'});
  const show = (/** @type {number} */ at) => {
    [...tabs.children].forEach((tab, index) => {
      tab.setAttribute('aria-selected', String(index === at));
      /** @type {HTMLElement} */ (tab).tabIndex = index === at ? 0 : -1;
    });
    void attempt(async () => fill(page, h('h3', {}, pages[at][0]), await pages[at][2]()));
  };
  pages.forEach(([label, name], at) =>
    tabs.append(h('button', {type: 'button', role: 'tab', onclick: () => show(at)}, icon(name), h('span', {}, label))),
  );
  tabs.addEventListener('keydown', (event) => {
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (!step) return;
    event.preventDefault();
    const all = /** @type {HTMLElement[]} */ ([...tabs.children]);
    const next = (all.indexOf(/** @type {HTMLElement} */ (document.activeElement)) + step + all.length) % all.length;
    all[next].focus();
    show(next);
  });
  dialog(t('settings'), h('div.settings', {}, tabs, page)).classList.add('wide');
  show(0);
}
