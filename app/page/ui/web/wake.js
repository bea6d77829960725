/**
 * Wake-ups by Web Push. A subscription is bound to the key of one relay, so each account has its own registration of
 * the service worker.
 */

import {call, on, session} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fromBase64url, toBase64url} from '../lib/base64url.js';
import {fill, h} from '../lib/dom.js';
import {Signal} from '../lib/signal.js';
import {settings, settingsChanged} from '../screens/settings/apply.js';
import {isOnline} from '../state/account.js';
import {accounts} from '../state/accounts.js';
import {button} from '../widgets/controls.js';
import {toast} from '../widgets/toast.js';
import {banner} from './banner.js';
import {keepStorage} from './storage.js';
import {register} from './versions.js';

/** Has in `localStorage` the user's answer for all accounts: `yes` or `later`. */
const ANSWER = 'wake';
/** Maximum time for a call to the relay, milliseconds. */
const timeout_ms = 15_000;

const changed = new Signal();
/** Whether the last attempt to subscribe has failed. */
let hasFailed = false;
/** Renewals run one after the other. */
let renewal = Promise.resolve();

/** @param {string} profile */
const scopeOf = (profile) => new URL(`/push/${encodeURIComponent(profile)}/`, location.origin).href;

/** Returns the registration that gets the wake-ups of the shown account, if there is one. */
export async function wakeRegistration() {
  const scope = scopeOf(session.profile);
  return (await navigator.serviceWorker.getRegistrations()).find((registration) => registration.scope === scope);
}

function state() {
  if (!('PushManager' in window && 'Notification' in window)) return 'unsupported';
  if (settings.notifications === 'off') return 'off';
  if (Notification.permission === 'denied') return 'blocked';
  if (Notification.permission !== 'granted' || localStorage.getItem(ANSWER) !== 'yes') return 'unasked';
  return hasFailed ? 'failed' : 'on';
}

/**
 * Offers wake-ups, and keeps the relay's subscription the same as the browser's.
 * @param {HTMLElement} banners
 */
export function followWakeUps(banners) {
  const decline = () => {
    localStorage.setItem(ANSWER, 'later');
    changed.emit();
  };
  const offer = banner('bell', t('wake.offer'), {label: t('wake.enable'), run: enable}, decline);
  const render = () => (offer.hidden = state() !== 'unasked' || localStorage.getItem(ANSWER) === 'later');
  banners.append(offer);
  changed.subscribe(render);
  render();
  let wanted = settings.notifications;
  settingsChanged.subscribe(() => {
    if (wanted !== settings.notifications) void renew();
    wanted = settings.notifications;
  });
  on('connected', renew);
  if (isOnline()) void renew();
}

/** Returns the row of the settings. */
export function wakeRow() {
  const element = h('div.wake');
  const render = () => {
    const now = state();
    const action = (now === 'unasked' || now === 'failed') && t(now === 'failed' ? 'message.retry' : 'wake.enable');
    fill(element, h('p.quiet', {role: 'status'}, t(`wake.${now}`)), action && button(action, enable, 'main'));
  };
  const stop = changed.subscribe(() => (element.isConnected ? render() : stop()));
  render();
  return element;
}

/** A browser asks for the permission only right after a tap. */
async function enable() {
  if ((await Notification.requestPermission()) === 'granted') {
    localStorage.setItem(ANSWER, 'yes');
    // Chromium keeps the storage of a site that may notify.
    void keepStorage();
  }
  await renew();
  const now = state();
  if (now !== 'unasked') toast(t(`wake.${now}`));
}

function renew() {
  return (renewal = renewal.then(async () => {
    const isWanted = ['on', 'failed'].includes(state());
    try {
      await unsubscribe(isWanted ? accounts.map(({profile}) => scopeOf(profile)) : []);
      if (isWanted) await subscribe();
      hasFailed = false;
    } catch {
      // The next connection tries again.
      hasFailed = true;
    }
    changed.emit();
  }));
}

async function subscribe() {
  const {endpoint, relay_key} = await call('wake_show', {timeout_ms});
  const {pushManager} = await register(scopeOf(session.profile));
  let subscription = await pushManager.getSubscription();
  const boundKey = subscription?.options.applicationServerKey;
  const isForRelay = boundKey && toBase64url(new Uint8Array(boundKey)) === relay_key;
  if (isForRelay && subscription?.endpoint === endpoint) return;
  // The relay forgets a subscription that the push service calls gone, even if the browser still has it.
  await subscription?.unsubscribe();
  subscription = await pushManager.subscribe({userVisibleOnly: true, applicationServerKey: fromBase64url(relay_key)});
  const {keys} = subscription.toJSON();
  await call('wake_set', {endpoint: subscription.endpoint, key: keys?.p256dh, secret: keys?.auth, timeout_ms});
}

/**
 * Ends subscriptions. The relay of an account that is not shown learns it from the push service.
 * @param {string[]} kept The scopes of those that stay.
 */
async function unsubscribe(kept) {
  for (const registration of await navigator.serviceWorker.getRegistrations()) {
    const {scope} = registration;
    if (!scope.startsWith(`${location.origin}/push/`) || kept.includes(scope)) continue;
    await registration.unregister();
    if (scope === scopeOf(session.profile)) await call('wake_off', {timeout_ms});
  }
}
