/** The teams, and the people of one. */

/** @import {Content} from '../dom.js' */
/** @import {PersonSummary, TeamChange, TeamSummary} from '../routes.js' */

import {call, session} from '../api.js';
import {PAGE_SIZE, button, form, longTable, searchForm, table, toolbar} from '../controls.js';
import {h, stacked} from '../dom.js';
import {formatState} from '../format.js';
import {directoryNote, scimNote} from '../notes.js';
import {show} from '../view.js';

/** @type {import('../controls.js').Layout<PersonSummary>['columns']} */
const COLUMNS = [
  {heading: 'person', cell: ({full_name, alias}) => stacked(full_name, alias)},
  {heading: 'status', cell: formatState},
];

/** @returns {Promise<Content>} */
export async function teamsPage() {
  const text =
    "A group's owner can set the group to follow teams in their own client. People who join or leave a team are then " +
    'added to or removed from the group. The team "everybody" always exists.';
  return [
    directoryNote(),
    h('p', {class: 'quiet'}, text),
    session.mayWrite &&
      form({name: {label: 'New team', required: true}}, 'Create', (body) => call('POST /teams', {body}).then(reload)),
    table(await call('GET /teams'), {
      columns: [
        {heading: 'team', cell: ({name}) => name},
        {heading: 'people', cell: ({size}) => size, isNumber: true},
      ],
      actions: (team) => button('Edit', () => show(() => teamPage(team))),
      empty: 'No other teams yet.',
    }),
  ];
}

const reload = () => show(teamsPage);

/**
 * @param {TeamSummary} team
 * @param {string} [search] For people to add. An empty one finds all.
 * @returns {Promise<Content>}
 */
async function teamPage(team, search) {
  const path = {id: team.id};
  const members = await call('GET /people', {query: {team: team.id}});
  const found =
    search !== undefined && (await call('GET /people', {query: {search, limit: members.length + PAGE_SIZE}}));
  const others = found && found.filter(({teams}) => !teams.includes(team.name));

  /** @param {TeamChange} body */
  async function change(body) {
    const changed = await call('PATCH /teams/{id}', {path, body});
    await show(() => teamPage(changed, search));
  }

  async function rename() {
    const name = prompt('Enter the new team name. Groups will continue to follow the team.', team.name);
    if (name !== null) await change({name});
  }

  async function remove() {
    const question = `Delete the team ${team.name}? Groups that follow it keep their members.`;
    if (confirm(question)) await call('DELETE /teams/{id}', {path}).then(reload);
  }

  return [
    h('h2', {}, team.name),
    scimNote(team),
    toolbar(button('Back', reload), button('Rename', rename), button('Delete', remove, 'danger')),
    searchForm('Find people to add', search ?? '', (search) => teamPage(team, search)),
    others &&
      longTable(others, {
        columns: COLUMNS,
        actions: ({id}) => button('Add', () => change({add: [id]})),
        empty: 'No one else found.',
      }),
    h('h2', {}, `Members: ${members.length}`),
    longTable(members, {columns: COLUMNS, actions: ({id}) => button('Remove', () => change({remove: [id]}))}),
  ];
}
