import {t} from '../i18n/texts.js';
import {isPicture} from './files.js';

/**
 * A file that is about to be sent.
 * @typedef {object} AttachedFile
 * @property {Blob} content
 * @property {string} name
 * @property {string | null} thumbnail An object URL, if the file is a picture.
 */

/** The files of the message that is being written. */
export class AttachedFiles {
  /** @type {AttachedFile[]} */
  items = [];

  get isEmpty() {
    return this.items.length === 0;
  }

  /** @param {Iterable<File>} files */
  add(files) {
    for (const content of files) {
      const thumbnail = isPicture(content.type) ? URL.createObjectURL(content) : null;
      // A pasted picture may have no name.
      this.items.push({content, name: content.name || t('file.picture'), thumbnail});
    }
  }

  /** @param {AttachedFile} file */
  remove(file) {
    this.items = this.items.filter((other) => other !== file);
    release(file);
  }

  /** Removes and returns all files. The caller must `release` or `restore` them. */
  take() {
    return this.items.splice(0);
  }

  /**
   * Puts files back, before those that were added meanwhile.
   * @param {AttachedFile[]} files
   */
  restore(files) {
    this.items.unshift(...files);
  }
}

/**
 * Frees the memory of a file's thumbnail.
 * @param {AttachedFile} file
 */
export function release({thumbnail}) {
  if (thumbnail) URL.revokeObjectURL(thumbnail);
}
