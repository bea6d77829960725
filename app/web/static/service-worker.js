/**
 * The service worker of the web app. It keeps one checked version of the app, passes requests for files and what other
 * apps share to the page, and answers push messages. `cargo web` puts the imported modules into this file.
 */

import {writeNote} from '../modules/notes.js';
import {answerPush, answerTap} from '../modules/push.js';
import {SITE, ownName, pathInSite} from '../modules/site.js';

const worker = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

/**
 * The files of this version, by their paths in the app's folder. `cargo web` writes them here.
 * @type {Record<string, {integrity: string, type: string}>}
 */
const FILES = {};
/** All versions share one cache, in which a file is named by its hash. So an update loads only what has changed. */
const CACHE = ownName('app');
const MODULE = 'posthouse.wasm';
/** The hosts of relays that need no TLS. */
const LOCAL = ['127.0.0.1', 'localhost', '*.localhost'];
/** The app loads no code from elsewhere, and text of others never becomes code. Relays may be anywhere. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' blob: data:",
  "media-src 'self' blob:",
  "manifest-src 'self'",
  "worker-src 'self'",
  `connect-src 'self' https: wss: ${LOCAL.map((host) => `http://${host}:* ws://${host}:*`).join(' ')}`,
  "form-action 'none'",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types workers early',
].join('; ');
/** Headers of every answer, so that they hold on any host. */
const HEADERS = {
  'content-security-policy': POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(self), geolocation=(), microphone=(self), usb=(), display-capture=(self)',
};

/** @param {string} path */
const keyOf = (path) => new URL(`${path}?${encodeURIComponent(FILES[path].integrity)}`, SITE).href;

/** The account whose wake-ups this registration gets. The registration without one serves the app. */
const profile = decodeURIComponent(/^push\/(.+)\/$/.exec(worker.registration.scope.slice(SITE.length))?.[1] ?? '');
/** Maximum time for which shared content waits for the page, milliseconds. Browsers allow an event five minutes. */
const SHARE_TIME = 240_000;

/**
 * What another app has shared. It is only in memory, because nothing outside the vault is encrypted.
 * @type {{content: {text: string, files: File[]}, release: () => void} | null}
 */
let shared = null;

worker.addEventListener('notificationclick', (event) => event.waitUntil(answerTap(event.notification)));
if (profile) {
  const moduleFile = {integrity: FILES[MODULE].integrity, find: () => caches.match(keyOf(MODULE), {cacheName: CACHE})};
  worker.addEventListener('push', (event) => event.waitUntil(answerPush(profile, moduleFile)));
} else {
  // It fails, and the last version stays, if a file is missing or has another hash.
  worker.addEventListener('install', (event) => event.waitUntil(Promise.all(Object.keys(FILES).map(stored))));
  worker.addEventListener('activate', (event) =>
    event.waitUntil(Promise.all([writeNote('active', FILES[MODULE].integrity), deleteOthers()])),
  );
  worker.addEventListener('fetch', onFetch);
  worker.addEventListener('message', ({data, ports}) => {
    if (data === 'activate') void worker.skipWaiting();
    if (data !== 'shared') return;
    ports[0].postMessage(shared?.content ?? null);
    shared?.release();
  });
}

/** @param {FetchEvent} event */
function onFetch(event) {
  const path = pathInSite(event.request.url);
  // The request goes to the network with its own copy. This one would stay until a garbage collection, for which this
  // worker gives no cause: a whole file would pile up in memory. Not during the event, because a browser may refuse
  // to send a request whose body was used.
  if (event.request.method === 'PUT') setTimeout(() => event.request.body?.cancel().catch(() => undefined));
  if (path === null) return;
  if (path === 'share' && event.request.method === 'POST') return event.respondWith(keepShared(event));
  if (event.request.method !== 'GET') return;
  if (path.startsWith('files/')) event.respondWith(fromPages(path, event.request));
  else if (Object.hasOwn(FILES, path)) event.respondWith(ofApp(path));
}

/**
 * Keeps what another app shares, and leads to the page, which takes it.
 * @param {FetchEvent} event
 */
