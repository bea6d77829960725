/** A push service, and phones that get its messages. Chromium reaches no real one here. */

import assert from 'node:assert/strict';
import {createDecipheriv, createECDH, createPublicKey, hkdfSync, randomBytes, verify} from 'node:crypto';
import {once} from 'node:events';
import {createServer} from 'node:http';
import {buffer} from 'node:stream/consumers';
import {setTimeout as sleep} from 'node:timers/promises';
import {Phone, call, site} from './phone.mjs';
import {until} from './stage.mjs';
import {devtools} from './thumb.mjs';

const [key, secret] = [createECDH('prime256v1'), randomBytes(16)];
const keys = {p256dh: key.generateKeys('base64url'), auth: secret.toString('base64url')};
const bytes = (text) => Buffer.from(text, 'base64url');

/** The push messages that no phone has got yet. */
let waiting = [];
const service = createServer(async (request, response) => {
  const body = await buffer(request);
  waiting.push({endpoint: origin + request.url, headers: request.headers, body});
  response.writeHead(201).end();
});
await once(service.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${service.address().port}`;

/** The key of `localStorage` that names the shown account. */
export const profileKey = site.ownName('profile');

/** Runs in the page, and stands in for the browser's side of the push service. */
function fakeSubscriptions({origin, keys, profileKey}) {
  if (location.href === 'about:blank') return;
  // A page subscribes only for the account that it shows.
  const name = () => `subscription ${localStorage.getItem(profileKey)}`;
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

/** Runs in the page. Chromium forgets a notification that is listed while it is being shown. */
function lockWhileShowing() {
  if (location.href === 'about:blank') return;
  const {prototype} = ServiceWorkerRegistration;
  self.showUnlocked ??= prototype.showNotification;
  prototype.showNotification = function (...parameters) {
    return navigator.locks.request('notifications', () => self.showUnlocked.apply(this, parameters));
  };
}

/** Runs in a service worker. A phone keeps its notifications, but Chromium on a desktop closes them after a while. */
function keepNotifications() {
  const {prototype} = ServiceWorkerRegistration;
  self.showBriefly ??= prototype.showNotification;
  prototype.showNotification = function (title, options) {
    return self.showBriefly.call(this, title, {...options, requireInteraction: true});
  };
}

/** The subscription of one account on a phone. */
class Subscriber {
  constructor(phone, fields) {
    Object.assign(this, {phone}, fields);
  }

  /** The push messages that the relay has sent, and the phone has not got. */
  get waiting() {
    return waiting.filter(({endpoint}) => endpoint === this.endpoint);
  }

  forgetWaiting() {
    waiting = waiting.filter(({endpoint}) => endpoint !== this.endpoint);
  }

  /** Starts its service worker. */
  async worker() {
    await this.phone.tools.send('ServiceWorker.startWorker', {scopeURL: this.scope});
    const own = async (worker) => {
      // The worker of an earlier registration with this scope may still run.
      assert.equal(
        await worker.evaluate(() => self.serviceWorker.state === 'activated' && self.registration.scope),
        this.scope,
      );
      return worker;
    };
    // A stopped worker is still listed, but does not answer.
    return until(() => Promise.any([...this.phone.context.serviceWorkers().map(own), sleep(1000)]));
  }

  /** Gives the service worker a push message, and does not wait for the answer. */
  async deliver() {
    const {registrationId} = await until(() =>
      [...this.phone.registrations.values()].findLast(({scopeURL, isDeleted}) => scopeURL === this.scope && !isDeleted),
    );
    await this.phone.tools.send('ServiceWorker.deliverPushMessage', {
      origin: site.origin,
      registrationId,
      data: 'wake',
    });
  }

  /** Gives the service worker a push message. Resolves with the figures of its peek, once it has answered. */
  async push() {
    const worker = await this.worker();
    await worker.evaluate(() => performance.clearMeasures());
    await worker.evaluate(keepNotifications);
    await this.deliver();
    const figures = () =>
      performance.getEntriesByName('peek').map(({detail, duration}) => ({...detail, ms: Math.round(duration)}))[0];
    return until(() => worker.evaluate(figures));
  }

  /** Passes on the push messages for an action, until a notification matches. Resolves with the last figures. */
  async announces(action, pattern) {
    this.forgetWaiting();
    await action();
    for (;;) {
      const [{headers, body}] = await until(() => this.waiting.length > 0 && this.waiting);
      this.forgetWaiting();
      checkVapid(headers.authorization, Buffer.from(this.key));
      assert.equal(decrypt(body).toString(), 'wake');
      const figures = await this.push();
      const shown = await this.shown();
      console.log(JSON.stringify({...figures, shown}));
      if (shown.some((line) => pattern.test(line))) return figures;
    }
  }

  async notifications() {
    return (await this.worker()).evaluate(async () => {
      const shown = await navigator.locks.request('notifications', () => self.registration.getNotifications());
      return shown.map(({title, body, silent, data}) => ({line: `${title}: ${body}`, silent, ...data}));
    });
  }

  /** Resolves with the title and the text of each notification. */
  async shown() {
    return (await this.notifications()).map(({line}) => line).sort();
  }

  async dismiss() {
    const closeAll = async () => (await self.registration.getNotifications()).forEach((shown) => shown.close());
    await (await this.worker()).evaluate(closeAll);
    await until(async () => (await this.shown()).length === 0);
  }

  /** Taps the notification with a text. Resolves with the address that it opens, which only a real tap would permit. */
  async tap(text) {
    return (await this.worker()).evaluate(async (text) => {
      let [opened, work] = [];
      self.clients.openWindow = async (url) => (opened = String(url));
      self.WindowClient.prototype.focus = async () => undefined;
      const notification = (await self.registration.getNotifications()).find(({body}) => body === text);
      const event = new self.NotificationEvent('notificationclick', {notification});
      self.dispatchEvent(Object.assign(event, {waitUntil: (promise) => (work = promise)}));
      await work;
      return opened;
    }, text);
  }
}

/** A phone that can subscribe at the push service. */
export class PushedPhone extends Phone {
  registrations = new Map();

  async enter(options) {
    await super.enter(options);
    for (const script of [fakeSubscriptions, lockWhileShowing]) {
      await this.page.addInitScript(script, {origin, keys, profileKey});
      await this.page.evaluate(script, {origin, keys, profileKey});
    }
    this.tools = await devtools(this.page);
    this.tools.on('ServiceWorker.workerRegistrationUpdated', ({registrations}) => {
      for (const registration of registrations) this.registrations.set(registration.registrationId, registration);
    });
    await this.tools.send('ServiceWorker.enable');
    await this.page.locator('.chat-row').first().waitFor();
    return this;
  }

  async turnOn() {
    await this.page.getByRole('button', {name: 'Turn on notifications'}).tap();
    await this.page.getByText('Notifications are on').waitFor();
    return this.subscriber();
  }

  /** Resolves with the subscription of the shown account, once its relay has it. */
  subscriber() {
    return until(async () => {
      const {endpoint} = await call(this.page, 'wake_show');
      const [profile, stored] = await this.page.evaluate(
        (key) => [localStorage[key], JSON.parse(localStorage.getItem(`subscription ${localStorage[key]}`))],
        profileKey,
      );
      return stored?.endpoint === endpoint && new Subscriber(this, {...stored, scope: `${site.url}/push/${profile}/`});
    });
  }

  /** Leaves the app for a page of its origin, and waits until its worker has ended. */
  async closeApp() {
    site.changed.set('/closed.html', '<!doctype html><link rel="icon" href="icon.svg">');
    await this.page.goto(`${site.url}/closed.html`);
    await this.page.evaluate((lock) => navigator.locks.request(lock, () => undefined), site.ownName('storage'));
  }

  async openApp(address = this.address) {
    await this.page.goto('about:blank');
    await this.page.goto(address);
    await this.page.locator('html[data-ready=open]').waitFor();
  }

  /** Hides or shows the running app. */
  setHidden(value) {
    return this.page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', {value, configurable: true});
      document.dispatchEvent(new Event('visibilitychange'));
    }, value);
  }
}
