/** The settings for calls. They are in the vault, because each account has its own relay. */

import {call} from '../api/connection.js';

/** The value in the vault that has them. */
const NAME = 'window.calls';

/** @typedef {'microphone' | 'camera' | 'speaker'} DeviceKind */

/**
 * The id of each chosen device, which is empty for the system's choice. `isPrivate` is "Only through my relay".
 * @typedef {Record<DeviceKind, string> & {isPrivate: boolean}} CallSettings
 */

/** @type {CallSettings} */
const DEFAULTS = {microphone: '', camera: '', speaker: '', isPrivate: false};

/** @type {Promise<unknown>} */
let lastChange = Promise.resolve();

/**
 * Reads the settings, which another window may have changed.
 * @returns {Promise<CallSettings>}
 */
export const readCallSettings = () => lastChange.then(read);

/** @param {Partial<CallSettings>} changes */
export function changeCallSettings(changes) {
  const change = readCallSettings().then((settings) =>
    call('local_value', {name: NAME, value: JSON.stringify({...settings, ...changes})}),
  );
  lastChange = change.catch(() => undefined);
  return change;
}

async function read() {
  const {value} = await call('local_value', {name: NAME});
  return {...DEFAULTS, ...JSON.parse(value || '{}')};
}
