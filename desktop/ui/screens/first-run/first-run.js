// @ts-check
/** The way to an account: register, link this computer, recover, or unlock. */

import {call, upload} from '../../api/connection.js';
import {dialog} from '../../widgets/dialog.js';
import {fill, h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {icon, qrCode} from '../../widgets/icons.js';
import {t} from '../../i18n/texts.js';

/** Number of words that are asked for, to see that they were noted. */
const ASKED = 3;

/** Reasons why a vault cannot be opened with any passphrase: this computer needs an account, or to join it again. */
const UNUSABLE = new Set(['no-vault', 'not-registered', 'not-enrolled', 'device-revoked', 'account-deleted']);

/** @type {HTMLElement} */
let root;
/** @type {() => void} */
let opened;
/** The relay's URL that the program was started with. */
let relayUrl = '';
/** The name for the profile of a new account. */
export let chosenName = '';

/** @param {string} title @param {...import('../../lib/dom.js').Child} children */
function page(title, ...children) {
  fill(root, h('main.first-run', {}, h('img.logo', {src: '/icon.svg', alt: ''}), h('h1', {}, title), children));
  /** @type {HTMLElement | null} */ (root.querySelector('input, button.main'))?.focus();
}

/** @param {string} label @param {Record<string, any>} props @param {string} [about] */
function field(label, props, about) {
  const input = /** @type {HTMLInputElement} */ (h('input', {autocomplete: 'off', spellcheck: 'false', ...props}));
  return {input, element: h('label.field', {}, h('span', {}, label), input, about && h('small', {}, about))};
}

const back = () =>
  h('button.link', {type: 'button', onclick: () => void call('desktop.link_cancel').finally(welcome)}, t('back'));

/**
 * Creates a form that shows why it failed, and asks for a passphrase where there is no keyring.
 * @param {{element: HTMLElement}[]} fields
 * @param {string} action
 * @param {(passphrase: string) => Promise<any>} run
 */
function form(fields, action, run) {
  const trouble = h('p.trouble', {role: 'alert', hidden: true});
  const passphrase = field(
    t('passphrase.new'),
    {type: 'password', autocomplete: 'new-password'},
    t('passphrase.about'),
  );
  const again = field(t('passphrase.again'), {type: 'password', autocomplete: 'new-password'});
  passphrase.element.hidden = again.element.hidden = true;
  const button = /** @type {HTMLButtonElement} */ (h('button.button.main', {}, action));
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    button.disabled = true;
    trouble.hidden = true;
    try {
      if (passphrase.input.value !== again.input.value) throw new Error(t('passphrase.differs'));
      await run(passphrase.input.value);
    } catch (error) {
      const {code} = /** @type {import('../../api/connection.js').CallError} */ (error);
      const needsPassphrase = code === 'no-keyring' || code === 'other-unlock' || code === 'passphrase-needed';
      if (needsPassphrase && passphrase.element.hidden) {
        passphrase.element.hidden = again.element.hidden = false;
        passphrase.input.focus();
      } else if (trouble.isConnected) {
        trouble.textContent = errorText(error);
        trouble.hidden = false;
      } else if (code !== 'no-link') {
        // The form has made place for the next step.
        welcome(errorText(error));
      }
    }
    button.disabled = false;
  };
  return h(
    'form',
    {onsubmit: submit},
    fields.map(({element}) => element),
    passphrase.element,
    again.element,
    trouble,
    h('div.actions', {}, back(), button),
  );
}

const relayField = () => field(t('relay'), {placeholder: 'https://', dir: 'ltr', value: relayUrl}, t('relay.about'));

/** @param {{element: HTMLElement}[]} fields */
const more = (...fields) => ({
  element: h(
    'details',
    {},
    h('summary', {}, t('more')),
    fields.map(({element}) => element),
  ),
});

function register() {
  const name = field(t('profile.name'), {dir: 'auto', autocomplete: 'name'}, t('profile.name.about'));
  const alias = field(
    t('address.new'),
    {required: true, placeholder: 'alice@a.example', dir: 'ltr'},
    t('address.new.about'),
  );
  const [relay, invite] = [relayField(), field(t('invite'), {dir: 'ltr'}, t('invite.about'))];
  page(
    t('register'),
    form([alias, name, invite, more(relay)], t('register'), async (passphrase) => {
      const values = {alias: alias.input.value, relay: relay.input.value, invite: invite.input.value, passphrase};
      chosenName = name.input.value.trim();
      try {
        await call('desktop.register', values);
      } catch (error) {
        if (/** @type {import('../../api/connection.js').CallError} */ (error).code !== 'proof-required') throw error;
        return prove(values);
      }
      await showWords();
    }),
  );
}

