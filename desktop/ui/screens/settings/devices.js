/** The devices of the account. */

/** @import {Result} from '../../api/connection.js' */

import {call} from '../../api/connection.js';
import {formatShort} from '../../i18n/format.js';
import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {choice, iconButton} from '../../widgets/controls.js';
import {confirmDialog, promptDialog} from '../../widgets/dialog.js';
import {icon} from '../../widgets/icons.js';
import {attempt, toast} from '../../widgets/toast.js';

/** @typedef {Result<'device_list'>['devices'][number]} Device */

export async function devicesPage() {
  const list = h('div.choices');
  const thenReload = (/** @type {() => Promise<unknown>} */ action) => () => attempt(() => action().then(reload));

  async function reload() {
    const {devices} = await call('device_list', {timeout_ms: 3000});
    fill(list, devices.map(row));
  }

  /** @param {Device} device */
  function row(device) {
    const name = h('bdi', {}, device.name ?? device.device.slice(0, 8));
    return h('div.choice', {}, [
      icon('device'),
      h('span.names', {}, name, h('small', {}, statusOf(device))),
      iconButton(
        'edit',
        t('device.rename'),
        thenReload(() => rename(device)),
      ),
      !device.own &&
        iconButton(
          'trash',
          t('device.revoke'),
          thenReload(() => revoke(device)),
        ),
    ]);
  }

  await reload();
  return [list, choice(thenReload(linkDevice), icon('add'), t('device.link'))];
}

/** @param {Device} device */
function statusOf({own, online, added}) {
  if (own) return t('device.this');
  return online ? t('chat.online') : formatShort(added);
}

/** @param {Device} device */
async function rename({device, name: current}) {
  const question = {title: t('device.rename'), label: t('device.name'), value: current ?? '', action: t('save')};
  const name = await promptDialog(question);
  if (name) await call('device_name', {device, name});
}

/** @param {Device} device */
async function revoke({device, name}) {
  const title = t('device.revoke');
  const text = t('device.revoke.about', {name});
  const words = await promptDialog({title, text, label: t('words'), action: title, password: true});
  if (words) await call('device_revoke', {device, words, timeout_ms: 10_000});
}

async function linkDevice() {
  const code = await promptDialog({
    title: t('device.link'),
    text: t('device.link.about'),
    label: t('device.link.code'),
    action: t('next'),
  });
  if (!code) return;
  const {number} = await call('device_link', {code, timeout_ms: 30_000});
  const same = await confirmDialog({
    title: t('link.compare'),
    text: t('link.compare.about'),
    details: h('p.link-number', {}, number),
    action: t('link.same'),
    isFinal: true,
  });
  try {
    const added = await call('device_confirm', {same, timeout_ms: 60_000});
    toast(t('device.added', {name: added.name}));
  } catch (error) {
    // The method reports a refusal as an error.
    if (same) throw error;
  }
}
