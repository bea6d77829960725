/** Wake-ups from the real relay. Chromium reaches no push service here, so the script is one. */

import assert from 'node:assert/strict';
import {createDecipheriv, createECDH, createPublicKey, hkdfSync, randomBytes, verify} from 'node:crypto';
import {once} from 'node:events';
import {createServer} from 'node:http';
import {buffer} from 'node:stream/consumers';
import {Phone, call, site} from './phone.mjs';
import {Person, checkProblems, does, play, review, until} from './stage.mjs';
import {back, devtools} from './thumb.mjs';

const [key, secret] = [createECDH('prime256v1'), randomBytes(16)];
const keys = {p256dh: key.generateKeys('base64url'), auth: secret.toString('base64url')};
const bytes = (text) => Buffer.from(text, 'base64url');

const service = createServer(async (request, response) => {
  service.emit(origin + request.url, {headers: request.headers, body: await buffer(request)});
  response.writeHead(201).end();
});
await once(service.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${service.address().port}`;

/** Runs in the page, and stands in for the browser's side of the push service. */
function fakeSubscriptions({origin, keys}) {
  // A page subscribes only for the account that it shows.
  const name = () => `subscription ${localStorage.getItem('profile')}`;
  const current = () => {
    const stored = JSON.parse(localStorage.getItem(name()));
    const unsubscribe = async () => localStorage.removeItem(name());
    const options = {applicationServerKey: new Uint8Array(stored?.key).buffer};
    return stored && {endpoint: stored.endpoint, options, unsubscribe, toJSON: () => ({keys})};
  };
  PushManager.prototype.getSubscription = async () => current();
  PushManager.prototype.subscribe = async ({applicationServerKey}) => {
    const subscription = {endpoint: `${origin}/${crypto.randomUUID()}`, key: [...applicationServerKey]};
    localStorage.setItem(name(), JSON.stringify(subscription));
    return current();
  };
}

/** Checks that the relay has signed with the key to which the subscription is bound (RFC 8292). */
function checkVapid(authorization, bound) {
  const [, head, claims, signature, named] = /^vapid t=(.+)\.(.+)\.(.+), k=(.+)$/.exec(authorization);
  assert.deepEqual(bytes(named), bound);
  const [x, y] = [bound.subarray(1, 33), bound.subarray(33)].map((part) => part.toString('base64url'));
  const key = createPublicKey({format: 'jwk', key: {kty: 'EC', crv: 'P-256', x, y}});
  assert.ok(verify('sha256', Buffer.from(`${head}.${claims}`), {key, dsaEncoding: 'ieee-p1363'}, bytes(signature)));
  assert.equal(JSON.parse(bytes(claims)).aud, origin);
}

/** RFC 8291. */
function decrypt(body) {
  const [salt, sender, sealed] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)];
  const info = Buffer.concat([Buffer.from('WebPush: info\0'), key.getPublicKey(), sender]);
  const input = hkdfSync('sha256', key.computeSecret(sender), secret, info, 32);
  const derive = (name, length) => Buffer.from(hkdfSync('sha256', input, salt, `Content-Encoding: ${name}\0`, length));
  const cipher = createDecipheriv('aes-128-gcm', derive('aes128gcm', 16), derive('nonce', 12));
  cipher.setAuthTag(sealed.subarray(-16));
  // The last byte ends the record.
  return Buffer.concat([cipher.update(sealed.subarray(0, -16)), cipher.final()]).subarray(0, -1);
}

/** Resolves with the service worker whose scope has this path. */
const workerOf = (context, path) =>
  until(async () => {
    for (const worker of context.serviceWorkers())
      if ((await worker.evaluate(() => self.registration.scope).catch(() => '')) === site.url + path) return worker;
  });

/** Runs in a page or a worker. Chromium forgets a notification that is listed while it is being shown. */
function lockWhileShowing() {
  const {prototype} = ServiceWorkerRegistration;
  self.showUnlocked ??= prototype.showNotification;
  prototype.showNotification = function (...parameters) {
    return navigator.locks.request('notifications', () => self.showUnlocked.apply(this, parameters));
  };
}

const shownBy = (worker) =>
  worker.evaluate(async () => {
    const shown = await navigator.locks.request('notifications', () => self.registration.getNotifications());
    return shown.map(({title, body}) => `${title}: ${body}`);
  });

/** Taps the notification. Resolves with the address that the worker opens, which only a real tap would permit. */
const tapNotification = (worker) =>
  worker.evaluate(async () => {
    let [opened, work] = [];
    self.clients.openWindow = async (url) => (opened = url);
    self.WindowClient.prototype.focus = async () => undefined;
    const [notification] = await self.registration.getNotifications();
    const event = new self.NotificationEvent('notificationclick', {notification});
    self.dispatchEvent(Object.assign(event, {waitUntil: (promise) => (work = promise)}));
    await work;
    return opened;
  });

await play(async (cast) => {
  const [alice, bob] = [cast(new Phone('alice', 'a.localhost')), new Person('bob', 'b.localhost')];
  await Promise.all([alice.enrol('Alice'), bob.enrol('Bob')]);
  await alice.befriend(bob);
  const {context, page} = await alice.enter();
  await context.addInitScript(fakeSubscriptions, {origin, keys});
  await page.evaluate(fakeSubscriptions, {origin, keys});
  const subscription = () =>
    page.evaluate(() => JSON.parse(localStorage.getItem(`subscription ${localStorage.profile}`)));
  const endpoint = async () => (await call(page, 'wake_show')).endpoint;

  console.log('a tap turns wake-ups on');
  await page.locator('.chat-row').first().waitFor();
  await review(page, 'wake offer');
  await page.getByRole('button', {name: 'Turn on notifications'}).tap();
  await page.getByText('Notifications are on').waitFor();
  const first = await subscription();
  assert.equal(await endpoint(), first.endpoint);

  console.log('a subscription that the browser has dropped is renewed');
  await page.evaluate(() => localStorage.removeItem(`subscription ${localStorage.profile}`));
  await page.reload();
  const renewed = await until(subscription);
  await until(async () => (await endpoint()) === renewed.endpoint);

  console.log('a push shows a notification while no page of the app is open');
  const shownPath = () => page.evaluate(() => `/push/${localStorage.profile}/`);
  const own = {alias: alice.alias, path: await shownPath(), ...renewed};
  const tools = await devtools(page);
  const registrations = [];
  tools.on('ServiceWorker.workerRegistrationUpdated', (event) => registrations.push(...event.registrations));
  await tools.send('ServiceWorker.enable');
  /** Closes the app, and writes to an account. Resolves with the service worker that shows the notification. */
  const wake = async ({alias, path, endpoint, key}, text) => {
    const {registrationId} = await until(() => registrations.find(({scopeURL}) => scopeURL === site.url + path));
    const pushed = once(service, endpoint, {signal: AbortSignal.timeout(60_000)});
    await page.goto('about:blank');
    await does('bob', 'send', alias, text);
    const [{headers, body}] = await pushed;
    checkVapid(headers.authorization, Buffer.from(key));
    const data = decrypt(body).toString();
    assert.doesNotMatch(data, /bob|awake/i);
    await tools.send('ServiceWorker.startWorker', {scopeURL: site.url + path});
    const woken = await workerOf(context, path);
    await woken.evaluate(lockWhileShowing);
    await tools.send('ServiceWorker.deliverPushMessage', {origin: site.url, registrationId, data});
    await until(async () => (await shownBy(woken)).includes('Posthouse: New message'));
    return woken;
  };
  const woken = await wake(own, 'Are you awake?');

  console.log('a tap opens the chat, with the message');
  await page.addInitScript(() => (navigator.setAppBadge = async (count) => (window.badge = count)));
  await page.goto(site.url + (await tapNotification(woken)));
  await alice.sees('Are you awake?');
  assert.deepEqual(await shownBy(woken), []);
  await page.waitForFunction(() => window.badge === 0);

  console.log('a hidden app shows the text, until the chat is read');
  await page.evaluate(lockWhileShowing);
  await back(page);
  await page.evaluate(async () => (await import('/bundle.js')).load('/api/connection.js').reportView({focused: false}));
  await does('bob', 'send', alice.alias, 'Lunch?');
  const main = await workerOf(context, '/');
  await until(async () => (await shownBy(main)).some((shown) => /^Bob.*: Lunch\?$/.test(shown)));
  await page.waitForFunction(() => window.badge === 1);
  assert.equal(await tapNotification(main), undefined);
  await alice.sees('Lunch?');
  await back(page);
  await does('bob', 'send', alice.alias, 'At noon');
  await until(async () => (await shownBy(main)).length === 1);
  await alice.choose('Bob');
  await until(async () => (await shownBy(main)).length === 0);

  console.log('each of two accounts is woken by its relay, and a tap shows that account');
  await alice.settings('Accounts');
  await page.getByRole('button', {name: 'Add account'}).tap();
  const ally = Object.assign(new Phone('ally', 'b.localhost'), {page});
  await ally.register();
  await until(endpoint);
  const other = {alias: ally.alias, path: await shownPath(), ...(await subscription())};
  assert.notDeepEqual(other.key, own.key);
  await ally.write(bob.alias);
  await ally.say('My other address');
  await does('bob', 'accept', ally.alias);
  // What is still on its way would wake this account too early, and the relay wakes a device only once.
  await does('bob', 'send', ally.alias, 'Noted');
  await ally.sees('Noted');
  for (const account of [own, other]) {
    const text = `Wake up, ${account.alias.split('@')[0]}`;
    await page.goto(site.url + (await tapNotification(await wake(account, text))));
    await alice.sees(text);
    assert.equal(await endpoint(), account.endpoint);
  }

  console.log('after a move, the new relay wakes the app');
  const alias = 'ally@a.localhost';
  await call(page, 'setup.move', {alias, relay: alice.relay, words: ally.words.join(' ')});
  await until(endpoint);
  const moved = {alias, path: other.path, ...(await subscription())};
  assert.deepEqual(moved.key, own.key);
  await does('bob', 'inbox');
  await page.goto(site.url + (await tapNotification(await wake(moved, 'At the new place?'))));
  await alice.sees('At the new place?');

  console.log('the settings turn wake-ups off');
  await back(page);
  await page.getByRole('button', {name: 'Settings'}).tap();
  await page.getByRole('tab', {name: 'Notifications'}).tap();
  await page.getByText('Notifications are on').waitFor();
  await review(page, 'wake settings');
  await page.getByRole('combobox').selectOption({label: 'Off'});
  await page.getByText('Notifications are off').waitFor();
  assert.equal(await endpoint(), null);
  await until(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length === 1));
  checkProblems(alice);
});