/**
 * Does what the relay wants from a new person before the registration: a code, or a sign-in at the organisation.
 * @param {{invite: string, passphrase: string}} values What the registration needs.
 */
async function prove(values) {
  const {invite, passphrase} = values;
  const step = (/** @type {string} */ name, text = '') => call('desktop.prove', {step: name, text, invite, passphrase});
  const finish = async () => {
    await call('desktop.register', values);
    await showWords();
  };
  const rules = await step('rules');
  if (rules.registration === 'sign-in') return signIn(step, finish);
  const address = field(
    t('proof.address'),
    {required: true, dir: 'ltr', autocomplete: 'email'},
    t('proof.address.about'),
  );
  page(
    t('proof'),
    form([address], t('proof.send'), async () => {
      await step('send', address.input.value);
      const code = field(
        t('proof.code'),
        {required: true, dir: 'ltr', inputmode: 'numeric', autocomplete: 'one-time-code'},
        t('proof.code.about', {address: address.input.value}),
      );
      page(
        t('proof'),
        form([code], t('next'), async () => {
          await step('enter', code.input.value);
          await finish();
        }),
      );
    }),
  );
}

/**
 * Shows where the person signs in, and waits for it.
 * @param {(name: string) => Promise<any>} step
 * @param {() => Promise<void>} finish
 */
async function signIn(step, finish) {
  const {url, code, interval_ms} = await step('sign-in');
  const link = h(
    'a.button.main',
    {href: /^https?:/.test(url) ? url : '', target: '_blank', rel: 'noreferrer'},
    t('sign-in.open'),
  );
  page(
    t('sign-in'),
    h('p', {}, t('sign-in.about')),
    h('p.code', {dir: 'ltr'}, code),
    h('div.actions', {}, back(), link),
  );
  try {
    do {
      await new Promise((resolve) => setTimeout(resolve, interval_ms));
      if (!link.isConnected) return;
    } while (!(await step('signed-in')));
    await finish();
  } catch (error) {
    if (link.isConnected) welcome(errorText(error));
  }
}

/** Shows the 24 words, and asks for some of them. */
async function showWords() {
  /** @type {{words: string[]}} */
  const {words} = await call('desktop.words');
  const list = h(
    'ol.words',
    {dir: 'ltr', translate: 'no'},
    words.map((word) => h('li', {}, word)),
  );
  page(
    t('words'),
    h('p', {}, t('words.about')),
    list,
    h('div.actions', {}, [
      h('button.link', {type: 'button', onclick: () => print()}, t('words.print')),
      h('button.button.main', {type: 'button', onclick: () => checkWords(words)}, t('words.noted')),
    ]),
  );
}

/** @param {string[]} words */
function checkWords(words) {
  const places = words
    .map((_, at) => at)
    .sort(() => Math.random() - 0.5)
    .slice(0, ASKED)
    .sort((one, other) => one - other);
  const fields = places.map((at) =>
    field(t('words.which', {n: at + 1}), {'required': true, 'dir': 'ltr', 'data-word': at}),
  );
  const trouble = h('p.trouble', {role: 'alert', hidden: true}, t('words.wrong'));
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const isRight = fields.every(({input}, at) => input.value.trim().toLowerCase() === words[places[at]]);
    trouble.hidden = isRight;
    if (!isRight) return;
    await call('desktop.words_noted');
    opened();
  };
  page(
    t('words.check'),
    h('p', {}, t('words.check.about')),
    h(
      'form',
      {onsubmit: submit},
      fields.map(({element}) => element),
      trouble,
      h('div.actions', {}, [
        h('button.link', {type: 'button', onclick: () => void showWords()}, t('words.again')),
        h('button.button.main', {}, t('next')),
      ]),
    ),
  );
}

function link() {
  const [alias, relay] = [
    field(t('address'), {required: true, placeholder: 'alice@a.example', dir: 'ltr'}),
    relayField(),
  ];
  page(
    t('link.this'),
    h('p', {}, t('link.this.about')),
    form([alias, more(relay)], t('next'), async (passphrase) => {
      const {code, scan} = await call('desktop.link', {alias: alias.input.value, relay: relay.input.value, passphrase});
      const qr = await call('desktop.qr', {text: scan});
      page(
        t('link.this'),
        h('p', {}, t('link.scan')),
        qrCode(qr, t('link.code')),
        h('p.link-code', {dir: 'ltr'}, code),
        h('p.quiet', {}, t('link.command'), ' ', h('code', {dir: 'ltr'}, `posthouse device link ${code}`)),
        h('div.actions', {}, back()),
      );
      const {number} = await call('desktop.link_number');
      compare(number);
    }),
  );
}

