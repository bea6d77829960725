/** Moves the account to another relay, or follows a move. With an open vault, the steps are in a dialog. */

/** @import {Moved} from '#api' */
/** @import {Params} from '../../api/connection.js' */
/** @import {Flow} from './steps.js' */

import {codeOf} from '../../api/call-error.js';
import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {errorText} from '../../state/error-text.js';
import {addressFault, invitedDomain, recoveryWords} from '../../state/first-run.js';
import {button, buttonRow, checkboxField} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {addressField, relayField, textField, wordsField} from './fields.js';
import {askForAddress, signIn} from './proof.js';
import {showForm} from './steps.js';

/** Codes with which a device learns that it cannot follow to a relay. */
const NOT_THERE = ['unauthenticated', 'unknown-account', 'untrusted-account'];

/**
 * @param {Flow} flow
 * @param {{note?: HTMLElement, words?: string}} [known] What earlier steps have found.
 */
export function showMove(flow, known = {}) {
  const address = addressField(t('address.new'));
  address.fault = (text) => {
    const invited = invitedDomain(invite.input.value);
    const isSame = (invited ?? domainOf(text)) === domainOf(flow.address);
    return addressFault(text, invited) ?? (isSame ? 'move.same' : undefined);
  };
  const invite = textField(t('move.invite'), {inputmode: 'url'}, {codes: ['bad-invitation', 'invalid-invite']});
  const words = wordsField();
  // A backup does not know which devices were revoked after it.
  const revoke = h('input', {type: 'checkbox', checked: Boolean(flow.isRestored)});
  const revokeChoice = checkboxField(t(flow.isRestored ? 'move.revoke.restored' : 'recover.revoke'), revoke);
  const relay = relayField('');

  /** @param {Partial<Params<'setup.move'>>} [answer] */
  async function move(answer) {
    const {moved, proof} = await call('setup.move', {
      alias: address.input.value,
      invite: invite.input.value,
      relay: relay.input.value,
      passphrase: flow.passphrase,
      words: known.words ?? recoveryWords(words.input.value).join(' '),
      revoke: revoke.checked,
      ...answer,
    });
    if (moved) showMoved(flow, moved);
    return proof;
  }

  async function action() {
    const proof = await move();
    if (proof?.step === 'sign-in')
      await signIn(flow, proof, {poll: async () => !(await move({signing_in: true})), back: show});
    else if (proof)
      askForAddress(flow, {send: (send_code_to) => move({send_code_to}), enter: (code) => move({code}), back: show});
  }

  /** @param {unknown} error */
  function explain(error) {
    return codeOf(error) === 'invalid-invite' && !invite.input.value ? t('invite.needed') : newRelayText(error);
  }

  function show() {
    const note = known.note ? [{element: known.note}] : [];
    const owner = known.words ? [] : [words];
    const fields = [...note, address, invite, ...owner, {element: revokeChoice}, relay];
    const texts = {title: t('move'), about: t('move.about'), label: t('move.now'), busyLabel: t('move.busy')};
    showForm(flow, {...texts, fields, action, explain});
  }

  show();
}

/**
 * Returns the text for an error. "Your relay" would be taken for the one that is left.
 * @param {unknown} error
 */
const newRelayText = (error) => (codeOf(error) === 'relay-not-running' ? t('move.unreachable') : errorText(error));

/** @param {string} address */
const domainOf = (address) => address.trim().toLowerCase().split('@').at(-1);

/** @param {Flow} flow */
export function showFollow(flow) {
  const address = addressField(t('address.new'));
  const relay = relayField('');
  const action = async () => {
    const {moved} = await call('setup.follow', {
      alias: address.input.value,
      relay: relay.input.value,
      passphrase: flow.passphrase,
    });
    if (moved) showMoved(flow, moved);
  };
  showForm(flow, {
    title: t('move.follow'),
    about: t('move.follow.about'),
    fields: [address, relay],
    label: t('next'),
    action,
    explain: (error) => (NOT_THERE.includes(codeOf(error)) ? t('move.follow.not-there') : newRelayText(error)),
  });
}

/**
 * It is a dialog, because the chats replace the step as soon as the vault is open.
 * @param {Flow} flow
 * @param {Moved} moved
 */
function showMoved(flow, {alias, waiting}) {
  flow.finish();
  const rows = waiting.map(({name, peer}) =>
    h(
      'p.quiet',
      {},
      peer ? t('move.waits.chat', {name: peer}) : t('move.waits.group', {name: name || t('chats.unnamed')}),
    ),
  );
  const dialog = openDialog(t('move.done'), [
    h('p', {}, t('move.done.about', {alias})),
    rows,
    buttonRow(button(t('done'), () => dialog.close(), 'main', {autofocus: true})),
  ]);
}
