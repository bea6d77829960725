// @ts-check
/** The socket to the program: JSON-RPC requests and events. */

/** An answer that is an error. `code` is stable, `message` says what to do. */
export class CallError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   */
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

/** @type {WebSocket | null} */
let socket = null;
let next = 1;
/** @type {Map<number, {resolve: (result: any) => void, reject: (error: CallError) => void}>} */
const waiting = new Map();
/** @type {Map<string, Set<(event: any) => void>>} */
const listeners = new Map();
let files = '';
let session = '';

/** What the address asked to show: an invite link, or a chat. */
export let wanted = '';

/**
 * Listens to events of a type; `*` stands for all. Returns a function that ends it.
 * @param {string} type
 * @param {(event: any) => void} listener
 */
export function on(type, listener) {
  const known = listeners.get(type) ?? new Set();
  known.add(listener);
  listeners.set(type, known);
  return () => known.delete(listener);
}

/** @param {any} event */
export function emit(event) {
  for (const listener of [...(listeners.get(event.type) ?? []), ...(listeners.get('*') ?? [])]) listener(event);
}

/**
 * Calls a method.
 * @param {string} method
 * @param {Record<string, any>} [params]
 * @returns {Promise<any>}
 */
export function call(method, params = {}) {
  return new Promise((resolve, reject) => {
    if (socket?.readyState !== WebSocket.OPEN) {
      reject(new CallError('interrupted', ''));
      return;
    }
    const id = next++;
    waiting.set(id, {resolve, reject});
    socket.send(JSON.stringify({jsonrpc: '2.0', id, method, params}));
  });
}

/**
 * Tells the program something that needs no answer.
 * @param {string} method
 * @param {Record<string, any>} params
 */
export function tell(method, params) {
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify({jsonrpc: '2.0', method, params}));
}

/**
 * Returns the address of a file of a message.
 * @param {number} message
 * @param {number} file
 * @param {'' | 'preview' | 'download'} [what]
 */
export function fileUrl(message, file, what = '') {
  return `/files/${files}/${message}/${file}${what ? `?${what}=true` : ''}`;
}

/**
 * Returns the content of a file of a message, or rejects with the reason.
 * @param {number} message
 * @param {number} file
 * @param {Record<string, string>} [headers]
 */
export async function fetchFile(message, file, headers = {}) {
  const fail = (/** @type {string} */ code) => Promise.reject(new CallError(code, ''));
  const answer = await fetch(fileUrl(message, file), {headers}).catch(() => fail('interrupted'));
  if (!answer.ok) throw new CallError(answer.headers.get('X-Error-Code') ?? 'file-incomplete', await answer.text());
  return answer.blob().catch(() => fail('file-incomplete'));
}

/**
 * Hands a file over to the program. Returns its id.
 * @param {Blob} file
 * @param {string} name
 * @param {{progress?: (share: number) => void, signal?: AbortSignal}} [options]
 * @returns {Promise<string>}
 */
export function upload(file, name, {progress, signal} = {}) {
  return new Promise((resolve, reject) => {
    // `fetch` reports no progress.
    const request = new XMLHttpRequest();
    const abort = () => request.abort();
    request.open('POST', '/upload');
    request.setRequestHeader('Authorization', `Bearer ${session}`);
    request.setRequestHeader('X-File-Name', encodeURIComponent(name));
    request.upload.onprogress = ({loaded}) => progress?.(loaded / Math.max(file.size, 1));
    // The program keeps a complete file, so the caller needs the id to delete it.
    request.upload.onload = () => signal?.removeEventListener('abort', abort);
    request.onload = () =>
      request.status === 200
        ? resolve(JSON.parse(request.responseText))
        : reject(new CallError('upload', request.responseText));
    request.onerror = () => reject(new CallError('upload-failed', ''));
    request.onabort = () => reject(new DOMException('', 'AbortError'));
    signal?.addEventListener('abort', abort);
    request.send(file);
  });
}

/** Connects. Resolves when the program has accepted this page. */
export function connect() {
  const ticket = location.hash.slice(1);
  // The ticket is used up, and is nobody's business.
  if (ticket) history.replaceState(null, '', '/');
  return new Promise((resolve) => {
    const opened = new WebSocket(`ws://${location.host}/socket`);
    opened.onopen = () =>
      opened.send(JSON.stringify(ticket ? {ticket} : {session: sessionStorage.getItem('session') ?? ''}));
    opened.onmessage = ({data}) => {
      const message = JSON.parse(data);
      if (message.session) {
        ({session, files} = message);
        wanted = message.show ?? '';
        sessionStorage.setItem('session', session);
        socket = opened;
        resolve(undefined);
      } else if (message.method === 'event') {
        emit(message.params);
      } else {
        answer(message);
      }
    };
    // Only the end of the program closes it. Another program may get the port, so the page does not try again.
    opened.onclose = () => {
      socket = null;
      for (const {reject} of waiting.values()) reject(new CallError('interrupted', ''));
      waiting.clear();
      emit({type: 'program-ended'});
    };
  });
}

/** @param {any} message */
function answer(message) {
  const asked = waiting.get(message.id);
  waiting.delete(message.id);
  if (message.error) asked?.reject(new CallError(message.error.data?.code ?? '', message.error.message));
  else asked?.resolve(message.result);
}

/**
 * Decodes base64url.
 * @param {string} text
 */
export function bytes(text) {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}
