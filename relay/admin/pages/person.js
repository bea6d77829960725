/** One person: their names, their teams and their invitation. */

/** @import {Content} from '../dom.js' */
/** @import {PersonChange, PersonSummary} from '../routes.js' */

import {call} from '../api.js';
import {button, form, suggestions, table, toolbar} from '../controls.js';
import {h} from '../dom.js';
import {formatState, nameOf} from '../format.js';
import {personalLinkNote, scimNote} from '../notes.js';
import {show} from '../view.js';
import {accountPage} from './account.js';

/** @typedef {(body: PersonChange) => Promise<void>} Change */

/**
 * @param {PersonSummary} person
 * @param {() => Promise<void>} back
 * @param {boolean} [isSaved]
 * @returns {Promise<Content>}
 */
export async function personPage(person, back, isSaved = false) {
  const {id, alias, account, listed, teams} = person;
  const path = {id};
  const allTeams = (await call('GET /teams')).map(({name}) => name);

  /** @type {Change} */
  async function change(body) {
    const changed = await call('PATCH /people/{id}', {path, body});
    await show(() => personPage(changed, back, true));
  }

  /** A provider may have changed them since the page was shown. */
  const presentTeams = async () => (await call('GET /people/{id}', {path})).teams;

  async function toggleListed() {
    const question =
      `Hide ${alias}? They will be removed from the groups that follow the team "everybody", ` +
      'including groups that they own.';
    if (!listed || confirm(question)) await change({listed: !listed});
  }

  async function invite() {
    if (!confirm(`Create a new invitation link for ${alias}? Their previous link will stop working.`)) return;
    const invited = await call('POST /people/{id}/invite', {path});
    await show(() => personPage(invited, back));
  }

  async function remove() {
    if (confirm(`Remove ${alias}? Their invitation link will stop working, and the name will become available.`))
      await call('DELETE /people/{id}', {path}).then(back);
  }

  return [
    h('h2', {}, person.full_name || alias),
    h('p', {}, `${alias}: ${formatState(person)}`),
    scimNote(person),
    toolbar(
      button('Back', back),
      account
        ? button('Account and devices', () => show(() => accountPage(account, back)))
        : button('New link', invite),
      button(listed ? 'Hide from the directory' : 'Show in the directory', toggleListed),
      !account && button('Remove person', remove, 'danger'),
    ),
    h(
      'p',
      {class: 'quiet'},
      'Guests and hidden people are removed from the team "everybody" and from the groups that follow it.',
    ),
    isSaved && h('p', {class: 'fine'}, 'Saved.'),
    personalLinkNote(person),
    detailsForm(person, change),
    h('h2', {}, 'Teams'),
    table(teams, {
      columns: [{heading: 'team', cell: (team) => team}],
      actions: (team) =>
        button('Remove', async () => change({teams: (await presentTeams()).filter((other) => other !== team)})),
      empty: 'This person is not in any team.',
    }),
    form({team: {label: 'Team', required: true, list: 'teams'}}, 'Add to team', async ({team}) =>
      change({teams: [...(await presentTeams()), team]}),
    ),
    suggestions('teams', allTeams),
  ];
}

/**
 * @param {PersonSummary} person
 * @param {Change} change
 */
function detailsForm({alias, account, full_name, sign_in}, change) {
  const fields = {
    full_name: {label: 'Full name', value: full_name},
    sign_in: {label: 'Email or sign-in', value: sign_in ?? ''},
    name: {label: 'Name before the @', value: nameOf(alias), disabled: Boolean(account)},
    days: {label: 'Guest access (days, 0: not a guest)', type: 'number', min: 0, max: 3650, placeholder: 'unchanged'},
  };
  return form(fields, 'Save', ({days, ...names}) => change({...names, guest_days: days ? Number(days) : null}));
}
