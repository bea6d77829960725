/** Files go to and from the program over HTTP, not through the socket. */

import {CallError} from './call-error.js';
import {session} from './connection.js';

let transfers = 0;

/** Returns whether the end of the page would lose a file on its way to the program, or its message. */
export const isTransferring = () => transfers > 0;

/**
 * Counts as a transfer until a promise settles.
 * @template T
 * @param {Promise<T>} promise
 */
export function transfer(promise) {
  transfers++;
  return promise.finally(() => transfers--);
}

/**
 * Returns the URL of a file of a message.
 * @param {{local: number}} message
 * @param {{number: number}} file
 * @param {'preview' | 'download'} [variant]
 */
export function fileUrl(message, file, variant) {
  return `/files/${session.files}/${message.local}/${file.number}${variant ? `?${variant}=true` : ''}`;
}

/**
 * Returns the content of a file of a message. Rejects with a `CallError`.
 * @param {{local: number}} message
 * @param {{number: number}} file
 * @param {Record<string, string>} [headers]
 */
export async function fetchFile(message, file, headers = {}) {
  const fail = (/** @type {string} */ code) => Promise.reject(new CallError(code));
  const response = await fetch(fileUrl(message, file), {headers}).catch(() => fail('interrupted'));
  if (!response.ok) {
    throw new CallError(response.headers.get('X-Error-Code') ?? 'file-incomplete', await response.text());
  }
  return response.blob().catch(() => fail('file-incomplete'));
}

/**
 * Uploads a file to the program. Resolves with the id by which methods take it.
 * @param {Blob} file
 * @param {string} name
 * @param {{onProgress?: (fraction: number) => void, signal?: AbortSignal, headers?: Record<string, string>}} [options]
 * @returns {Promise<string>}
 */
export function upload(file, name, {onProgress, signal, headers = {}} = {}) {
  return new Promise((resolve, reject) => {
    // `fetch` reports no progress.
    const request = new XMLHttpRequest();
    const abort = () => request.abort();
    request.open('POST', '/upload');
    request.setRequestHeader('Authorization', `Bearer ${session.session}`);
    request.setRequestHeader('X-File-Name', encodeURIComponent(name));
    for (const [header, value] of Object.entries(headers)) request.setRequestHeader(header, value);
    request.upload.onprogress = ({loaded}) => onProgress?.(loaded / Math.max(file.size, 1));
    // The program keeps a complete file, so the caller needs the id to delete it.
    request.upload.onload = () => signal?.removeEventListener('abort', abort);
    request.onload = () => {
      if (request.status === 200) resolve(JSON.parse(request.responseText));
      else reject(new CallError('upload', request.responseText));
    };
    request.onerror = () => reject(new CallError('upload-failed'));
    request.onabort = () => reject(new DOMException('', 'AbortError'));
    signal?.addEventListener('abort', abort);
    request.send(file);
  });
}

/**
 * Returns whether an upload has failed because its signal was aborted.
 * @param {unknown} error
 */
export const isCancelled = (error) => error instanceof DOMException && error.name === 'AbortError';
