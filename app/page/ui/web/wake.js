/**
 * Wake-ups by Web Push. A subscription is bound to the key of one relay, so each account has its own registration of
 * the service worker.
 */

import {call, on, session} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fromBase64url, toBase64url} from '../lib/base64url.js';
import {fill, h} from '../lib/dom.js';
import {Signal} from '../lib/signal.js';
import {ownRegistrations, ownStorage, siteUrl} from '../lib/site.js';
import {isTouch} from '../lib/touch.js';
import {settings, settingsChanged} from '../screens/settings/apply.js';
import {isOnline} from '../state/account.js';
import {accounts} from '../state/accounts.js';
import {calls, callsChanged, inCallChanged, isInCall, isIncoming} from '../state/calls.js';
import {button} from '../widgets/controls.js';
import {toast} from '../widgets/toast.js';
import {banner} from './banner.js';
import {quietHours, quietHoursChanged, quietHoursRows} from './quiet-hours.js';
import {keepStorage} from './storage.js';
import {register} from './versions.js';

/** Has in `localStorage` the user's answer for all accounts: `yes` or `later`. */
const ANSWER = 'wake';
/** Has in `localStorage` the scopes of the registrations that get a push message for each message. */
const COMPLETE = 'wake-complete';
/** Maximum time for a call to the relay, milliseconds. */
const timeout_ms = 15_000;

const changed = new Signal();
/** Whether the last attempt to subscribe has failed. */
let hasFailed = false;
/** Whether the browser permitted push messages at the last renewal. iOS may deny that in `Notification.permission`. */
let isPermitted = true;
/** Renewals run one after the other. */
let renewal = Promise.resolve();

/** The beginning of the scopes of the registrations that get wake-ups. */
const SCOPES = siteUrl('push/');
/** @param {string} profile */
const scopeOf = (profile) => `${SCOPES}${encodeURIComponent(profile)}/`;

async function wakeRegistrations() {
  return (await ownRegistrations()).filter(({scope}) => scope.startsWith(SCOPES));
}

/**
 * Returns the registration that gets the wake-ups of an account, if there is one.
 * @param {string} profile
 */
export async function wakeRegistration(profile) {
  return (await wakeRegistrations()).find(({scope}) => scope === scopeOf(profile));
}

/**
 * Lets the program rest while a phone hides the app, if push messages take the place of its connections. A phone soon
 * freezes the app, and the relay would hold them back until it notices that.
 * @param {(isWanted: boolean) => void} rest
 */
export function restWhileHidden(rest) {
  const isComplete = () => accounts.every(({profile}) => completeScopes().includes(scopeOf(profile)));
  // No push message follows for a call that has begun to ring.
  const isBusy = () => isInCall() || calls.calls.some(isIncoming);
  const update = () => rest(document.hidden && isTouch() && !isBusy() && state() === 'on' && isComplete());
  document.addEventListener('visibilitychange', update);
  for (const signal of [changed, inCallChanged, callsChanged]) signal.subscribe(update);
}

export const forgetWakeAnswer = () => ownStorage.removeItem(ANSWER);

/** @param {string} profile */
export const forgetSubscription = (profile) => noteComplete(scopeOf(profile), false);

const completeScopes = () => ownStorage.getItem(COMPLETE)?.split(' ') ?? [];

/**
 * Remembers a relay's answer, because the page can ask only the relay of the account that it shows.
 * @param {string} scope
 * @param {boolean} isComplete
 */
function noteComplete(scope, isComplete) {
  const scopes = [...completeScopes().filter((other) => other !== scope), ...(isComplete ? [scope] : [])];
  if (scopes.length > 0) ownStorage.setItem(COMPLETE, scopes.join(' '));
  else ownStorage.removeItem(COMPLETE);
}

function state() {
  if (!('PushManager' in window && 'Notification' in window)) return 'unsupported';
  if (settings.notifications === 'off') return 'off';
  if (Notification.permission === 'denied') return 'blocked';
  if (!isPermitted || ownStorage.getItem(ANSWER) !== 'yes') return 'unasked';
  return hasFailed ? 'failed' : 'on';
}

/**
 * Offers wake-ups, and keeps the relay's subscription the same as the browser's.
 * @param {HTMLElement} banners
 */
