/** The connection to the program: JSON-RPC calls and events, typed by the definitions that the Rust code generates. */

/** @import {Events, Methods} from '#api' */

import {Signal} from '../lib/signal.js';
import {sleep} from '../lib/timing.js';
import {CallError} from './call-error.js';

/**
 * @template {keyof Methods} Method
 * @typedef {Methods[Method]['params']} Params
 */

/**
 * @template {keyof Methods} Method
 * @typedef {Methods[Method]['result']} Result
 */

/**
 * The parameters of a call. They may be left out if none is required.
 * @template {keyof Methods} Method
 * @typedef {{} extends Params<Method> ? [params?: Params<Method>] : [params: Params<Method>]} Arguments
 */

/**
 * What the program says when the page connects.
 * @typedef {object} Session
 * @property {string} files The secret part of the URLs of files.
 * @property {string} profile The profile of the account that the page shows.
 * @property {string | null} show The chat or invite link of the start, or the chat that was open before a reload.
 */

/**
 * A request for a file: a POST if it has a body, otherwise a GET.
 * @typedef {object} Upload
 * @property {string} path
 * @property {Blob} [body]
 * @property {Record<string, string>} [headers]
 * @property {(bytes: number) => void} [onProgress]
 * @property {AbortSignal} [signal]
 */

/** @typedef {{session: Session, send(message: string): void, request(upload: Upload): Promise<Response>}} Program */

/**
 * The program has `ended`, the web app has `moved` to another tab, or its worker has `failed` again and again.
 * @typedef {'ended' | 'moved' | 'failed'} End
 */

/**
 * @typedef {object} Listener
 * @property {(message: string) => void} onMessage
 * @property {() => void} onRestart
 * @property {(end: End, cause?: string) => void} onClose
 */

/** @typedef {'news' | 'ring' | 'ring-ended'} NoticeKind */
/** @typedef {{profile: string, kind: NoticeKind, chat: string, title: string, text: string}} Notice */
/** @typedef {{id: number, result?: unknown, error?: {message: string, data?: {code: string}}}} Answer */
/** @typedef {{method: 'event', params: {type: string}} | {method: 'notify', params: Notice}} Notification */

/** The `timeout_ms` of a call that returns as soon as its work is stored, without waiting for the relay. */
export const NO_WAIT = 1;

/** Maximum time for which `answersTo` waits, milliseconds. */
const LAST_CALLS = 3000;

/** Methods that would have their effect twice if they were repeated, beside the steps of the first run. */
const UNREPEATABLE = [
  'call_join',
  'call_start',
  'desktop.add_account',
  'desktop.delete_account',
  'desktop.import',
  'desktop.recover',
  'desktop.sign_out',
  'device_confirm',
  'device_link',
  'device_offer_confirm',
  'forward',
  'poll',
  'report',
  'room_create',
  'room_link',
];
const isUnrepeatable = (/** @type {string} */ method, /** @type {{}} */ params) =>
  UNREPEATABLE.includes(method) || method.startsWith('setup.') || (method === 'send' && !('key' in params));

/**
 * Fires when the connection is over for good.
 * @type {Signal<{end: End, cause?: string}>}
 */
export const connectionClosed = new Signal();
/** Fires when the worker of the web app has been started again. */
export const restarted = new Signal();
/**
 * Fires when the web app is to show a notification.
 * @type {Signal<Notice>}
 */
export const notified = new Signal();

/** @type {Session} */
export const session = {files: '', profile: '', show: null};

/** @type {Program | null} */
let program = null;
let nextId = 1;
/** @type {Map<number, {method: string, params: {}, resolve(result: unknown): void, reject(error: Error): void}>} */
const pending = new Map();
/** @type {Signal<{type: string}>} */
const events = new Signal();
const answered = new Signal();
/** @type {Params<'desktop.focus'>} */
const view = {focused: false};

/**
 * Connects. Resolves when the program has accepted this page.
 * @template {Program} Opened
 * @param {(profile: string | null, listener: Listener) => Promise<Opened>} open
 */
