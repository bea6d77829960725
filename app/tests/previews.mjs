/** Link previews. The programs reach a web server of this script through a proxy, which knows no other server. */

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {X509Certificate} from 'node:crypto';
import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import {createServer as createProxy} from 'node:http';
import {createServer} from 'node:https';
import {join} from 'node:path';
import {Person, byForm, desktopStep} from './form.mjs';
import {browser, checkProblems, does, keyOf, play, review, run, setup, step} from './stage.mjs';

const HOST = 'garden.example';
const REVOCATIONS = join(setup.folder, 'web.crl');
const TITLE = 'When to cut <b>roses</b>';
const PAGE = `<!doctype html><title>Plain</title><meta property="og:title" content="${TITLE}">
  <meta name="description" content="In early spring, above a bud that faces outwards. What else you need, and why.">
  <meta property="og:image" content="/roses.png">`;

/** Adds a root certificate to Windows, which reads no variable for that. Wine insists on a list of revocations. */
function trustInWine(cert, secret) {
  const [config, index] = ['ca.cnf', 'index.txt'].map((name) => join(setup.folder, name));
  writeFileSync(index, '');
  writeFileSync(config, `[ca]\ndefault_ca = own\n[own]\ndatabase = ${index}\ndefault_md = sha256\n`);
  const files = ['-config', config, '-cert', cert, '-keyfile', secret];
  const list = execFileSync('openssl', ['ca', '-gencrl', '-crldays', '2', ...files], {stdio: 'pipe'});
  execFileSync('openssl', ['crl', '-outform', 'DER', '-out', REVOCATIONS], {input: list});
  const {raw, fingerprint} = new X509Certificate(readFileSync(cert));
  const key = String.raw`HKCU\Software\Microsoft\SystemCertificates\Root\Certificates`;
  // The kind of the entry, a reserved number, and the length.
  const head = Buffer.from(Uint32Array.of(32, 1, raw.length).buffer);
  const value = ['/v', 'Blob', '/t', 'REG_BINARY', '/d', Buffer.concat([head, raw]).toString('hex'), '/f'];
  execFileSync('wine', ['reg', 'add', `${key}\\${fingerprint.replaceAll(':', '')}`, ...value], {stdio: 'ignore'});
}