async function keepShared(event) {
  // A share of the system comes from no page. A site can hide where it comes from, but the person chooses the chat.
  const {referrer} = event.request;
  if (referrer.startsWith('http') && new URL(referrer).origin !== location.origin) return Response.redirect(SITE, 303);
  const form = await event.request.formData().catch(() => new FormData());
  const texts = ['title', 'text', 'url'].map((name) => form.get(name)).filter((text) => typeof text === 'string');
  // Apps often repeat the title or the link in the text.
  const isRepeated = (/** @type {string} */ text) => texts.some((other) => other !== text && other.includes(text));
  const text = [...new Set(texts)].filter((part) => part && !isRepeated(part)).join('\n');
  const files = form.getAll('files').flatMap((file) => (file instanceof File && file.name ? [file] : []));
  shared?.release();
  if (text || files.length > 0) event.waitUntil(holdShared({text, files}));
  return Response.redirect(`${SITE}#share`, 303);
}

/**
 * Resolves when the content was taken, or has waited too long.
 * @param {{text: string, files: File[]}} content
 */
function holdShared(content) {
  return new Promise((resolve) => {
    const release = () => {
      clearTimeout(timer);
      resolve((shared = null));
    };
    const timer = setTimeout(release, SHARE_TIME);
    shared = {content, release};
  });
}

/**
 * Returns a file of this version. It is loaded if the cache lacks it.
 * @param {string} path
 */
async function stored(path) {
  const cache = await caches.open(CACHE);
  const known = await cache.match(keyOf(path));
  if (known) return known;
  // The browser may still have the last version's file, because some hosts let it keep files for minutes.
  const {body} = await fetch(path, {integrity: FILES[path].integrity, cache: 'reload'});
  const loaded = new Response(body, {headers: {'content-type': FILES[path].type}});
  await cache.put(keyOf(path), loaded.clone());
  return loaded;
}

/** @param {string} path */
async function ofApp(path) {
  const response = await stored(path);
  // A browser keeps the compiled code only for a response that comes from the cache unchanged.
  if (!['index.html', 'worker.js'].includes(path)) return response;
  return new Response(response.body, {headers: {...HEADERS, 'content-type': FILES[path].type}});
}

async function deleteOthers() {
  // A version that waits has its files here, too.
  if (worker.registration.waiting || worker.registration.installing) return;
  const [cache, own] = [await caches.open(CACHE), Object.keys(FILES).map(keyOf)];
  for (const key of await cache.keys()) if (!own.includes(key.url)) await cache.delete(key);
}

/**
 * Returns a file of a message. Only the page whose secret is in the path has it.
 * @param {string} path
 * @param {Request} request
 */
async function fromPages(path, request) {
  const range = request.headers.get('range');
  const file = {path: `/${path}${new URL(request.url).search}`, headers: range ? {range} : {}};
  // This worker also controls other pages in the app's folder and below it, which would never answer.
  const pages = (await worker.clients.matchAll()).filter(({url}) => pathInSite(url) === 'index.html');
  const answers = pages.map((page) => fromPage(page, file));
  return Promise.any(answers).catch(() => new Response(null, {status: 404, headers: HEADERS}));
}

/**
 * @param {Client} page
 * @param {object} file
 */
async function fromPage(page, file) {
  const {port1: port, port2} = new MessageChannel();
  /** @type {<Message>() => Promise<Message>} */
  const next = () => new Promise((resolve) => (port.onmessage = ({data}) => resolve(data)));
  page.postMessage({file}, [port2]);
  /** @type {{status: number, headers: [string, string][]} | null} */
  const head = await next();
  if (!head) throw new Error('not of this page');
  const body = new ReadableStream({
    async pull(controller) {
      port.postMessage('next');
      /** @type {Uint8Array | 'failed' | null} */
      const part = await next();
      if (part === 'failed') throw new Error('the file ends early');
      return part ? controller.enqueue(part) : controller.close();
    },
    cancel: () => port.postMessage('cancel'),
  });
  /** @type {[string, string][]} */
  const headers = [...head.headers, ...Object.entries(HEADERS), ['cache-control', 'no-store']];
  return new Response(body, {status: head.status, headers});
}
