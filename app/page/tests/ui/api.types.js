/**
 * Mistakes that the type check must find. It never runs: `npm run types` fails if a marked line has no error.
 */

import {call, on} from '../../ui/api/connection.js';
import {t} from '../../ui/i18n/texts.js';
import {h} from '../../ui/lib/dom.js';

/** @import {Events, Methods} from '#api' */

const {messages} = await call('search', {text: 'roses', limit: 1});
on('typing', ({for_ms}) => for_ms + messages[0].local);

// @ts-expect-error: a misspelt method
await call('histroy', {with: 'bob@b.example'});
// @ts-expect-error: a misspelt parameter
await call('history', {with: 'bob@b.example', limt: 1});
// @ts-expect-error: a parameter of the wrong type
await call('history', {with: 'bob@b.example', limit: 'all'});
// @ts-expect-error: missing parameters
await call('reply');
// @ts-expect-error: a misspelt field of a result
(await call('history', {with: 'bob@b.example'})).mesages;
// @ts-expect-error: a misspelt field inside a result
messages[0].txet;
// @ts-expect-error: a value that a field never has
messages[0].direction === 'inbound';
// @ts-expect-error: a misspelt parameter of a method of the desktop program
await call('desktop.qr', {txet: 'a'});
// @ts-expect-error: a misspelt event
on('mesage', () => undefined);
// @ts-expect-error: a misspelt field of an event
on('typing', (event) => event.for_seconds);
// @ts-expect-error: a misspelt key of a text
t('sned');
// @ts-expect-error: a misspelt tag
h('buton.main');

/**
 * The keys of the values that are not checked at all.
 * @template Table
 * @typedef {{[Key in keyof Table]: 0 extends 1 & Table[Key] ? Key : never}[keyof Table]} Unchecked
 */

/** @typedef {Unchecked<{[Name in keyof Methods]: Methods[Name]['result']}> | Unchecked<Events>} UncheckedNames */

/** @type {[UncheckedNames] extends [never] ? true : UncheckedNames} */
export const everyResultAndEventHasAType = true;
