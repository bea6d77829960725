/** Moves the account to another relay, or follows a move. With an open vault, the steps are in a dialog. */

/** @import {Moved} from '#api' */
/** @import {Params} from '../../api/connection.js' */
/** @import {Flow} from './steps.js' */

import {call} from '../../api/connection.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {addressFault, recoveryWords} from '../../state/first-run.js';
import {button, buttonRow, checkboxField} from '../../widgets/controls.js';
import {openDialog} from '../../widgets/dialog.js';
import {addressField, relayField, textField, wordsField} from './fields.js';
import {askForAddress, signIn} from './proof.js';
import {showForm} from './steps.js';

/**
 * @param {Flow} flow
 * @param {{note?: HTMLElement, recovery?: {words: string, revoke: boolean}}} [known] What earlier steps have found.
 */
export function showMove(flow, known = {}) {
  const address = addressField(t('address.new'));
  address.fault = (text) => addressFault(text) ?? (domainOf(text) === domainOf(flow.address) ? 'move.same' : undefined);
  const invite = textField(t('move.invite'), {inputmode: 'url'}, {codes: ['bad-invitation', 'invalid-invite']});
  const words = wordsField();
  const revoke = h('input', {type: 'checkbox'});
  const relay = relayField('');

  /** @param {Partial<Params<'setup.move'>>} [answer] */
  async function move(answer) {
    const {moved, proof} = await call('setup.move', {
      alias: address.input.value,
      invite: invite.input.value,
      relay: relay.input.value,
      passphrase: flow.passphrase,
      ...(known.recovery ?? {words: recoveryWords(words.input.value).join(' '), revoke: revoke.checked}),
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

  function show() {
    const note = known.note ? [{element: known.note}] : [];
    const owner = known.recovery ? [] : [words, {element: checkboxField(t('recover.revoke'), revoke)}];
    const fields = [...note, address, invite, ...owner, relay];
    showForm(flow, {title: t('move'), about: t('move.about'), fields, label: t('move.now'), action});
  }

  show();
}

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
    buttonRow(button(t('next'), () => dialog.close(), 'main', {autofocus: true})),
  ]);
}
