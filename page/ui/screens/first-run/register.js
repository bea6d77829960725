/** Creates an account. A relay may first want a code that it sends, or a sign-in at the organisation. */

/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {sleep} from '../../lib/timing.js';
import {errorText} from '../../state/error-text.js';
import {invitedDomain} from '../../state/first-run.js';
import {buttonRow} from '../../widgets/controls.js';
import {addressField, emptyFault, relayField, textField} from './fields.js';
import {backButton, showForm} from './steps.js';
import {showWords} from './words.js';

/** @typedef {{alias: string, relay: string, invite: string, passphrase: string}} Registration */

/**
 * Asks for the new address. The link of an invitation has settled its domain and the relay.
 * @param {Flow} flow
 */
export function showRegister(flow) {
  const domain = invitedDomain(flow.invitation);
  const value = domain ? flow.address.split('@')[0] : flow.address;
  const address = addressField(t('address.new'), {
    value,
    domain,
    hint: t(domain ? 'address.fixed' : 'address.new.about'),
  });
  const nameProps = {value: flow.profileName, dir: 'auto', autocomplete: 'name', autocapitalize: 'words'};
  const name = textField(t('profile.name'), nameProps, {hint: t('profile.name.about')});
  const relay = relayField(flow.relayUrl);
  const action = async () => {
    const {invitation: invite, passphrase} = flow;
    flow.address = address.input.value.trim();
    flow.profileName = name.input.value.trim();
    flow.relayUrl = relay.input.value;
    const registration = {alias: flow.address, relay: domain ? '' : flow.relayUrl, invite, passphrase};
    try {
      await register(flow, registration);
    } catch (error) {
      const code = codeOf(error);
      if (['bad-invitation', 'invalid-invite'].includes(code)) {
        return flow.showWelcome('', invite ? errorText(error) : t('invite.needed'));
      }
      if (code !== 'proof-required') throw error;
      const rules = await call('setup.rules', {passphrase});
      await (rules.registration === 'sign-in' ? signIn : askForAddress)(flow, registration);
    }
  };
  const fields = domain ? [address, name] : [address, name, relay];
  showForm(flow, {title: t('register.title'), fields, label: t('register'), action});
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
  const rules = {hint: t('proof.address.about'), fault: emptyFault, codes: ['policy']};
  const address = textField(t('proof.address'), {autocomplete: 'email', inputmode: 'email'}, rules);
  const action = async () => {
    const {invite, passphrase} = registration;
    await call('setup.send_code', {address: address.input.value, invite, passphrase});
    askForCode(flow, registration, address.input.value);
  };
  showForm(flow, {
    title: t('proof'),
    fields: [address],
    label: t('proof.send'),
    action,
    back: () => showRegister(flow),
  });
}

/**
 * @param {Flow} flow
 * @param {Registration} registration
 * @param {string} address Where the code was sent.
 */
function askForCode(flow, registration, address) {
  const rules = {hint: t('proof.code.about', {address}), fault: emptyFault, codes: ['wrong-code']};
  const code = textField(t('proof.code'), {inputmode: 'numeric', autocomplete: 'one-time-code'}, rules);
  const action = async () => {
    await call('setup.enter_code', {code: code.input.value, passphrase: registration.passphrase});
    await register(flow, registration);
  };
  const back = () => askForAddress(flow, registration);
  showForm(flow, {title: t('proof'), fields: [code], label: t('next'), action, back});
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
    buttonRow(
      backButton(() => showRegister(flow)),
      link,
    ),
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