/** @param {string} number */
function compare(number) {
  const finish = async (/** @type {boolean} */ yes) => {
    page(t('link.this'), h('p', {role: 'status'}, yes ? t('link.waits') : '…'));
    try {
      await call('desktop.link_finish', {yes});
      if (yes) opened();
      else welcome();
    } catch (error) {
      welcome(errorText(error));
    }
  };
  page(
    t('link.compare'),
    h('p', {}, t('link.compare.about')),
    h('p.link-number', {dir: 'ltr'}, number),
    h('div.actions', {}, [
      h('button.button.danger', {type: 'button', onclick: () => void finish(false)}, t('link.differs')),
      h('button.button.main', {type: 'button', onclick: () => void finish(true)}, t('link.same')),
    ]),
  );
}

function recover() {
  const [alias, relay] = [
    field(t('address'), {required: true, placeholder: 'alice@a.example', dir: 'ltr'}),
    relayField(),
  ];
  const words = h('textarea', {rows: 3, required: true, dir: 'ltr', autocomplete: 'off', spellcheck: 'false'});
  const backup = field(t('recover.backup'), {type: 'file'}, t('recover.backup.about'));
  const revoke = /** @type {HTMLInputElement} */ (h('input', {type: 'checkbox'}));
  page(
    t('recover'),
    h('p', {}, t('recover.about')),
    form(
      [
        alias,
        {element: h('label.field', {}, h('span', {}, t('words')), words)},
        backup,
        {element: h('label.check', {}, revoke, t('recover.revoke'))},
        more(relay),
      ],
      t('recover'),
      async (passphrase) => {
        const file = backup.input.files?.[0];
        const lacks = await call('desktop.recover', {
          alias: alias.input.value,
          relay: relay.input.value,
          words: /** @type {HTMLTextAreaElement} */ (words).value,
          revoke: revoke.checked,
          passphrase,
          backup: file ? await upload(file, file.name) : null,
        });
        opened();
        if (!lacks?.missing_files && !lacks?.damaged) return;
        // In a dialog, because the chats replace this page as soon as the vault is open.
        const box = dialog(
          t('recover.backup'),
          h('p', {}, t('recover.missing', {files: lacks.missing_files})),
          lacks.damaged && h('p', {}, t('recover.damaged')),
          h(
            'div.actions',
            {},
            h('button.button.main', {type: 'button', autofocus: true, onclick: () => box.close()}, t('next')),
          ),
        );
      },
    ),
  );
}

/** @param {string} [trouble] */
function welcome(trouble) {
  const choice = (
    /** @type {import('../../widgets/icons.js').IconName} */ name,
    /** @type {string} */ title,
    /** @type {string} */ text,
    /** @type {() => void} */ run,
    main = '',
  ) =>
    h(
      `button.way${main}`,
      {type: 'button', onclick: run},
      icon(name),
      h('span', {}, h('strong', {}, title), h('small', {}, text)),
    );
  page(
    t('welcome'),
    h('p', {}, t('welcome.about')),
    trouble && h('p.trouble', {role: 'alert'}, trouble),
    h('div.ways', {}, [
      choice('person', t('register'), t('register.about'), register, '.main'),
      choice('device', t('link.this'), t('link.this.short'), link),
      choice('lock', t('recover'), t('recover.short'), recover),
    ]),
  );
}

/** @param {{code: string, message: string} | null} why */
function locked(why) {
  const passphrase = field(t('passphrase'), {type: 'password', autocomplete: 'current-password', autofocus: true});
  const trouble = h('p.trouble', {role: 'alert', hidden: !why || why.code === 'passphrase-needed'}, why?.message);
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    trouble.hidden = true;
    try {
      await call('desktop.unlock', {text: passphrase.input.value});
      opened();
    } catch (error) {
      trouble.textContent = errorText(error);
      trouble.hidden = false;
      passphrase.input.select();
    }
  };
  page(
    t('locked'),
    h(
      'form',
      {onsubmit: submit},
      passphrase.element,
      trouble,
      h('div.actions', {}, h('button.button.main', {}, t('unlock'))),
    ),
  );
}

/**
 * Shows what is missing until the vault is open.
 * @param {HTMLElement} parent
 * @param {{phase: string, why: {code: string, message: string} | null, relay: string | null}} status
 * @param {() => void} done
 */
export function firstRun(parent, {phase, why, relay}, done) {
  [root, opened, relayUrl] = [parent, done, relay ?? ''];
  if (phase === 'words') void showWords();
  else if (phase === 'locked' && !UNUSABLE.has(why?.code ?? '')) locked(why);
  else welcome(why?.message);
}
