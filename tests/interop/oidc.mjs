/**
 * A provider of OpenID Connect with the device flow, and a person who signs in there with a browser of 60 lines. Prints the provider's URL.
 * Reads lines: `URL` and code of a sign-in, and the name of the person or `-` for one who refuses. Answers each with `done` or the reason.
 */
import {createServer} from 'node:http';
import {createInterface} from 'node:readline';
import {Provider} from 'oidc-provider';

// The provider writes notices there.
console.info = console.warn = () => {};

const server = createServer();
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const issuer = `http://127.0.0.1:${server.address().port}`;
const provider = new Provider(issuer, {
  clients: [{
    client_id: 'posthouse', client_secret: 'a secret with : and %', redirect_uris: [], response_types: [],
    grant_types: ['urn:ietf:params:oauth:grant-type:device_code'], token_endpoint_auth_method: 'client_secret_basic',
  }],
  features: {deviceFlow: {enabled: true}, devInteractions: {enabled: true}},
  findAccount: (_, id) => ({accountId: id, claims: () => ({sub: id, preferred_username: id})}),
  claims: {openid: ['sub'], profile: ['preferred_username']},
});
server.on('request', provider.callback());
process.stdout.write(`${issuer}\n`);

/** @param {string} html */
function formOf(html) {
  const fields = {};
  for (const [input] of html.matchAll(/<input[^>]*>/g)) {
    const name = input.match(/name="([^"]*)"/)?.[1];
    if (name) fields[name] = input.match(/value="([^"]*)"/)?.[1] ?? '';
  }
  return {action: html.match(/<form[^>]*action="([^"]*)"/)?.[1], fields};
}

/** Signs in as a browser does: with cookies, redirects and forms. @param {string} start @param {string} code @param {string} name */
async function signIn(start, code, name) {
  const cookies = new Map();
  let url = start;
  let options = {};
  let refused = false;
  for (let step = 0; step < 20; step += 1) {
    const answer = await fetch(url, {...options, redirect: 'manual', headers: {...options.headers, cookie: [...cookies].map(([key, value]) => `${key}=${value}`).join('; ')}});
    for (const cookie of answer.headers.getSetCookie()) {
      const [, key, value] = cookie.match(/^([^=]+)=([^;]*)/);
      if (value === '') cookies.delete(key);
      else cookies.set(key, value);
    }
    options = {};
    const location = answer.headers.get('location');
    if (location) {
      url = new URL(location, url).href;
      continue;
    }
    const html = await answer.text();
    if (refused) return 'refused';
    const {action, fields} = formOf(html);
    if (!action) return /Success/i.test(html) ? 'done' : html.replace(/<style>.*?<\/style>|<[^>]*>|\s+/gs, ' ').trim();
    if (name === '-' && html.includes('/abort')) {
      url = new URL(html.match(/href="([^"]*abort[^"]*)"/)[1], url).href;
      refused = true;
      continue;
    }
    if ('login' in fields) Object.assign(fields, {login: name, password: 'any'});
    if ('user_code' in fields && !('confirm' in fields)) fields.user_code = code;
    url = new URL(action, url).href;
    options = {method: 'POST', body: new URLSearchParams(fields).toString(), headers: {'content-type': 'application/x-www-form-urlencoded'}};
  }
  return 'too many steps';
}

for await (const line of createInterface({input: process.stdin})) {
  const [url, code, name] = line.split(' ');
  process.stdout.write(`${await signIn(url, code, name).catch(String)}\n`);
}
server.close();
