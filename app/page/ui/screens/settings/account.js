/** The settings of the account: profile and privacy. */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {isWeb} from '../../lib/form.js';
import {loadOwnName, me} from '../../state/account.js';
import {hasDirectory} from '../../state/directory.js';
import {avatarEditor} from '../../widgets/avatar-editor.js';
import {button, buttonRow, choice, field, form, submitButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {attempt, toast} from '../../widgets/toast.js';
import {settings} from './apply.js';
import {changeSettings, selectRow, switchRow} from './controls.js';

export async function profilePage() {
  const profile = await call('profile_show');
  const name = h('input', {value: profile.name ?? '', dir: 'auto'});
  const status = h('input', {value: profile.status ?? '', dir: 'auto'});
  const savePicture = (/** @type {string | undefined} */ picture) =>
    call('profile_set', {picture, no_picture: !picture});
  const saveTexts = async () => {
    await call('profile_set', {name: name.value, status: status.value});
    await loadOwnName();
    toast(t('saved'));
  };
  const owner = {
    key: me.alias,
    name: profile.name || me.alias,
    picture: profile.picture,
    isOwn: true,
    save: savePicture,
  };
  const fields = [field(t('profile.name'), name), field(t('profile.status'), status)];
  return [
    avatarEditor(owner, h('p.quiet', {dir: 'ltr'}, me.alias)),
    form(() => attempt(saveTexts), fields, buttonRow(submitButton(t('save')))),
  ];
}

export async function privacyPage() {
  const [privacy, {people}] = await Promise.all([call('privacy'), call('contact_list')]);
  const blocked = people.flatMap(({standing, alias}) => (standing === 'blocked' && alias ? [alias] : []));
  /** @type {[minutes: number, label: string][]} */
  const lockDelays = [
    [0, t('timer.off')],
    [5, t('minutes', {n: 5})],
    [30, t('minutes', {n: 30})],
    [240, t('hours', {n: 4})],
  ];
  const colleagues = switchRow(t('privacy.colleagues'), privacy.colleagues, (on) => call('privacy', {colleagues: on}));
  colleagues.hidden = true;
  void hasDirectory().then((exists) => (colleagues.hidden = !exists));
  return [
    switchRow(t('privacy.receipts'), privacy.receipts, (receipts) => call('privacy', {receipts})),
    switchRow(t('privacy.typing'), privacy.typing, (typing) => call('privacy', {typing})),
    switchRow(t('privacy.seen'), privacy.last_seen, (last_seen) => call('privacy', {last_seen})),
    colleagues,
    // A page may not load the pages of other sites.
    !isWeb && [
      switchRow(t('privacy.previews'), privacy.link_previews, (link_previews) => call('privacy', {link_previews})),
      h('p.quiet', {}, t('privacy.previews.about')),
    ],
    blocked.length > 0 && h('section', {}, h('h3', {}, t('privacy.blocked')), blocked.map(blockedRow)),
    // The web app has no passphrase, and opens its vault at each start.
    !isWeb && [
      selectRow(t('lock.after'), lockDelays, settings.lock_after, (lock_after) => changeSettings({lock_after})),
      choice(() => call('desktop.lock_all'), icon('lock'), t('lock')),
    ],
  ];
}

/** @param {string} alias */
function blockedRow(alias) {
  const unblock = () => call('accept', {alias}).then(() => row.remove());
  /** @type {HTMLElement} */
  const row = h(
    'div.choice',
    {},
    h('bdi', {}, alias),
    button(t('unblock'), () => attempt(unblock)),
  );
  return row;
}
