/** Buttons, forms and tables. */

/** @import {Child, Content} from './dom.js' */

import {session} from './api.js';
import {fill, h} from './dom.js';
import {run, show} from './view.js';

/**
 * @template Row
 * @typedef {object} Layout
 * @property {{heading: string, cell: (row: Row) => Child, isNumber?: boolean}[]} columns
 * @property {(row: Row) => Child} [actions] The buttons of a row, which a token that only reads does not get.
 * @property {string} [empty] The text that is shown if there are no rows.
 */

/** Number of rows on a page. */
export const PAGE_SIZE = 100;

/**
 * @param {string} label
 * @param {() => Promise<unknown>} action
 * @param {'danger' | 'main'} [look]
 */
export function button(label, action, look) {
  const element = h('button', {type: 'button', class: look}, label);
  element.addEventListener('click', () => run(element, action));
  return element;
}

/**
 * @template {string} Name
 * @param {Record<Name, {label: string, [attribute: string]: string | number | boolean}>} fields
 * @param {string} label Of the button.
 * @param {(values: Record<Name, string>) => Promise<unknown>} submit
 */
export function form(fields, label, submit) {
  const inputs = Object.entries(fields).map(([name, {label, ...attributes}]) =>
    h('label', {}, label, h('input', {name, autocomplete: 'off', ...attributes})),
  );
  const submitButton = h('button', {class: 'main'}, label);
  const element = h('form', {}, inputs, submitButton);
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    const values = /** @type {Record<Name, string>} */ (Object.fromEntries(new FormData(element)));
    void run(submitButton, () => submit(values));
  });
  return element;
}

/**
 * @param {string} label
 * @param {string} value
 * @param {(search: string) => Promise<Content>} page Renders the results.
 */
export const searchForm = (label, value, page) =>
  form({search: {label, value, type: 'search'}}, 'Search', ({search}) => show(() => page(search)));

/**
 * @param {string} id What a field has as its `list`.
 * @param {string[]} values
 */
export const suggestions = (id, values) =>
  h(
    'datalist',
    {id},
    values.map((value) => h('option', {value})),
  );

/** @param {Content} buttons */
export const toolbar = (...buttons) => h('div', {class: 'toolbar'}, ...buttons);

/**
 * Creates a table. On a narrow screen each row is a card, and each cell has its heading beside it.
 * @template Row
 * @param {Row[]} rows
 * @param {Layout<Row>} layout
 */
export function table(rows, {columns, actions, empty}) {
  if (rows.length === 0) return empty !== undefined && h('p', {}, empty);
  const buttons = session.mayWrite && actions;
  const headings = columns.map(({heading, isNumber}) => h('th', {class: isNumber && 'number', scope: 'col'}, heading));
  const cells = (/** @type {Row} */ row) =>
    columns.map(({heading, cell, isNumber}) =>
      h('td', {'class': isNumber && 'number', 'data-head': heading}, cell(row)),
    );
  const body = rows.map((row) => h('tr', {}, cells(row), buttons && h('td', {class: 'actions'}, buttons(row))));
  return h('table', {}, h('thead', {}, h('tr', {}, headings, buttons && h('td'))), h('tbody', {}, body));
}

/**
 * Creates a table that begins with one page of its rows.
 * @template Row
 * @param {Row[]} rows
 * @param {Layout<Row>} layout
 */
export function longTable(rows, layout) {
  const element = h('div');
  /** @param {number} count */
  function render(count) {
    fill(element, [
      table(rows.slice(0, count), layout),
      count < rows.length && button('Show more', async () => render(count * 2)),
    ]);
  }
  render(PAGE_SIZE);
  return element;
}
