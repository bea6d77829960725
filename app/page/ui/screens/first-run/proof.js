/** What a relay may want before it takes an account: a code that it sends, or a sign-in at the organisation. */

/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {sleep} from '../../lib/timing.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow} from '../../widgets/controls.js';
import {emptyFault, errorLine, textField} from './fields.js';
import {backButton, showForm} from './steps.js';

/** Codes after which a sign-in goes on. A phone may cut the app off while the user is in the browser. */
const TEMPORARY = ['busy', 'rate-limited', 'relay-not-running', 'shutting-down'];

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
  const hitch = errorLine();
  flow.showStep(t('sign-in'), [
    h('p', {}, t('sign-in.about')),
    h('p.link-code', {dir: 'ltr'}, code),
    hitch.element,
    buttonRow(backButton(back), link),
  ]);
  for (;;) {
    await sleep(interval_ms);
    try {
      if (!link.isConnected || (await poll())) return;
      hitch.show('');
    } catch (error) {
      if (!link.isConnected) return;
      if (!TEMPORARY.includes(codeOf(error))) return showFailure(flow, error, back);
      hitch.show(t('sign-in.hitch'));
    }
  }
}

/**
 * Says why a sign-in has ended. The way back keeps what the user has entered.
 * @param {Flow} flow
 * @param {unknown} error
 * @param {() => unknown} back
 */
function showFailure(flow, error, back) {
  const detail = error instanceof Error ? error.message : '';
  // Only the relay's words have the name that the organisation prescribes.
  const alias = /your address at this relay is (\S+),/.exec(detail)?.[1];
  /** @type {Record<string, string>} */
  const texts = {
    'conflict': t('sign-in.has-account'),
    'not-found': t('sign-in.expired'),
    'policy': alias ? t('sign-in.other-name', {alias}) : t('sign-in.refused', {detail}),
  };
  const text = texts[codeOf(error)] ?? errorText(error);
  flow.showStep(t('sign-in'), h('p.error', {role: 'alert'}, text), buttonRow(backButton(back)));
}
