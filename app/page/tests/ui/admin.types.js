/** Mistakes in the page for administrators that the type check must find. It never runs. */

import {call} from '../../../../relay/admin/api.js';

const [account] = await call('GET /accounts', {query: {limit: 1}});
await call('DELETE /accounts/{name}', {path: {name: account.alias}});

// @ts-expect-error: a misspelt route
await call('GET /acounts');
// @ts-expect-error: a missing part of the path
await call('DELETE /accounts/{name}');
// @ts-expect-error: a misspelt parameter
await call('GET /accounts', {query: {limt: 1}});
// @ts-expect-error: a misspelt field of a body
await call('POST /invites', {body: {usees: 1}});
// @ts-expect-error: a misspelt field of a result
account.aliass;
