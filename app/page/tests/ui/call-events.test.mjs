/** What the page makes of the program's events about calls. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {connect} from '../../ui/api/connection.js';
import {calls, followCalls} from '../../ui/state/calls.js';
import {settled} from './fixtures.mjs';

/** The notifications that the browser shows, by tag. */
const shown = new Map();
const registration = {
  scope: 'https://a.example/',
  active: {scriptURL: 'https://a.example/service-worker.js'},
  getNotifications: async ({tag} = {}) => [...shown.values()].filter((one) => !tag || one.tag === tag),
  // As in a browser, an old object closes whichever notification has its tag.
  showNotification: async (_, options) => shown.set(options.tag, {...options, close: () => shown.delete(options.tag)}),
};
const window = new EventTarget();
Object.assign(globalThis, {
  window,
  addEventListener: window.addEventListener.bind(window),
  location: {href: registration.scope},
  caches: {open: async () => ({put: () => undefined})},
  localStorage: {getItem: () => null},
  sessionStorage: {getItem: () => null, removeItem: () => undefined},
});
const serviceWorker = {ready: registration, getRegistrations: async () => [registration]};
Object.defineProperty(globalThis, 'navigator', {value: {serviceWorker}, configurable: true});
(await import('../../ui/web/notifications.js')).showNotifications();

/** Connects the page to a program that the test plays. */
async function program() {
  const played = {requests: []};
  await connect(async (_, listener) => {
    Object.assign(played, listener);
    return {session: {profile: 'default'}, send: (text) => played.requests.push(JSON.parse(text))};
  });
  played.say = (message) => (played.onMessage(JSON.stringify(message)), settled());
  played.notify = (kind, chat) => played.say({method: 'notify', params: {profile: 'default', kind, chat}});
  return played;
}

const shownChats = () => [...shown.values()].map(({data}) => data.chat);

test('the end of the ringing closes only its notification, and the missed call outlasts the page', async () => {
  const {notify} = await program();
  for (const chat of ['bob', 'carol']) await notify('ring', chat);
  await notify('ring-ended', 'bob');
  assert.deepEqual(shownChats(), ['carol']);
  // The service worker shows it, so the page does not know of it.
  await registration.showNotification('Bob', {tag: 'default/bob', data: {profile: 'default', chat: 'bob'}});
  await notify('ring-ended', 'bob');
  window.dispatchEvent(new Event('pagehide'));
  assert.deepEqual(shownChats(), ['bob']);
});

test('no notification goes on ringing after the worker has restarted or ended', async () => {
  for (const end of ['onRestart', 'onClose']) {
    shown.clear();
    const played = await program();
    await played.notify('news', 'carol');
    await played.notify('ring', 'bob');
    played[end]('failed');
    await settled();
    assert.deepEqual(shownChats(), ['carol'], end);
  }
});

test('the calls are loaded again when another program takes over, unless an event overtakes the answer', async () => {
  const {requests, say} = await program();
  const snapshot = (...ids) => ({calls: ids.map((id) => ({id})), own: null, names: {}});
  const answer = (result) => say({id: requests.splice(0).find(({method}) => method === 'call_list').id, result});
  const listen = () => say({method: 'event', params: {type: 'listening'}});
  followCalls();
  await answer(snapshot('old'));
  await listen();
  await answer(snapshot());
  assert.deepEqual(calls, snapshot());
  await listen();
  await say({method: 'event', params: {type: 'calls', ...snapshot('new')}});
  await answer(snapshot());
  assert.deepEqual(calls, snapshot('new'));
});
