/** What the steps of the first run share. */

/** @import {Child, Props} from '../../lib/dom.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow, field, form, linkButton, submitButton} from '../../widgets/controls.js';

/** Codes with which the program says that the new vault needs a passphrase. */
const NEEDS_PASSPHRASE = ['no-keyring', 'other-unlock', 'passphrase-needed'];

/**
 * @typedef {object} Flow
 * @property {string} relayUrl The URL that the program was started with, or an empty string.
 * @property {string} profileName The name for the profile of a new account.
 * @property {(title: string, ...children: Child[]) => void} showStep
 * @property {(error?: string) => void} showWelcome
 * @property {() => unknown} finish Called when the vault is open.
 */

/**
 * Returns an input and the labelled field around it.
 * @param {string} label
 * @param {Props} props
 * @param {string} [hint]
 */
export function textField(label, props, hint) {
  const input = h('input', {autocomplete: 'off', spellcheck: 'false', ...props});
  return {input, element: field(label, input, hint)};
}

/**
 * @param {string} label
 * @param {string} [hint]
 */
export const aliasField = (label, hint) =>
  textField(label, {required: true, placeholder: 'alice@a.example', dir: 'ltr'}, hint);

/**
 * Returns the field for the relay's URL. It is collapsed, because few people need it.
 * @param {Flow} flow
 */
export function relayField({relayUrl}) {
  const {input, element} = textField(
    t('relay'),
    {placeholder: 'https://', dir: 'ltr', value: relayUrl},
    t('relay.about'),
  );
  return {input, element: h('details', {}, h('summary', {}, t('more')), element)};
}

/** @param {Flow} flow */
export const backButton = (flow) =>
  linkButton(t('back'), () => call('setup.link_cancel').finally(() => flow.showWelcome()));

/** Returns a line for an error. It is hidden until `show` gets a text. */
export function errorLine() {
  const element = h('p.error', {role: 'alert', hidden: true});
  const show = (/** @type {string} */ text) => {
    element.textContent = text;
    element.hidden = text === '';
  };
  return {element, show};
}

/**
 * Creates a form that shows why its action has failed, and asks for a passphrase if there is no keyring.
 * @param {Flow} flow
 * @param {{element: HTMLElement}[]} fields
 * @param {string} label Of the button.
 * @param {(passphrase: string) => Promise<unknown>} action
 */
export function stepForm(flow, fields, label, action) {
  const secret = {type: 'password', autocomplete: 'new-password'};
  const passphrase = textField(t('passphrase.new'), secret, t('passphrase.about'));
  const repeated = textField(t('passphrase.again'), secret);
  passphrase.element.hidden = repeated.element.hidden = true;
  const error = errorLine();
  const button = submitButton(label);

  async function submit() {
    button.disabled = true;
    error.show('');
    try {
      if (passphrase.input.value !== repeated.input.value) throw new Error(t('passphrase.differs'));
      await action(passphrase.input.value);
    } catch (reason) {
      onError(reason);
    }
    button.disabled = false;
  }

  /** @param {unknown} reason */
  function onError(reason) {
    if (NEEDS_PASSPHRASE.includes(codeOf(reason)) && passphrase.element.hidden) {
      passphrase.element.hidden = repeated.element.hidden = false;
      passphrase.input.focus();
    } else if (button.isConnected) {
      error.show(errorText(reason));
    } else if (codeOf(reason) !== 'no-link') {
      // The next step has replaced this form. `no-link` means that the user has gone back.
      flow.showWelcome(errorText(reason));
    }
  }

  const elements = [...fields, passphrase, repeated, error].map(({element}) => element);
  return form(submit, elements, buttonRow(backButton(flow), button));
}
