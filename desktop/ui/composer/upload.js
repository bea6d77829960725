// @ts-check
/** Files on their way into a message: the page hands them over to the program, which encrypts them. */

import {call, on, upload} from '../api/connection.js';
import {announce, h} from '../lib/dom.js';
import {icon} from '../widgets/icons.js';
import {t} from '../i18n/texts.js';

/** Time after which the row of a message appears, milliseconds. Small files are done before. */
const DELAY = 300;

/** Rows of the messages that do not exist yet, with the keys of their chats. @type {Map<HTMLElement, string>} */
const rows = new Map();

/**
 * Returns the rows of a chat. They continue while another chat is open.
 * @param {string} chat
 */
export const pendingRows = (chat) => [...rows].filter(([, key]) => key === chat).map(([row]) => row);

/** @param {unknown} error */
export const isCancelled = (error) => error instanceof DOMException && error.name === 'AbortError';

/** A picture that is converted gets another ending. @param {string} name */
const stem = (name) => name.replace(/\.[^.]*$/, '');

/**
 * Sends files as one message, and shows the progress until it exists. It can be cancelled until the encryption begins.
 * @param {{file: Blob, name: string}[]} files
 * @param {{to: string, text: string}} params Of `desktop.send_files`.
 * @param {HTMLElement} place Gets the row.
 */
export async function handOver(files, params, place) {
  const cancelled = new AbortController();
  const label = h('span', {});
  const bar = h('progress.transfer', {max: 1});
  const cancel = h(
    'button.icon-button',
    {'type': 'button', 'aria-label': t('send.cancel'), 'onclick': () => cancelled.abort()},
    icon('close'),
  );
  const row = h('div.context.pending', {hidden: true}, icon('file'), h('span', {}, label, bar), cancel);
  /** @param {string} text @param {number} [share] What is done, from 0 to 1. */
  const show = (text, share) => {
    label.textContent = text;
    bar.setAttribute('aria-label', text);
    if (share === undefined) bar.removeAttribute('value');
    else bar.setAttribute('value', String(share));
  };
  const timer = setTimeout(() => {
    row.hidden = false;
    announce(label.textContent ?? '');
  }, DELAY);
  rows.set(row, params.to);
  place.append(row);
  /** @type {string[]} */
  const uploads = [];
  let end;
  try {
    for (const {file, name} of files) {
      const progress = (/** @type {number} */ share) => show(t('send.reading', {name}), share);
      progress(0);
      uploads.push(await upload(file, name, {progress, signal: cancelled.signal}));
      cancelled.signal.throwIfAborted();
    }
    if (document.activeElement === cancel) row.closest('form')?.querySelector('textarea')?.focus();
    cancel.hidden = true;
    show(t('send.encrypting', {name: files[0].name}));
    end = on('transfer', ({step, name, done, total}) => {
      if (step === 'encrypting' && files.some((file) => stem(file.name) === stem(name)))
        show(t('send.encrypting', {name}), done / Math.max(total, 1));
    });
    return await call('desktop.send_files', {...params, uploads});
  } catch (error) {
    for (const text of uploads) call('desktop.forget_upload', {text}).catch(() => undefined);
    throw error;
  } finally {
    end?.();
    clearTimeout(timer);
    rows.delete(row);
    row.remove();
  }
}
