/** Creates an account. A relay may first want a code that it sends, or a sign-in at the organisation. */

/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {errorText} from '../../state/error-text.js';
import {invitedDomain} from '../../state/first-run.js';
import {addressField, relayField, textField} from './fields.js';
import {askForAddress, signIn} from './proof.js';
import {showForm} from './steps.js';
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
      await prove(flow, registration);
    }
  };
  const fields = domain ? [address, name] : [address, name, relay];
  showForm(flow, {title: t('register.title'), fields, label: t('register'), action});
  if (domain) void fillInName(flow.invitation, address);
}

/**
 * Enters the name of a personal invitation. If that cannot be read, the registration says why.
 * @param {string} invite
 * @param {ReturnType<typeof addressField>} address
 */
async function fillInName(invite, {input, element, showError}) {
  const {alias} = await call('setup.invited', {invite}).catch(() => ({alias: null}));
  if (!alias) return;
  Object.assign(input, {value: alias.split('@')[0], readOnly: true});
  element.querySelector('small')?.replaceChildren(t('address.given'));
  showError('');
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
async function prove(flow, registration) {
  const {invite, passphrase} = registration;
  const back = () => showRegister(flow);
  if ((await call('setup.rules', {passphrase})).registration !== 'sign-in') {
    return askForAddress(flow, {
      send: (address) => call('setup.send_code', {address, invite, passphrase}),
      enter: (code) => call('setup.enter_code', {code, passphrase}).then(() => register(flow, registration)),
      back,
    });
  }
  const poll = async () => {
    const {signed_in} = await call('setup.signed_in', {passphrase});
    if (signed_in) await register(flow, registration);
    return signed_in;
  };
  await signIn(flow, await call('setup.sign_in', {passphrase}), {poll, back});
}
