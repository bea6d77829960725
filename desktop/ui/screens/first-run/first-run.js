/** The screens before the vault is open: register, link this computer, recover, or unlock. */

/** @import {Result} from '../../api/connection.js' */
/** @import {Key} from '../../i18n/texts.js' */
/** @import {Child} from '../../lib/dom.js' */
/** @import {IconName} from '../../widgets/icons.js' */
/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {classes, fill, h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {buttonRow, form, plainButton, submitButton} from '../../widgets/controls.js';
import {icon} from '../../widgets/icons.js';
import {showLink} from './link.js';
import {showRecover} from './recover.js';
import {showRegister} from './register.js';
import {errorLine, textField} from './steps.js';
import {showWords} from './words.js';

/** Codes for a vault that no passphrase opens. This computer needs a new account, or must join its account again. */
const UNUSABLE_VAULT = ['no-vault', 'not-registered', 'not-enrolled', 'device-revoked', 'account-deleted'];

/** @type {{icon: IconName, title: Key, hint: Key, show: (flow: Flow) => void}[]} */
const WAYS = [
  {icon: 'person', title: 'register', hint: 'register.about', show: showRegister},
  {icon: 'device', title: 'link.this', hint: 'link.this.short', show: showLink},
  {icon: 'lock', title: 'recover', hint: 'recover.short', show: showRecover},
];

/** @implements {Flow} */
export class FirstRun {
  relayUrl = '';
  profileName = '';
  #root;

  /**
   * @param {HTMLElement} root
   * @param {() => unknown} finish
   */
  constructor(root, finish) {
    this.#root = root;
    this.finish = finish;
  }

  /** @param {Result<'desktop.status'>} status */
  show({phase, why, relay}) {
    this.relayUrl = relay ?? '';
    if (phase === 'words') void showWords(this);
    else if (phase !== 'locked' || UNUSABLE_VAULT.includes(why?.code ?? '')) this.showWelcome(why?.message);
    else this.#showUnlock(why && why.code !== 'passphrase-needed' ? why.message : '');
  }

  /**
   * @param {string} title
   * @param {...Child} children
   */
  showStep(title, ...children) {
    const logo = h('img.logo', {src: '/icon.svg', alt: ''});
    fill(this.#root, h('main.first-run', {}, logo, h('h1', {}, title), children));
    /** @type {HTMLElement | null} */ (this.#root.querySelector('input, button.main'))?.focus();
  }

  /** @param {string} [error] */
  showWelcome(error) {
    const ways = WAYS.map((way, index) =>
      plainButton(classes({way: true, main: index === 0}), () => way.show(this), {}, [
        icon(way.icon),
        h('span', {}, h('strong', {}, t(way.title)), h('small', {}, t(way.hint))),
      ]),
    );
    this.showStep(t('welcome'), [
      h('p', {}, t('welcome.about')),
      error && h('p.error', {role: 'alert'}, error),
      h('div.ways', {}, ways),
    ]);
  }

  /** @param {string} reason Why the vault could not be opened, or an empty string. */
  #showUnlock(reason) {
    const passphrase = textField(t('passphrase'), {
      type: 'password',
      autocomplete: 'current-password',
      autofocus: true,
    });
    const error = errorLine();
    error.show(reason);
    const unlock = async () => {
      error.show('');
      try {
        await call('setup.unlock', {passphrase: passphrase.input.value});
        this.finish();
      } catch (reason) {
        error.show(errorText(reason));
        passphrase.input.select();
      }
    };
    this.showStep(t('locked'), form(unlock, passphrase.element, error.element, buttonRow(submitButton(t('unlock')))));
  }
}
