/** Links this computer to an account that is in use on another device. */

/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {button, buttonRow} from '../../widgets/controls.js';
import {qrCode} from '../../widgets/icons.js';
import {aliasField, backButton, relayField, stepForm} from './steps.js';

/** @param {Flow} flow */
export function showLink(flow) {
  const alias = aliasField(t('address'));
  const relay = relayField(flow);
  const submit = async (/** @type {string} */ passphrase) => {
    await showCode(flow, await call('setup.link', {alias: alias.input.value, relay: relay.input.value, passphrase}));
    const {number} = await call('setup.link_number');
    showNumber(flow, number);
  };
  flow.showStep(t('link.this'), h('p', {}, t('link.this.about')), stepForm(flow, [alias, relay], t('next'), submit));
}

/**
 * @param {Flow} flow
 * @param {{code: string, scan: string}} link
 */
async function showCode(flow, {code, scan}) {
  flow.showStep(t('link.this'), [
    h('p', {}, t('link.scan')),
    qrCode(await call('desktop.qr', {text: scan}), t('link.code')),
    h('p.link-code', {dir: 'ltr'}, code),
    h('p.quiet', {}, t('link.command'), ' ', h('code', {dir: 'ltr'}, `posthouse device link ${code}`)),
    buttonRow(backButton(flow)),
  ]);
}

/**
 * Asks whether the other device shows the same number.
 * @param {Flow} flow
 * @param {string} number
 */
function showNumber(flow, number) {
  const answer = async (/** @type {boolean} */ yes) => {
    flow.showStep(t('link.this'), h('p', {role: 'status'}, yes ? t('link.waits') : '…'));
    try {
      await call('setup.link_finish', {yes});
      if (yes) flow.finish();
      else flow.showWelcome();
    } catch (error) {
      flow.showWelcome(errorText(error));
    }
  };
  flow.showStep(t('link.compare'), [
    h('p', {}, t('link.compare.about')),
    h('p.link-number', {dir: 'ltr'}, number),
    buttonRow(
      button(t('link.differs'), () => answer(false), 'danger'),
      button(t('link.same'), () => answer(true), 'main'),
    ),
  ]);
}
