/** Creates an account. A relay may first want a code that it sends, or a sign-in at the organisation. */

/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {sleep} from '../../lib/timing.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow} from '../../widgets/controls.js';
import {aliasField, backButton, relayField, stepForm, textField} from './steps.js';
import {showWords} from './words.js';

/** @typedef {{alias: string, relay: string, invite: string, passphrase: string}} Registration */

/** @param {Flow} flow */
export function showRegister(flow) {
  const alias = aliasField(t('address.new'), t('address.new.about'));
  const name = textField(t('profile.name'), {dir: 'auto', autocomplete: 'name'}, t('profile.name.about'));
  const invite = textField(t('invite'), {dir: 'ltr'}, t('invite.about'));
  const relay = relayField(flow);
  const submit = async (/** @type {string} */ passphrase) => {
    const registration = {alias: alias.input.value, relay: relay.input.value, invite: invite.input.value, passphrase};
    flow.profileName = name.input.value.trim();
    try {
      await register(flow, registration);
    } catch (error) {
      if (codeOf(error) !== 'proof-required') throw error;
      const rules = await call('setup.rules', {passphrase});
      await (rules.registration === 'sign-in' ? signIn : askForAddress)(flow, registration);
    }
  };
  flow.showStep(t('register'), stepForm(flow, [alias, name, invite, relay], t('register'), submit));
}

/**
 * @param {Flow} flow
 * @param {Registration} registration
 */
async function register(flow, registration) {
  await call('setup.register', registration);
  await showWords(flow);
}

/**
 * @param {Flow} flow
 * @param {Registration} registration
 */
function askForAddress(flow, registration) {
  const props = {required: true, dir: 'ltr', autocomplete: 'email'};
  const address = textField(t('proof.address'), props, t('proof.address.about'));
  const submit = async () => {
    const {invite, passphrase} = registration;
    await call('setup.send_code', {address: address.input.value, invite, passphrase});
    askForCode(flow, registration, address.input.value);
  };
  flow.showStep(t('proof'), stepForm(flow, [address], t('proof.send'), submit));
}

/**
 * @param {Flow} flow
 * @param {Registration} registration
 * @param {string} address Where the code was sent.
 */
function askForCode(flow, registration, address) {
  const props = {required: true, dir: 'ltr', inputmode: 'numeric', autocomplete: 'one-time-code'};
  const code = textField(t('proof.code'), props, t('proof.code.about', {address}));
  const submit = async () => {
    await call('setup.enter_code', {code: code.input.value, passphrase: registration.passphrase});
    await register(flow, registration);
  };
  flow.showStep(t('proof'), stepForm(flow, [code], t('next'), submit));
}

/**
 * Shows where the user signs in, and polls until they have or leave this step.
 * @param {Flow} flow
 * @param {Registration} registration
 */
async function signIn(flow, registration) {
  const {passphrase} = registration;
  const {url, code, interval_ms} = await call('setup.sign_in', {passphrase});
  const href = /^https?:/.test(url) ? url : '';
  const link = h('a.button.main', {href, target: '_blank', rel: 'noreferrer'}, t('sign-in.open'));
  flow.showStep(t('sign-in'), [
    h('p', {}, t('sign-in.about')),
    h('p.code', {dir: 'ltr'}, code),
    buttonRow(backButton(flow), link),
  ]);
  try {
    do {
      await sleep(interval_ms);
      if (!link.isConnected) return;
    } while (!(await call('setup.signed_in', {passphrase})).signed_in);
    await register(flow, registration);
  } catch (error) {
    if (link.isConnected) flow.showWelcome(errorText(error));
  }
}