/** Starts the server and the proxy. Returns the list of all that they were asked for. */
async function startWeb(picture) {
  const [key, cert, rootKey, root] = ['web.key', 'web.pem', 'root.key', 'root.pem'].map((name) =>
    join(setup.folder, name),
  );
  const request = 'req -x509 -newkey rsa:2048 -nodes -days 2'.split(' ');
  const make = (...args) => execFileSync('openssl', [...request, ...args], {stdio: 'ignore'});
  make('-subj', `/CN=root ${Date.now()}`, '-keyout', rootKey, '-out', root);
  const extensions = [
    `subjectAltName=DNS:${HOST}`,
    'basicConstraints=critical,CA:FALSE',
    `crlDistributionPoints=URI:file:///Z:${REVOCATIONS}`,
  ].flatMap((extension) => ['-addext', extension]);
  make('-subj', `/CN=${HOST}`, '-CA', root, '-CAkey', rootKey, '-keyout', key, '-out', cert, ...extensions);
  if (setup.isWindows) trustInWine(root, rootKey);
  const asked = [];
  const server = createServer({key: readFileSync(key), cert: readFileSync(cert)}, ({url}, response) => {
    asked.push(url);
    if (url === '/roses.png') response.end(picture);
    else if (url === '/inside') response.writeHead(302, {location: 'https://a.localhost/'}).end();
    else if (url !== '/slow') response.setHeader('content-type', 'text/html').end(PAGE);
  });
  const proxy = createProxy().on('connect', ({url}, socket) => {
    // The browser of a phone has this proxy too, and asks for the services of its maker.
    if (/\.google(apis)?\.com:443$/.test(url)) return socket.destroy();
    if (url !== `${HOST}:443`) return (asked.push(url), socket.destroy());
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    server.emit('connection', socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) delete process.env[name];
  Object.assign(process.env, {HTTPS_PROXY: `http://127.0.0.1:${proxy.address().port}`, SSL_CERT_FILE: root});
  return asked;
}

/** Returns a small picture: a debug build must convert it before the deadline of a preview. */
async function paint() {
  const page = await browser.newPage({viewport: {width: 360, height: 240}});
  await page.setContent('<body style="background: radial-gradient(#e8607a 18%, #b8304f 34%, #3f7d4e 36%, #1f4d33)">');
  const picture = await page.screenshot({clip: {x: 0, y: 0, width: 360, height: 240}});
  await page.close();
  return picture;
}

await play(async (cast) => {
  const [alice, bob] = ['alice', 'bob'].map((name) => cast(new Person(name, 'a.localhost')));
  await Promise.all([alice.enrol('Alice Adler'), bob.enrol('Bob Birke')]);
  await alice.befriend(bob);
  const asked = await startWeb(await paint());
  // With it the server would also see the requests of a web app.
  const browserArgs = ['--ignore-certificate-errors'];
  await Promise.all([alice.enter({browserArgs}), bob.enter({browserArgs})]);
  await Promise.all([alice.choose(bob.alias), bob.choose(alice.alias)]);
  const input = alice.page.getByLabel('Write a message');
  const draft = alice.page.locator('.draft-preview');
  const cards = bob.page.locator('a.link-preview');

  await step('previews are off at first', async () => {
    await does('alice', 'send', bob.alias, `First https://${HOST}/first`);
    await bob.sees('First');
    assert.deepEqual([asked, await cards.count()], [[], 0]);
  });

  const question = `Have you seen https://${HOST}/roses?`;
  const sendPreview = byForm({
    async desktop() {
      await alice.settings('Privacy');
      await alice.page.getByRole('switch', {name: 'Generate link previews'}).check();
      await alice.dismiss();
      await input.fill(question);
      await draft.getByText(TITLE).waitFor();
      await review(alice.page, 'preview in a draft');
      await input.press('Enter');
    },
    // The web app makes none, even if another device of the account does.
    async phone() {
      await does('alice', 'privacy', '--link-previews', 'on');
      await does('alice', 'send', bob.alias, question);
      await alice.page.locator('a.link-preview').waitFor();
      await alice.say(`Plain https://${HOST}/plain`);
      await bob.sees('Plain');
      assert.equal(await cards.count(), 1);
    },
  });

  await step('the sender makes a preview, and the receiver loads nothing', async () => {
    await sendPreview();
    await cards.getByText(TITLE).waitFor();
    await cards.getByText(HOST, {exact: true}).waitFor();
    assert.equal(await cards.getAttribute('href'), `https://${HOST}/roses`);
    assert.ok(await cards.locator('img').evaluate((image) => image.decode().then(() => image.naturalWidth > 100)));
    await review(bob.page, 'preview in a message');
    assert.deepEqual(asked.splice(0), ['/roses', '/roses.png']);
  });

  await desktopStep('a removed preview is not sent', 'the web app makes no previews', async () => {
    await input.fill(`Removed https://${HOST}/removed`);
    await draft.getByRole('button', {name: 'Remove preview'}).click();
    await input.press('Enter');
    await bob.sees('Removed');
    assert.equal(await cards.count(), 1);
    asked.length = 0;
  });

  await step('the command line makes previews of public links only, and a slow one holds up no message', async () => {
    for (const text of [`||https://${HOST}/secret||`, `\`https://${HOST}/code\``, 'https://a.localhost/'])
      await does('alice', 'send', bob.alias, text);
    await does('alice', 'send', bob.alias, `https://${HOST}/unwanted`, '--no-preview');
    for (const path of ['inside', 'slow', 'last']) await does('alice', 'send', bob.alias, `https://${HOST}/${path}`);
    await bob.sees('/last');
    assert.deepEqual([asked, await cards.count()], [['/inside', '/slow', '/last', '/roses.png'], 2]);
  });

  await step('a preview goes with its link', async () => {
    const history = await run('alice', [...keyOf('alice'), 'history', bob.alias]);
    const [first, last] = history.filter(({preview}) => preview?.title === TITLE).map(({local}) => String(local));
    await does('alice', 'edit', first, 'No link any more');
    await does('alice', 'delete', last);
    await cards.first().waitFor({state: 'detached'});
  });
  checkProblems(alice, bob);
});
