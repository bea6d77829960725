/** Sends files: the program encrypts them and stores the message, and a row shows the progress. */

/** @import {Params} from '../api/connection.js' */
/** @import {AttachedFile} from '../state/attached-files.js' */

import {call, on} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {announce, focused, h} from '../lib/dom.js';
import {iconButton} from '../widgets/controls.js';
import {icon} from '../widgets/icons.js';

/** Time after which the progress is shown, milliseconds. Small files are done before. */
const PROGRESS_DELAY = 300;

/**
 * Rows of the uploads in progress, with the keys of their chats.
 * @type {Map<HTMLElement, string>}
 */
const rows = new Map();

/**
 * Returns the rows of a chat. An upload continues while another chat is open.
 * @param {string} chat
 */
export const uploadRows = (chat) => [...rows].filter(([, key]) => key === chat).map(([row]) => row);

/**
 * Sends files as one message, and shows the progress until it is stored. The user can cancel until encryption begins.
 * @param {AttachedFile[]} files
 * @param {Omit<Params<'desktop.send_files'>, 'uploads'>} params
 * @param {HTMLElement} container Gets the row with the progress.
 */
export async function sendFiles(files, params, container) {
  const row = new ProgressRow(params.to, container);
  /** @type {string[]} */
  const uploads = [];
  let unsubscribe;
  try {
    for (const file of files) {
      file.onProgress = () => row.show(t('send.reading', {name: file.label.name}), file.progress);
      file.onProgress();
      uploads.push(await Promise.race([file.id(), row.cancelled]));
    }
    row.hideCancel();
    row.show(t('send.encrypting', {name: files[0].label.name}));
    unsubscribe = on('transfer', ({step, name, done, total}) => {
      // A converted picture has another extension.
      const isOurs = step === 'encrypting' && files.some(({label}) => stem(label.name) === stem(name));
      if (isOurs) row.show(t('send.encrypting', {name}), done / Math.max(total, 1));
    });
    return await call('desktop.send_files', {...params, uploads});
  } finally {
    unsubscribe?.();
    row.remove();
  }
}

/** @param {string} name */
const stem = (name) => name.replace(/\.[^.]*$/, '');

class ProgressRow {
  #controller = new AbortController();
  #label = h('span');
  #bar = h('progress.transfer', {max: 1});
  #cancel = iconButton('close', t('send.cancel'), () => this.#controller.abort());
  #element = h(
    'div.context.pending',
    {hidden: true},
    icon('file'),
    h('span', {}, this.#label, this.#bar),
    this.#cancel,
  );
  #timer = setTimeout(() => {
    this.#element.hidden = false;
    announce(this.#label.textContent);
  }, PROGRESS_DELAY);
  /**
   * Rejects when the user cancels.
   * @type {Promise<never>}
   */
  cancelled = new Promise((_, reject) => {
    const {signal} = this.#controller;
    signal.addEventListener('abort', () => reject(signal.reason));
  });

  /**
   * @param {string} chat
   * @param {HTMLElement} container
   */
  constructor(chat, container) {
    rows.set(this.#element, chat);
    container.append(this.#element);
  }

  /**
   * @param {string} text
   * @param {number} [fraction] From 0 to 1. Without it the bar is indeterminate.
   */
  show(text, fraction) {
    this.#label.textContent = text;
    this.#bar.setAttribute('aria-label', text);
    if (fraction === undefined) this.#bar.removeAttribute('value');
    else this.#bar.value = fraction;
  }

  hideCancel() {
    if (focused() === this.#cancel) this.#element.closest('form')?.querySelector('textarea')?.focus();
    this.#cancel.hidden = true;
  }

  remove() {
    clearTimeout(this.#timer);
    rows.delete(this.#element);
    this.#element.remove();
  }
}