export async function connect(open) {
  const profile = sessionStorage.getItem('next');
  sessionStorage.removeItem('next');
  const opened = await open(profile, {onMessage, onRestart, onClose});
  program = opened;
  Object.assign(session, opened.session);
  return opened;
}

/** @param {string} text */
function onMessage(text) {
  /** @type {Notification | Answer} */
  const message = JSON.parse(text);
  if (!('method' in message)) settle(message);
  else if (message.method === 'notify') notified.emit(message.params);
  else events.emit(message.params);
}

/** Repeats the calls that have no answer, in their order. */
function onRestart() {
  reportView({});
  for (const [id, {method, params}] of [...pending]) {
    if (isUnrepeatable(method, params)) settle({id, error: {message: '', data: {code: 'interrupted'}}});
    else send({id, method, params});
  }
  // What was stored last may not have been reported.
  events.emit({type: 'caught-up'});
  restarted.emit();
}

/** @type {Listener['onClose']} */
function onClose(end, cause) {
  program = null;
  for (const {reject} of pending.values()) reject(new CallError('interrupted'));
  pending.clear();
  connectionClosed.emit({end, cause});
}

/**
 * Puts or gets a file.
 * @param {Upload} upload
 */
export const request = (upload) => program?.request(upload) ?? Promise.reject(new TypeError('not connected'));

/**
 * Chooses the account that the page shows after its next reload.
 * @param {string} profile
 */
export function chooseProfile(profile) {
  sessionStorage.setItem('previous', session.profile);
  sessionStorage.setItem('next', profile);
}

/** Returns the profile that this window has shown before, or an empty string. */
export const previousProfile = () => sessionStorage.getItem('previous') ?? '';

/**
 * Runs an action, and waits for the answers to the calls that it makes. A reload would interrupt them.
 * @param {() => void} action
 */
export async function answersTo(action) {
  const first = nextId;
  action();
  const end = nextId;
  const isDone = () => ![...pending.keys()].some((id) => id >= first && id < end);
  if (isDone()) return;
  await Promise.race([
    new Promise((resolve) => answered.subscribe(() => isDone() && resolve(null))),
    sleep(LAST_CALLS),
  ]);
}

/**
 * Calls a method. Rejects with a `CallError`.
 * @template {keyof Methods} Method
 * @param {Method} method
 * @param {Arguments<Method>} rest
 * @returns {Promise<Result<Method>>}
 */
export function call(method, ...rest) {
  return new Promise((resolve, reject) => {
    const [id, params] = [nextId++, rest[0] ?? {}];
    if (send({id, method, params})) pending.set(id, {method, params, resolve, reject});
    else reject(new CallError('interrupted'));
  });
}

/**
 * Calls a method whose result does not matter, and whose failure the user need not know.
 * @template {keyof Methods} Method
 * @param {Method} method
 * @param {Arguments<Method>} rest
 */
export function callQuietly(method, ...rest) {
  call(method, ...rest).catch(() => undefined);
}

/**
 * Tells the program whether the user looks at this page, and at which chat. It is a notification and has no answer.
 * @param {Partial<Params<'desktop.focus'>>} changes
 */
export function reportView(changes) {
  send({method: 'desktop.focus', params: Object.assign(view, changes)});
}

/**
 * Listens to the events of a type. Returns a function that removes the listener.
 * @template {keyof Events} Type
 * @param {Type} type
 * @param {(event: Events[Type]) => unknown} listener
 */
export function on(type, listener) {
  return events.subscribe((event) => event.type === type && listener(/** @type {Events[Type]} */ (event)));
}

/**
 * Returns whether the page is connected.
 * @param {{id?: number, method: string, params: unknown}} request
 */
function send(request) {
  program?.send(JSON.stringify({jsonrpc: '2.0', ...request}));
  return program !== null;
}

/** @param {Answer} answer */
function settle({id, result, error}) {
  const caller = pending.get(id);
  pending.delete(id);
  if (error) caller?.reject(new CallError(error.data?.code ?? '', error.message));
  else caller?.resolve(result);
  answered.emit();
}
