/** The rows of the settings. */

/** @import {Params} from '../../api/connection.js' */

import {call} from '../../api/connection.js';
import {h} from '../../lib/dom.js';
import {attempt} from '../../widgets/toast.js';
import {applySettings} from './apply.js';

/**
 * Stores and applies settings of the window.
 * @param {Params<'desktop.settings'>} changes
 */
export async function changeSettings(changes) {
  await applySettings(await call('desktop.settings', changes));
}

/**
 * @template const T
 * @param {string} label
 * @param {[value: T, label: string][]} options
 * @param {unknown} current
 * @param {(value: T) => Promise<unknown>} save
 */
export function selectRow(label, options, current, save) {
  const select = h(
    'select',
    {},
    options.map(([value, text]) => h('option', {selected: value === current}, text)),
  );
  select.addEventListener('change', () => attempt(() => save(options[select.selectedIndex][0])));
  return h('label.setting', {}, h('span', {}, label), select);
}

/**
 * Returns a switch that flips back if its value cannot be saved.
 * @param {string} label
 * @param {boolean} checked
 * @param {(checked: boolean) => Promise<unknown>} save
 */
export function switchRow(label, checked, save) {
  const input = h('input', {type: 'checkbox', role: 'switch', checked});
  input.addEventListener('change', async () => {
    const isSaved = await attempt(() => save(input.checked).then(() => true));
    if (!isSaved) input.checked = !input.checked;
  });
  return h('label.setting', {}, h('span', {}, label), input);
}
