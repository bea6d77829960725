/** The WebSocket to the program: JSON-RPC calls and events, typed by the definitions that the Rust code generates. */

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
 * The program's answer to the first message of the page.
 * @typedef {object} Session
 * @property {string} session Authorises uploads, and the socket after a reload.
 * @property {string} files The secret part of the URLs of files.
 * @property {string} profile The profile of the account that the page shows.
 * @property {string | null} show The chat or invite link of the start, or the chat that was open before a reload.
 */

/** @typedef {{id: number, result?: unknown, error?: {message: string, data?: {code: string}}}} Response */
/** @typedef {{method: 'event', params: {type: string}}} Notification */

/** The `timeout_ms` of a call that returns as soon as its work is stored, without waiting for the relay. */
export const NO_WAIT = 1;

/** Maximum time for which `answersTo` waits, milliseconds. */
const LAST_CALLS = 3000;

/** Fires when the socket closes, which happens only when the program ends. */
export const connectionClosed = new Signal();

/** @type {Session} */
export const session = {session: '', files: '', profile: '', show: null};

/** @type {WebSocket | null} */
let socket = null;
let nextId = 1;
/** @type {Map<number, {resolve(result: unknown): void, reject(error: CallError): void}>} */
const pending = new Map();
/** @type {Signal<{type: string}>} */
const events = new Signal();
const answered = new Signal();
/** @type {Params<'desktop.focus'>} */
const view = {focused: false};

/**
 * Connects. Resolves when the program has accepted this page.
 * @returns {Promise<void>}
 */
export function connect() {
  const ticket = location.hash.slice(1);
  // The ticket is a secret and valid once, so it leaves the address bar.
  if (ticket) history.replaceState(null, '', '/');
  const stored = {session: sessionStorage.getItem('session') ?? '', profile: sessionStorage.getItem('next')};
  const proof = ticket ? {ticket} : stored;
  sessionStorage.removeItem('next');
  return new Promise((resolve) => {
    const opened = new WebSocket(`ws://${location.host}/socket`);
    opened.onopen = () => opened.send(JSON.stringify(proof));
    opened.onmessage = ({data}) => {
      /** @type {Session | Notification | Response} */
      const message = JSON.parse(data);
      if ('session' in message) {
        Object.assign(session, message);
        sessionStorage.setItem('session', message.session);
        socket = opened;
        resolve();
      } else if ('method' in message) events.emit(message.params);
      else settle(message);
    };
    // The page does not reconnect, because another program may get the port.
    opened.onclose = () => {
      socket = null;
      for (const {reject} of pending.values()) reject(new CallError('interrupted'));
      pending.clear();
      connectionClosed.emit();
    };
  });
}

/**
 * Chooses the account that the page shows after its next reload.
 * @param {string} profile
 */
export function chooseProfile(profile) {
  sessionStorage.setItem('previous', session.profile);
  sessionStorage.setItem('next', profile);
}

/** Reloads the page, which then shows the chosen account, or the first one if that has left the window. */
export const reconnect = () => location.reload();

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
    const id = nextId++;
    if (send({id, method, params: rest[0] ?? {}})) pending.set(id, {resolve, reject});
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
 * Returns whether the socket was open.
 * @param {{id?: number, method: string, params: unknown}} request
 */
function send(request) {
  if (socket?.readyState !== WebSocket.OPEN) return false;
  socket.send(JSON.stringify({jsonrpc: '2.0', ...request}));
  return true;
}

/** @param {Response} response */
function settle({id, result, error}) {
  const caller = pending.get(id);
  pending.delete(id);
  if (error) caller?.reject(new CallError(error.data?.code ?? '', error.message));
  else caller?.resolve(result);
  answered.emit();
}
