/** The details of a direct chat. */

/** @import {Chat} from '../../state/chats.js' */
/** @import {Panel, Section} from './sections.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {chats} from '../../state/account.js';
import {avatarEditor} from '../../widgets/avatar-editor.js';
import {avatar} from '../../widgets/avatar.js';
import {button, buttonRow, field} from '../../widgets/controls.js';
import {confirmDialog, openDialog, promptDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt, toast} from '../../widgets/toast.js';
import {fileSections} from './files.js';
import {dangerSection, quickActions, settingsSection} from './sections.js';

/**
 * @param {Chat} chat
 * @param {Panel} panel
 * @returns {Promise<(Section | false)[]>}
 */
export async function personDetails(chat, panel) {
  const alias = chat.alias ?? '';
  const [{people}, profile, files] = await Promise.all([
    call('contact_list'),
    call('profile_show', {alias}).catch(() => undefined),
    fileSections(chat, panel),
  ]);
  const contact = people.find((person) => person.alias === alias);

  async function rename() {
    const name = await promptContact('contact.name', contact?.name);
    if (name === null) return;
    await call('contact_name', {alias, name});
    await chats.load();
  }

  async function editNote() {
    const note = await promptContact('contact.note', contact?.note);
    if (note !== null) await call('contact_note', {alias, note}).then(panel.refresh);
  }

  async function block() {
    const title = t('block.question', {name: chat.title});
    if (!(await confirmDialog({title, text: t('block.about'), action: t('block'), dangerous: true}))) return;
    await call('block', {alias});
    if (chats.openKey === chat.key) panel.host.closeChat();
    await chats.load();
  }

  return [
    {
      key: 'name',
      state: [chat.shown, profile, contact?.note],
      render: () =>
        avatarEditor({key: alias, name: chat.shown.name, picture: profile?.picture}, [
          h('h2', {}, h('bdi', {}, chat.shown.name)),
          chat.shown.name !== alias && h('p.quiet', {dir: 'ltr'}, alias),
          chat.shown.colleague && h('p.colleague', {}, icon('organisation'), t('colleague')),
          profile?.status && h('p', {dir: 'auto'}, profile.status),
          contact?.note && h('p.quiet', {dir: 'auto'}, contact.note),
        ]),
    },
    quickActions(chat, panel),
    ...files,
    await settingsSection(chat, {
      maySetTimer: true,
      actions: [
        {icon: 'lock', label: t('safety'), run: () => openSafetyNumber(alias, chat.title)},
        {icon: 'edit', label: t('contact.name'), run: rename},
        {icon: 'file', label: t('contact.note'), run: editNote},
      ],
      state: contact,
    }),
    dangerSection(chat, panel, [
      {icon: 'warning', label: t('report'), dangerous: true, run: () => openReport(alias)},
      {icon: 'close', label: t('block'), dangerous: true, run: block},
    ]),
  ];
}

/**
 * Returns the details of the note to self.
 * @param {Chat} chat
 * @param {Panel} panel
 * @returns {Promise<(Section | false)[]>}
 */
export async function selfDetails(chat, panel) {
  const caption = [h('h2', {}, chat.title), h('p.quiet', {}, t('self.about'))];
  return [
    {key: 'name', state: null, render: () => h('div.avatar-editor', {}, avatar(chat.key, chat.title, 'huge'), caption)},
    quickActions(chat, panel),
    ...(await fileSections(chat, panel)),
    await settingsSection(chat, {maySetTimer: false}),
    dangerSection(chat, panel),
  ];
}

/**
 * @param {'contact.name' | 'contact.note'} key
 * @param {string | null | undefined} value
 */
function promptContact(key, value) {
  return promptDialog({title: t(key), label: t(`${key}.about`), value: value ?? '', action: t('save')});
}

/**
 * @param {string} alias
 * @param {string} name
 */
async function openSafetyNumber(alias, name) {
  const {number, changed, proof} = await call('verify', {alias});
  const confirm = async () => {
    await call('verify', {alias, same: true});
    dialog.close();
    toast(t('safety.verified'));
  };
  const groups = number.split(' ').map((digits) => h('span', {}, digits));
  const dialog = openDialog(t('safety'), [
    h('p', {}, t('safety.about', {name})),
    changed && h('p.error', {}, t('safety.changed')),
    h('p.safety-number', {dir: 'ltr'}, groups),
    buttonRow(
      proof === 'verified'
        ? h('span.proof', {}, icon('check'), t('safety.verified'))
        : button(t('safety.same'), () => attempt(confirm), 'main'),
    ),
  ]);
}

/**
 * Writes a report about a person, and sends it to the operator of the user's relay or copies it.
 * @param {string} alias
 */
function openReport(alias) {
  const reason = h('input', {autofocus: true, autocomplete: 'off', dir: 'auto'});
  const buttons = [
    button(t('report.copy'), () => finish({send: false})),
    button(t('report.send'), () => finish({send: true}), 'main'),
  ];

  /** @param {{send: boolean}} options */
  async function finish({send}) {
    for (const button of buttons) button.disabled = true;
    await attempt(async () => {
      const report = await call('report', {alias, why: reason.value.trim() || undefined, send});
      if (!send) await navigator.clipboard.writeText(JSON.stringify(report, null, 2));
      dialog.close();
      toast(t(send ? 'report.sent' : 'report.copied'));
    });
    for (const button of buttons) button.disabled = false;
  }

  const dialog = openDialog(
    t('report'),
    h('p', {}, t('report.about')),
    field(t('report.why'), reason),
    buttonRow(buttons),
  );
}
