/** The rules of a group: who writes, who adds people, and who changes it. */

/** @import {Role, RoomRules} from '#api' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {RANKS, mayGovern} from '../../state/roles.js';
import {button, buttonRow, field, form, submitButton} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {HUB_TIMEOUT, followChange} from './changes.js';

const RULES = /** @type {const} */ (['write', 'add', 'change']);

/**
 * Shows the rules, and lets the user change them if their role allows it.
 * @param {string} room
 * @param {RoomRules} rules
 * @param {Role} own The role of the user.
 */
export function openRules(room, rules, own) {
  const mayChange = mayGovern(own, rules);
  /** @type {Partial<Record<(typeof RULES)[number], Role>>} */
  const changed = {};

  const fields = RULES.map((rule) => {
    // An admin who left the settings to owners could not take that back.
    const roles = RANKS.filter((role) => !mayChange || rule !== 'change' || mayGovern(own, {change: role}));
    const options = roles.map((role) => h('option', {selected: role === rules[rule]}, t(`rules.${role}`)));
    const select = h('select', {disabled: !mayChange}, options);
    select.addEventListener('change', () => (changed[rule] = roles[select.selectedIndex]));
    return field(t(`rules.${rule}`), select);
  });

  async function save() {
    const isSame = RULES.every((rule) => (changed[rule] ?? rules[rule]) === rules[rule]);
    if (isSame || (await followChange(room, call('room_policy', {room, ...changed, timeout_ms: HUB_TIMEOUT}))))
      dialog.close();
  }

  const cancel = button(t('cancel'), () => dialog.close());
  const end = mayChange ? buttonRow(cancel, submitButton(t('save'))) : h('p.quiet', {}, t('rules.fixed'));
  const dialog = openDialog(t('rules'), form(save, fields, end));
}
