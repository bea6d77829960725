/** Buttons, forms and tables. */

/** @import {Child} from './dom.js' */

import {session} from './api.js';
import {h} from './dom.js';
import {run} from './view.js';

/**
 * @param {string} label
 * @param {() => Promise<unknown>} action
 * @param {'danger'} [look]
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
 * Creates a table. On a narrow screen each row is a card, and each cell has its heading beside it.
 * @template Row
 * @param {Row[]} rows
 * @param {object} layout
 * @param {{heading: string, cell: (row: Row) => Child, isNumber?: boolean}[]} layout.columns
 * @param {(row: Row) => Child} [layout.actions] The buttons of a row, which a token that only reads does not get.
 * @param {string} [layout.empty] The text that is shown if there are no rows.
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
