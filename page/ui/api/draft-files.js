/** The files of drafts. The program keeps them, so that they outlast the page without any browser storage. */

/** @import {FileOptions} from '#api' */

import {CallError} from './call-error.js';
import {call, callQuietly, request} from './connection.js';
import {transfer, upload} from './files.js';

/** @typedef {{onProgress?: (fraction: number) => void, signal?: AbortSignal}} Transfer */

export const draftFiles = {
  list: async () => (await call('desktop.draft_files')).files,

  /**
   * Resolves with the id of the file.
   * @param {Blob} content
   * @param {{chat: string, name: string, isRecording: boolean}} label
   * @param {Transfer} options
   */
  store(content, {chat, name, isRecording}, options) {
    const headers = {'X-Chat': encodeURIComponent(chat), ...(isRecording && {'X-Recording': '1'})};
    return transfer(upload(content, name, {...options, headers}));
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
 * @param {string} id
 * @param {Blob} [body]
 */
async function exchange(id, body) {
  const response = await request({path: `/upload/${id}`, body});
  if (!response.ok) throw new CallError('upload-failed');
  return response.blob();
}