export function followWakeUps(banners) {
  const decline = () => {
    ownStorage.setItem(ANSWER, 'later');
    changed.emit();
  };
  const offer = banner('bell', t('wake.offer'), {label: t('wake.enable'), run: enable}, decline);
  const render = () => (offer.hidden = state() !== 'unasked' || ownStorage.getItem(ANSWER) === 'later');
  banners.append(offer);
  changed.subscribe(render);
  render();
  let wanted = settings.notifications;
  settingsChanged.subscribe(() => {
    if (wanted !== settings.notifications) void renew();
    wanted = settings.notifications;
  });
  quietHoursChanged.subscribe(renew);
  on('connected', renew);
  if (isOnline()) void renew();
  void updateRegistrations();
}

/** Returns the rows of the settings. */
export function wakeRows() {
  const element = h('div.wake');
  const render = () => {
    const now = state();
    const action = (now === 'unasked' || now === 'failed') && t(now === 'failed' ? 'message.retry' : 'wake.enable');
    fill(element, h('p.quiet', {role: 'status'}, t(`wake.${now}`)), action && button(action, enable, 'main'));
  };
  const stop = changed.subscribe(() => (element.isConnected ? render() : stop()));
  render();
  return [element, quietHoursRows()];
}

/** A browser asks for the permission only right after a tap. */
async function enable() {
  if ((await Notification.requestPermission()) === 'granted') {
    ownStorage.setItem(ANSWER, 'yes');
    // Chromium keeps the storage of a site that may notify.
    void keepStorage();
  }
  await renew();
  const now = state();
  if (now !== 'unasked') toast(t(`wake.${now}`));
}

/** They are not updated with the app, and can read the vault only if they have its version. */
async function updateRegistrations() {
  if ((await navigator.serviceWorker.ready).waiting) return;
  // It fails without a network.
  for (const registration of await wakeRegistrations()) registration.update().catch(() => undefined);
}

/** Only the user ends a subscription, by turning notifications off or by removing an account. */
function renew() {
  return (renewal = renewal.then(async () => {
    try {
      await unsubscribe(state() === 'off' ? [] : accounts.map(({profile}) => scopeOf(profile)));
      isPermitted = state() !== 'unsupported' && (await hasPermission());
      if (['on', 'failed'].includes(state())) await subscribe();
      hasFailed = false;
    } catch {
      // The next connection tries again.
      hasFailed = true;
    }
    changed.emit();
  }));
}

async function hasPermission() {
  if (Notification.permission === 'granted') return true;
  const {pushManager} = await navigator.serviceWorker.ready;
  return (await pushManager.permissionState({userVisibleOnly: true})) === 'granted';
}

async function subscribe() {
  let wake = await call('wake_show', {timeout_ms});
  const {pushManager} = await register(scopeOf(session.profile));
  let subscription = await pushManager.getSubscription();
  const boundKey = subscription?.options.applicationServerKey;
  const isForRelay = boundKey && toBase64url(new Uint8Array(boundKey)) === wake.relay_key;
  // The relay forgets a subscription that the push service calls gone, even if the browser still has it.
  if (!subscription || !isForRelay || subscription.endpoint !== wake.endpoint) {
    forgetSubscription(session.profile);
    await subscription?.unsubscribe();
    const applicationServerKey = fromBase64url(wake.relay_key);
    subscription = await pushManager.subscribe({userVisibleOnly: true, applicationServerKey});
  }
  const [{endpoint}, {keys}, period] = [subscription, subscription.toJSON(), quietHours()];
  // The relay keeps quiet hours in UTC, so a journey or summer time makes them wrong.
  if (endpoint !== wake.endpoint || !wake.each || wake.quiet_hours.join() !== period) {
    const quiet = period ? [period] : undefined;
    wake = await call('wake_set', {endpoint, key: keys?.p256dh, secret: keys?.auth, each: true, quiet, timeout_ms});
  }
  noteComplete(scopeOf(session.profile), wake.each);
}

/**
 * Ends subscriptions. The relay of an account that is not shown learns it from the push service.
 * @param {string[]} kept The scopes of those that stay.
 */
async function unsubscribe(kept) {
  for (const registration of await wakeRegistrations()) {
    if (kept.includes(registration.scope)) continue;
    noteComplete(registration.scope, false);
    await registration.unregister();
    if (registration.scope === scopeOf(session.profile)) await call('wake_off', {timeout_ms});
  }
}
