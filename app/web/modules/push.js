/**
 * Answers push messages, which have no content, and taps on notifications. Each push message must show a notification,
 * because WebKit ends all subscriptions of an origin at the third one that does not.
 */

/** @import {ModuleFile, News} from '../modules/peek.js' */

import {readNote, writeNote} from '../modules/notes.js';
import {Peek} from '../modules/peek.js';
import {ownName, pathInSite} from '../modules/site.js';

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

/** Time after a push message at which "New message" is shown instead of waiting any longer, milliseconds. */
const PEEK_TIME = 8000;
/**
 * Pause between two peeks while a call rings, milliseconds. No push message tells that the call has ended. Each peek
 * logs in, and the phones of a group may share the limit of one address.
 */
const RING_PAUSE = 10_000;
/** Time after which a call is no longer followed, milliseconds. Chromium ends a push event after 90 seconds. */
const MAX_RING_TIME = 70_000;
/** The tag of "New message". */
const FALLBACK = 'wake';
/** The tag of the notification that says that there is nothing new. */
const NO_NEWS = 'no-news';

/** @typedef {{profile: string, chat?: string, rings?: boolean}} Subject */
/** @typedef {{title: string, body: string, tag: string, data: Subject}} Content */
/** @typedef {{text: string, noNews?: string, unread: number, pushed?: Record<string, number>}} AppNote */

/** Push messages are answered one after the other, so that no message is announced twice. */
let lastWork = /** @type {Promise<unknown>} */ (Promise.resolve());
/**
 * Stands for the push message whose answer follows the ringing calls.
 * @type {symbol | undefined}
 */
let follower;

/**
 * @param {string} profile
 * @param {ModuleFile} moduleFile
 */
export async function answerPush(profile, moduleFile) {
  await look(profile, moduleFile, {isPush: true});
  const until = Date.now() + MAX_RING_TIME;
  // The newest push message takes over, because it has the most time left.
  const own = (follower = Symbol());
  const isFollowing = async () => follower === own && (await inTurn(ringing)).length > 0;
  while (await isFollowing()) {
    if (Date.now() >= until) return inTurn(() => giveUpRinging(profile));
    await new Promise((resolve) => setTimeout(resolve, RING_PAUSE));
    if (await isFollowing()) await look(profile, moduleFile, {isPush: false});
  }
}

/**
 * @template Result
 * @param {() => Promise<Result>} work
 */
function inTurn(work) {
  const result = lastWork.then(work, work);
  lastWork = result;
  return result;
}

/**
 * Peeks, and shows the result. Only after a push message must something be shown.
 * @param {string} profile
 * @param {ModuleFile} moduleFile
 * @param {{isPush: boolean}} cause
 */
function look(profile, moduleFile, {isPush}) {
  const timer = new AbortController();
  /** @type {Promise<never>} */
  const late = new Promise((_, reject) => timer.signal.addEventListener('abort', () => reject(timer.signal.reason)));
  late.catch(() => undefined);
  const timeout = setTimeout(() => timer.abort(new Error('the time is over')), PEEK_TIME);
  return inTurn(async () => {
    const peek = new Peek(profile);
    const outcome = await Promise.race([peek.run(moduleFile, timer.signal), late])
      .then((news) => showNews(profile, news, isPush))
      .catch((error) => (error instanceof Error ? error : new Error(String(error))));
    clearTimeout(timeout);
    if (outcome instanceof Error && isPush) await showFallback(profile);
    await setBadge(profile, outcome);
    // An app that is in view closes what it shows itself.
    for (const page of await pages()) page.postMessage({pushed: profile});
    await peek.finish(outcome);
  });
}

/** Returns the notifications of this worker for calls that ring. The running app looks after its own. */
const ringing = async () => (await displayed()).filter(({data}) => data?.rings && data.isPushed);

/**
 * Replaces them when no peek has found out what became of their calls.
 * @param {string} profile
 */
async function giveUpRinging(profile) {
  for (const notification of await ringing()) notification.close();
  await showFallback(profile);
}

