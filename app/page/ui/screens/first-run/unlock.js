/** The screen of a locked vault. */

/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {accountTitle, accounts, isShown, recoverShownAccount} from '../../state/accounts.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow, form, linkButton, submitButton} from '../../widgets/controls.js';
import {attempt} from '../../widgets/toast.js';
import {textField} from './fields.js';
import {whileBusy} from './steps.js';

/** Codes for a vault whose first run was not finished. */
export const UNFINISHED = ['no-vault', 'not-registered', 'not-enrolled'];

/**
 * @param {Flow} flow
 * @param {string} reason Why the vault could not be opened, or an empty string.
 */
export function showUnlock(flow, reason) {
  const passphrase = textField(t('passphrase'), {type: 'password', autocomplete: 'current-password'});
  const button = submitButton(t('unlock'));
  const unlock = async () => {
    try {
      await call('setup.unlock', {passphrase: passphrase.input.value});
      flow.finish();
    } catch (error) {
      if (UNFINISHED.includes(codeOf(error))) {
        flow.passphrase = passphrase.input.value;
        return flow.showWelcome();
      }
      passphrase.showError(errorText(error));
      passphrase.input.select();
    }
  };
  const forgot = linkButton(t('passphrase.forgot'), () => attempt(recoverShownAccount));
  const account = accounts.length > 1 ? accounts.find(isShown) : undefined;
  flow.showStep(t(account ? 'accounts.locked.title' : 'locked'), [
    account && h('p', {}, h('bdi', {}, accountTitle(account))),
    form(() => whileBusy(button, unlock), passphrase.element, buttonRow(forgot, button)),
  ]);
  passphrase.showError(reason);
}
