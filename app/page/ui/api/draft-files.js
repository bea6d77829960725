/** The files of drafts. The program keeps them, so that they outlast the page without any browser storage. */

/** @import {FileOptions} from '#api' */

import {CallError} from './call-error.js';
import {call, callQuietly, request, restarted} from './connection.js';
import {transfer, upload} from './files.js';

/** @typedef {{onProgress?: (fraction: number) => void, signal?: AbortSignal}} Transfer */

/**
 * The ids of the files that this page has listed or stored.
 * @type {Set<string>}
 */
const known = new Set();
/** @type {Set<Promise<string>>} */
const running = new Set();

export const draftFiles = {
  async list() {
    const {files} = await call('desktop.draft_files');
    for (const {id} of files) known.add(id);
    return files;
  },

  /**
   * Resolves with the id of the file.
   * @param {Blob} content
   * @param {{chat: string, name: string, isRecording: boolean}} label
   * @param {Transfer} options
   */
  async store(content, {chat, name, isRecording}, options) {
    const headers = {'X-Chat': encodeURIComponent(chat), ...(isRecording && {'X-Recording': '1'})};
    const stop = restarted.subscribe(() => forgetCopies(chat, name).catch(() => undefined));
    const stored = transfer(upload(content, name, {...options, headers}));
    running.add(stored);
    try {
      const id = await stored;
      known.add(id);
      return id;
    } finally {
      running.delete(stored);
      stop();
    }
  },

  /**
   * @param {string} id
   * @param {Blob} piece
   */
  append: (id, piece) => exchange(id, piece),

  /** @param {string} id */
  read: (id) => exchange(id),

  /** @param {string} id */
  forget: (id) => callQuietly('desktop.forget_upload', {text: id}),

  /**
   * @param {string} chat
   * @param {FileOptions} options
   */
  setOptions: (chat, options) => callQuietly('desktop.draft_options', {chat, ...options}),
};

/**
 * Deletes what a worker has stored just before it died. The page has not learned its id, and uploads it again.
 * @param {string} chat
 * @param {string} name
 */
async function forgetCopies(chat, name) {
  const {files} = await call('desktop.draft_files');
  // The list may have a file whose id is still on its way.
  await Promise.allSettled(running);
  for (const file of files)
    if (file.chat === chat && file.name === name && !known.has(file.id)) draftFiles.forget(file.id);
}

/**
 * @param {string} id
 * @param {Blob} [body]
 */
async function exchange(id, body) {
  const response = await request({path: `/upload/${id}`, body});
  if (!response.ok) throw new CallError('upload-failed');
  return response.blob();
}
