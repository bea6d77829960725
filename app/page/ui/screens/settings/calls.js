/** The settings for calls. */

import {hasWebRtc} from '../../call/link.js';
import {currentSession} from '../../call/phone.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {changeCallSettings, readCallSettings} from '../../state/call-settings.js';
import {choice} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {attempt} from '../../widgets/toast.js';
import {deviceRows} from './call-devices.js';
import {switchRow} from './controls.js';
import {runTestCall} from './test-call.js';

export async function callsPage() {
  if (!hasWebRtc()) return h('p', {}, t('call.unsupported'));
  const listDevices = () => deviceRows((kind, id) => currentSession()?.useDevice(kind, id));
  const {isPrivate} = await readCallSettings();
  let devices = await listDevices();
  const test = async () => {
    await runTestCall();
    // The test may have got the permission without which they have no names.
    const listed = await listDevices();
    devices.replaceWith(listed);
    devices = listed;
  };
  return [
    devices,
    // A phone would take the devices away from the running call.
    !currentSession() && choice(() => attempt(test), icon('phone'), t('call.test')),
    switchRow(t('call.private'), isPrivate, (isPrivate) => changeCallSettings({isPrivate})),
    h('p.quiet', {}, t('call.private.about')),
  ];
}
