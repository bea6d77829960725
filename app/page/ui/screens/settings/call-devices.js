/** The choice of the microphone, the camera and the speaker. */

/** @import {DeviceKind} from '../../state/call-settings.js' */

import {t} from '../../i18n/texts.js';
import {fill, h} from '../../lib/dom.js';
import {changeCallSettings, readCallSettings} from '../../state/call-settings.js';
import {attempt} from '../../widgets/toast.js';
import {selectRow} from './controls.js';

/** @type {[DeviceKind, MediaDeviceKind][]} */
const KINDS = [
  ['microphone', 'audioinput'],
  ['camera', 'videoinput'],
  ['speaker', 'audiooutput'],
];

/** @typedef {(kind: DeviceKind, id: string) => unknown} OnChoice */

/**
 * Returns a row for each kind of device. They follow the devices that are plugged in for as long as they are shown.
 * @param {OnChoice} onChoice Runs after the choice is stored.
 */
export async function deviceRows(onChoice) {
  const element = h('div.call-devices', {}, await rows(onChoice));
  const update = async () => {
    if (element.isConnected) await attempt(async () => fill(element, await rows(onChoice)));
    else navigator.mediaDevices.removeEventListener('devicechange', update);
  };
  navigator.mediaDevices.addEventListener('devicechange', update);
  return element;
}

/** @param {OnChoice} onChoice */
async function rows(onChoice) {
  const [settings, all] = await Promise.all([readCallSettings(), navigator.mediaDevices.enumerateDevices()]);
  // A browser names the devices only to a page that may use them. Chromium lists the system's choice twice.
  const named = all.filter(({label, deviceId}) => label && !['', 'default', 'communications'].includes(deviceId));
  const selects = KINDS.map(([kind, listedAs]) => {
    const devices = named.filter((device) => device.kind === listedAs);
    if (kind === 'speaker' && (devices.length === 0 || !('setSinkId' in HTMLMediaElement.prototype))) return null;
    /** @type {[string, string][]} */
    const options = devices.map(({deviceId, label}) => [deviceId, label]);
    return selectRow(t(`call.${kind}`), [['', t('call.device.default')], ...options], settings[kind], async (id) => {
      await changeCallSettings({[kind]: id});
      await onChoice(kind, id);
    });
  });
  return [selects, named.length === 0 && h('p.quiet', {}, t('call.devices.unnamed'))];
}
