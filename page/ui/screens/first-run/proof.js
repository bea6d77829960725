/** What a relay may want before it takes an account: a code that it sends, or a sign-in at the organisation. */

/** @import {Flow} from './steps.js' */

import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {sleep} from '../../lib/timing.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow} from '../../widgets/controls.js';
import {emptyFault, textField} from './fields.js';
import {backButton, showForm} from './steps.js';

/**
 * @typedef {object} CodeSteps
 * @property {(address: string) => Promise<unknown>} send
 * @property {(code: string) => Promise<unknown>} enter Shows the next step if it succeeds.
 * @property {() => unknown} back
 */

/**
 * @param {Flow} flow
 * @param {CodeSteps} steps
 */
export function askForAddress(flow, steps) {
  const rules = {hint: t('proof.address.about'), fault: emptyFault, codes: ['policy']};
  const address = textField(t('proof.address'), {autocomplete: 'email', inputmode: 'email'}, rules);
  const action = async () => {
    await steps.send(address.input.value);
    askForCode(flow, steps, address.input.value);
  };
  showForm(flow, {title: t('proof'), fields: [address], label: t('proof.send'), action, back: steps.back});
}

/**
 * @param {Flow} flow
 * @param {CodeSteps} steps
 * @param {string} address Where the code was sent.
 */
function askForCode(flow, steps, address) {
  const rules = {hint: t('proof.code.about', {address}), fault: emptyFault, codes: ['wrong-code']};
  const code = textField(t('proof.code'), {inputmode: 'numeric', autocomplete: 'one-time-code'}, rules);
  const action = () => steps.enter(code.input.value);
  const back = () => askForAddress(flow, steps);
  showForm(flow, {title: t('proof'), fields: [code], label: t('next'), action, back});
}

/**
 * Shows where the user signs in, and polls until this step is left.
 * @param {Flow} flow
 * @param {{url: string, code: string, interval_ms: number}} begun
 * @param {{poll: () => Promise<boolean>, back: () => unknown}} steps `poll` goes on if it can, and says whether it has.
 */
export async function signIn(flow, {url, code, interval_ms}, {poll, back}) {
  const href = /^https?:/.test(url) ? url : '';
  const link = h('a.button.main', {href, target: '_blank', rel: 'noreferrer'}, t('sign-in.open'));
  flow.showStep(t('sign-in'), [
    h('p', {}, t('sign-in.about')),
    h('p.code', {dir: 'ltr'}, code),
    buttonRow(backButton(back), link),
  ]);
  try {
    do await sleep(interval_ms);
    while (link.isConnected && !(await poll()));
  } catch (error) {
    if (link.isConnected) flow.showWelcome(errorText(error));
  }
}
