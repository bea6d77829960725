/** The devices of an account: which is which, and whether each may connect. */

/** @import {AccountDetail, DeviceSummary} from '../routes.js' */

import {call} from '../api.js';
import {button, table} from '../controls.js';
import {h, stacked} from '../dom.js';
import {formatDay, formatTime, shortId} from '../format.js';

/**
 * @param {AccountDetail} account
 * @param {() => Promise<void>} reload
 */
export function devices({account: name, alias, each}, reload) {
  /** @param {DeviceSummary} device */
  async function toggle({device, shut_out, waits_to_be_let_in}) {
    const question = waits_to_be_let_in
      ? `Let in the device ${shortId(device)}? A thief could have added it. Go on only if you know that you are ` +
        `talking to the owner of ${alias}, and their new device shows the beginning of this ID.`
      : `Let in the device ${shortId(device)} again? Go on only if its owner has it back.`;
    if (shut_out && !confirm(question)) return;
    await call('PATCH /accounts/{name}/devices', {path: {name}, body: {device, shut_out: !shut_out}}).then(reload);
  }
  const text =
    "Shut out a device that is lost or stolen. The user sees the device's ID on their other devices and is asked " +
    'to revoke it. Until they do, each new device waits for you to let it in.';
  return [
    h('h2', {}, 'Devices'),
    h('p', {}, text),
    table(each, {
      columns: [
        {heading: 'device', cell: ({device}) => h('code', {}, shortId(device))},
        {heading: 'status', cell: deviceState},
        {heading: 'linked', cell: linkedCell},
        {heading: 'last used', cell: lastUsed},
        {heading: 'queued', cell: ({waiting}) => waiting ?? 'unknown', isNumber: true},
      ],
      actions: (device) => button(device.shut_out ? 'Let in' : 'Shut out', () => toggle(device)),
    }),
  ];
}

/** @param {DeviceSummary} device */
function deviceState({shut_out, waits_to_be_let_in, connected}) {
  if (shut_out) return h('b', {}, waits_to_be_let_in ? 'waits to be let in' : 'shut out');
  if (connected === null) return 'unknown';
  return connected ? 'connected' : 'not connected';
}

/** @param {DeviceSummary} device */
const linkedCell = ({linked, linked_by}) =>
  stacked(linked ? formatTime(linked) : '', linked_by ? `by ${shortId(linked_by)}` : '');

/** @param {DeviceSummary} device */
function lastUsed({connected, last_used}) {
  if (connected) return 'now';
  return last_used ? formatDay(last_used) : 'not recorded';
}