/** @param {Notification} notification */
export async function answerTap(notification) {
  const {profile, chat} = notification.data;
  notification.close();
  // iOS may ignore the address, and the browser's history would keep the chat.
  await writeNote('tapped', {profile, chat, time: Date.now()});
  // The one that had the focus last is the first.
  const open = await pages();
  const isRunning = (await navigator.locks.query()).held?.some(({name}) => name === ownName('tab'));
  if (!isRunning || !open[0]) {
    return worker.clients.openWindow(new URL(`./#${new URLSearchParams({open: profile})}`, location.href));
  }
  for (const page of open) page.postMessage({tapped: {profile, chat}});
  return open[0].focus();
}

/** Returns the tabs of this app. The origin may have other pages. */
async function pages() {
  const all = await worker.clients.matchAll({type: 'window', includeUncontrolled: true});
  return all.filter(({url}) => pathInSite(url) === 'index.html');
}

/**
 * Shows one notification for each chat with news, and brings the others up to date. Only news and ringing calls make
 * a sound.
 * @param {string} profile
 * @param {News} news
 * @param {boolean} isPush
 */
async function showNews(profile, news, isPush) {
  const before = await displayed();
  const tagOf = (/** @type {string} */ chat) => `${profile}/${chat}`;
  const contents = news.chats.map(({chat, title, text, rings}) => ({
    title,
    body: text,
    tag: tagOf(chat),
    data: {profile, chat, rings},
  }));
  let hasShown = false;
  for (const [at, content] of contents.entries()) {
    const [{is_new, rings}, old] = [news.chats[at], before.find(({tag}) => tag === content.tag)];
    // A notification has no ring tone, so its sound is repeated where that adds no further banner.
    const sounds = is_new || (rings && old !== undefined && 'renotify' in old);
    // The message may have been edited or deleted, or the call may have ended.
    if (!sounds && (!old || old.body === content.body)) continue;
    await show(content, !sounds, before);
    hasShown = true;
  }
  const hasNews = news.chats.some(({is_new}) => is_new);
  const isObsolete = (/** @type {Notification} */ {tag, data}) => {
    if (data?.rings && data.isPushed) return contents.every((content) => content.tag !== tag);
    return tag === FALLBACK ? hasNews : news.settled.some((chat) => tag === tagOf(chat));
  };
  if (news.is_unexplained) await showFallback(profile);
  else if (!hasShown && isPush) {
    // The message of this push has been announced already, or read on another device.
    const repeated = before.findLast((old) => old.tag !== NO_NEWS && !isObsolete(old)) ?? contents.at(-1);
    const body = (await readAppNote()).noNews ?? 'No new messages';
    await show(repeated ?? {title: 'Posthouse', body, tag: NO_NEWS, data: {profile}}, true, before);
  }
  for (const notification of before.filter(isObsolete)) notification.close();
  return news;
}

/** @param {string} profile */
async function showFallback(profile) {
  const {text: body} = await readAppNote();
  await show({title: 'Posthouse', body, tag: FALLBACK, data: {profile}}, false, await displayed());
}

/** @returns {Promise<AppNote>} */
const readAppNote = async () => (await readNote('wake')) ?? {text: 'New message', unread: 0};

const displayed = () => worker.registration.getNotifications().catch(() => []);

/**
 * @param {Content} content
 * @param {boolean} silent
 * @param {Notification[]} before
 */
function show({title, body, tag, data}, silent, before) {
  // Safari keeps the earlier notification with a tag, and Firefox replaces it without a sound.
  for (const old of before) if (old.tag === tag ? !('renotify' in old) : old.tag === NO_NEWS) old.close();
  const icon = new URL('icon-180.png', location.href).href;
  const options = {body, icon, tag, silent, renotify: !silent, requireInteraction: data.rings === true};
  return worker.registration.showNotification(title, {...options, data: {...data, isPushed: true}});
}

/**
 * Adds the chats that have become unread to those that the app has counted.
 * @param {string} profile
 * @param {News | Error} outcome
 */
async function setBadge(profile, outcome) {
  const app = await readAppNote();
  const count =
    outcome instanceof Error ? app.pushed?.[profile] || 1 : outcome.chats.filter((chat) => chat.is_uncounted).length;
  const pushed = {...app.pushed, [profile]: count};
  await writeNote('wake', {...app, pushed});
  const total = Object.values(pushed).reduce((sum, count) => sum + count, app.unread);
  await navigator.setAppBadge?.(total).catch(() => undefined);
}
