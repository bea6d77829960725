/** Notifications while the app runs hidden, the badge on its icon, and what a tap on a notification opens. */

/** @import {Shell} from '../screens/shell.js' */

import {notified, on, session} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {chats} from '../state/account.js';
import {accounts, accountsChanged, showAccount} from '../state/accounts.js';
import {newestUnread} from '../state/chats.js';
import {wakeRegistration} from './wake.js';

/** Marks in `sessionStorage` that the page was loaded for a tap on a notification. */
export const TAPPED = 'tapped';
/** Time after a tap in which the message may still arrive, milliseconds. */
const ARRIVAL_TIME = 30_000;

let isCaughtUp = false;
on('caught-up', () => (isCaughtUp = true));
on('disconnected', () => (isCaughtUp = false));

/** Shows the notifications and the badge of all accounts. */
export function showNotifications() {
  notified.subscribe(async ({profile, chat, title, text}) => {
    if (window.Notification?.permission !== 'granted') return;
    const options = {
      body: text,
      icon: '/icon-180.png',
      tag: `${profile}/${chat}`,
      renotify: true,
      data: {profile, chat},
    };
    await (await navigator.serviceWorker.ready).showNotification(title, options);
  });
  accountsChanged.subscribe(() => showBadge().catch(() => undefined));
}

async function showBadge() {
  const unread = accounts.reduce((sum, account) => sum + account.unread, 0);
  // A browser may refuse it to an app that is not installed.
  navigator.setAppBadge?.(unread).catch(() => undefined);
  // The service worker cannot open the vault. This is all that it knows at a wake-up.
  await (await caches.open('wake')).put('/wake', Response.json({text: t('notification'), unread}));
}

/**
 * Answers taps on notifications, and closes those whose chat has been read.
 * @param {Shell} shell
 */
export function followNotifications(shell) {
  navigator.serviceWorker.addEventListener('message', ({data}) => data.tapped && open(shell, data.tapped));
  if (sessionStorage.getItem(TAPPED) !== null) openNewest(shell);
  sessionStorage.removeItem(TAPPED);

  const unreadKeys = () => chats.all.filter(({unread}) => unread > 0).map(({key}) => key);
  let unread = unreadKeys();
  chats.changed.subscribe(() => {
    // Also on another device.
    for (const key of unread) if (!chats.find(key)?.unread) void closeNotification(key);
    unread = unreadKeys();
  });
  const closeSeen = () => {
    if (document.hidden) return;
    void closeNotification(chats.openKey);
    if (isCaughtUp) void wakeRegistration().then(close);
  };
  shell.chatShown.subscribe(closeSeen);
  addEventListener('focus', closeSeen);
  on('caught-up', closeSeen);
  closeSeen();
}

/** @param {string} chat */
const closeNotification = async (chat) => close(await navigator.serviceWorker.ready, `${session.profile}/${chat}`);

/**
 * @param {ServiceWorkerRegistration | undefined} registration
 * @param {string} [tag]
 */
async function close(registration, tag) {
  for (const notification of (await registration?.getNotifications?.({tag})) ?? []) notification.close();
}

/**
 * @param {Shell} shell
 * @param {{profile: string, chat?: string}} tapped A wake-up names no chat.
 */
async function open(shell, {profile, chat}) {
  if (profile !== session.profile) {
    sessionStorage.setItem(TAPPED, '');
    await showAccount(profile);
  } else if (chat && chats.find(chat)) shell.openChat(chat);
  else openNewest(shell);
}

/**
 * Opens the chat with the newest unread message, once that has arrived. It gives up when the user does something.
 * @param {Shell} shell
 */
function openNewest(shell) {
  const wanted = new AbortController();
  const stop = () => wanted.abort();
  const look = async () => {
    await chats.load().catch(() => undefined);
    const chat = newestUnread(chats.all);
    if (!chat || wanted.signal.aborted) return;
    stop();
    shell.openChat(chat.key);
  };
  wanted.signal.addEventListener('abort', on('caught-up', look));
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, stop, {signal: wanted.signal});
  setTimeout(stop, ARRIVAL_TIME);
  if (isCaughtUp) void look();
}
