/** Notifications while the app runs hidden, the badge on its icon, and the closing of notifications that were seen. */

/** @import {Notice} from '../api/connection.js' */
/** @import {Shell} from '../screens/shell.js' */

import {connectionClosed, notified, on, restarted, session} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {ownRegistrations, siteUrl} from '../lib/site.js';
import {chats} from '../state/account.js';
import {accounts, accountsChanged} from '../state/accounts.js';
import {isQuiet} from '../state/quiet-hours.js';
import {writeNote} from './notes.js';
import {quietHours} from './quiet-hours.js';
import {wakeRegistration} from './wake.js';

/** Time in which the app gets the messages of a chat that a push message has announced, milliseconds. */
const CATCH_UP_TIME = 5000;

let caughtUp = false;
on('caught-up', () => (caughtUp = true));
on('connected', () => (caughtUp = false));
on('disconnected', () => (caughtUp = false));
/** Returns whether everything that waited at the relay has arrived. */
export const isCaughtUp = () => caughtUp;

/**
 * When the app has last replaced a notification of the service worker, by its tag.
 * @type {Map<string, number>}
 */
const replaced = new Map();
/**
 * The notifications that this page has shown for calls that ring, by tag.
 * @type {Map<string, Notification>}
 */
const ringing = new Map();
/** Chromium forgets a notification that is listed while it is being shown, so changes run one after the other. */
let lastChange = Promise.resolve();

/** @param {() => Promise<void>} change It fails without the permission. */
function inTurn(change) {
  lastChange = lastChange.then(change).catch(() => undefined);
}

/** Shows the notifications and the badge of all accounts. */
export function showNotifications() {
  // Only this page would withdraw them, and it has no time to look them up when it goes away.
  addEventListener('pagehide', stopAllRinging);
  // A worker that is gone does not say when its calls end.
  for (const signal of [restarted, connectionClosed]) signal.subscribe(() => inTurn(async () => stopAllRinging()));
  notified.subscribe((notice) => {
    if (notice.kind === 'ring-ended') stopRinging(notice);
    else if (!isQuiet(quietHours(), new Date())) inTurn(() => show(notice));
  });
  accountsChanged.subscribe(showBadge);
  // The service worker has counted what has arrived now.
  on('caught-up', showBadge);
}

/** @param {Notice} notice */
async function show({profile, kind, chat, title, text}) {
  // A tag counts only within its registration. With the one that gets the push messages, a chat has one notification.
  const registration = (await wakeRegistration(profile)) ?? (await navigator.serviceWorker.ready);
  const tag = `${profile}/${chat}`;
  for (const old of await registration.getNotifications({tag})) {
    if (old.data?.isPushed) replaced.set(tag, Date.now());
    // Safari keeps the earlier notification with a tag, and Firefox replaces it without a sound.
    if (!('renotify' in old)) old.close();
  }
  const rings = kind === 'ring';
  const silent = !rings && Date.now() - (replaced.get(tag) ?? 0) < CATCH_UP_TIME;
  const icon = siteUrl('icon-180.png');
  const options = {body: text, icon, tag, silent, renotify: !silent, requireInteraction: rings};
  await registration.showNotification(title, {...options, data: {profile, chat, rings}});
  ringing.delete(tag);
  if (rings) for (const shown of await registration.getNotifications({tag})) ringing.set(tag, shown);
}

/** @param {Notice} notice */
function stopRinging({profile, chat}) {
  closeWhere((data) => data.rings && data.chat === chat, profile);
  // Closing it again could close a later notification with the same tag.
  inTurn(async () => void ringing.delete(`${profile}/${chat}`));
}

function stopAllRinging() {
  for (const notification of ringing.values()) notification.close();
  ringing.clear();
}

function showBadge() {
  const unread = accounts.reduce((sum, account) => sum + account.unread, 0);
  // A browser may refuse it to an app that is not installed.
  navigator.setAppBadge?.(unread).catch(() => undefined);
  // The service worker needs these even if it cannot read the vault.
  void writeNote('wake', {text: t('notification'), noNews: t('notification.none'), unread});
}

/**
 * Closes the notifications of chats that have been read, and those of push messages once the app is in view.
 * @param {Shell} shell
 */
export function closeSeenNotifications(shell) {
  const unreadKeys = () => chats.all.filter(({unread}) => unread > 0).map(({key}) => key);
  let unread = unreadKeys();
  chats.changed.subscribe(() => {
    // Also on another device.
    const read = unread.filter((key) => !chats.find(key)?.unread);
    if (read.length > 0) closeWhere(({chat}) => read.includes(chat));
    unread = unreadKeys();
  });
  const closeSeen = () => {
    // Those of version 0.3.0 name no chat.
    if (!document.hidden) closeWhere(({chat, isPushed}) => chat === chats.openKey || (caughtUp && (isPushed || !chat)));
  };
  shell.chatShown.subscribe(closeSeen);
  addEventListener('focus', closeSeen);
  on('caught-up', closeSeen);
  navigator.serviceWorker.addEventListener('message', ({data}) => data.pushed && document.hasFocus() && closeSeen());
  closeSeen();
}

/**
 * Closes notifications of an account, by default of the shown one.
 * @param {(data: {chat: string, isPushed?: boolean, rings?: boolean}) => boolean | undefined} isSeen
 */
function closeWhere(isSeen, profile = session.profile) {
  inTurn(async () => {
    for (const registration of await ownRegistrations())
      for (const notification of await registration.getNotifications())
        if (notification.data?.profile === profile && isSeen(notification.data)) notification.close();
  });
}
