/** Shows pictures and videos over the whole window. */

/** @import {Attachment, MessageView} from '#api' */

import {call} from '../api/connection.js';
import {fetchFile, fileUrl} from '../api/files.js';
import {t} from '../i18n/texts.js';
import {fromBase64url} from '../lib/base64url.js';
import {focused, h} from '../lib/dom.js';
import {wrap} from '../lib/numbers.js';
import {errorText} from '../state/error-text.js';
import {iconButton} from './controls.js';
import {showModal} from './dialog.js';
import {FileError} from './file-error.js';
import {icon} from './icons.js';

/** @type {Record<string, string | undefined>} */
const EXTENSIONS = {'image/jpeg': '.jpg', 'image/png': '.png', 'image/gif': '.gif', 'image/webp': '.webp'};

/**
 * Shows a file of a message. The arrow keys lead to its other files.
 * @param {MessageView} message
 * @param {Attachment} first
 */
export async function viewFiles(message, first) {
  const files = (message.files ?? []).filter((file) => file.once === first.once);
  const viewer = new Viewer();
  /**
   * Object URLs of view-once files. The program deletes such a file when it has been read.
   * @type {Map<Attachment, string>}
   */
  const readOnce = new Map();
  let index = files.indexOf(first);

  async function show() {
    const file = files[index];
    /** @type {FileError} */
    const error = new FileError(message, file, () => load(file, error));
    viewer.title.textContent = file.name;
    viewer.setFooter(error.element);
    viewer.offerDownload(fileUrl(message, file, 'download'), file.name);
    viewer.download.hidden = Boolean(file.once);
    viewer.download.onclick = (event) => error.download(event);
    await load(file, error);
  }

  /**
   * @param {Attachment} file
   * @param {FileError} error
   */
  async function load(file, error) {
    viewer.stage.replaceChildren();
    if (file.once && !readOnce.has(file)) {
      try {
        readOnce.set(file, viewer.objectUrl(await fetchFile(message, file)));
      } catch (reason) {
        return error.report(reason);
      }
      error.clear();
      if (file !== files[index]) return;
    }
    viewer.stage.replaceChildren(mediaElement(file, readOnce.get(file) ?? fileUrl(message, file), error));
  }

  viewer.dialog.addEventListener('keydown', ({key}) => {
    const step = Number(key === 'ArrowRight') - Number(key === 'ArrowLeft');
    if (step === 0 || files.length < 2) return;
    index = wrap(index + step, files.length);
    void show();
  });
  await show();
}

/**
 * Shows the picture of a person or a group: the small version at once, and the large one when it has arrived.
 * @param {{key: string, name: string, picture: string, isOwn: boolean}} owner
 */
export async function viewProfilePicture({key, name, picture, isOwn}) {
  const viewer = new Viewer();
  const src = viewer.objectUrl(new Blob([fromBase64url(picture)]));
  const image = h('img.portrait', {src, alt: t('picture.of', {name})});
  const status = h('p.viewer-status', {role: 'status'}, t('picture.loading'));
  viewer.title.textContent = name;
  viewer.download.hidden = true;
  viewer.stage.append(image);
  viewer.setFooter(status);
  try {
    const large = await call('picture', {offline: true, with: isOwn ? undefined : key});
    if (!viewer.dialog.open) return;
    image.src = viewer.objectUrl(new Blob([fromBase64url(large.picture ?? picture)], {type: large.media_type}));
    viewer.offerDownload(image.src, `${name}${EXTENSIONS[large.media_type] ?? ''}`);
    status.textContent = large.reduced ? t('picture.reduced') : '';
  } catch (error) {
    status.textContent = errorText(error);
  }
}

/**
 * @param {Attachment} file
 * @param {string} src
 * @param {FileError} error
 */
function mediaElement(file, src, error) {
  const [kind] = file.media_type.split('/');
  const onload = () => error.clear();
  const onerror = (/** @type {Event} */ {target}) => {
    /** @type {HTMLElement} */ (target).hidden = true;
    void error.diagnose();
  };
  if (kind === 'image') return h('img', {src, alt: file.name, onerror, onload});
  if (kind === 'video' || kind === 'audio') {
    return h(kind, {src, 'controls': true, 'autoplay': true, 'aria-label': file.name, onerror, 'onloadeddata': onload});
  }
  const onclick = (/** @type {Event} */ event) => file.once || error.download(event);
  return h('a.button.main', {href: src, download: file.name, onclick}, t('save'));
}

/** The frame of the viewer. It opens when it is created. */
class Viewer {
  title = h('bdi.viewer-title');
  download = h('a.icon-button', {'aria-label': t('save')}, icon('download'));
  stage = h('div.stage');
  dialog = h('dialog.viewer', {'aria-label': t('viewer')});
  #close = iconButton('close', t('close'), () => this.dialog.close());
  /** @type {HTMLElement | undefined} */
  #footer;

  constructor() {
    this.dialog.append(h('header', {}, this.title, this.download, this.#close), this.stage);
    this.dialog.addEventListener('click', ({target}) => target === this.stage && this.dialog.close());
    showModal(this.dialog);
  }

  /**
   * Returns a URL that is valid until the viewer closes.
   * @param {Blob} content
   */
  objectUrl(content) {
    const url = URL.createObjectURL(content);
    this.dialog.addEventListener('close', () => URL.revokeObjectURL(url));
    return url;
  }

  /**
   * @param {string} href
   * @param {string} name
   */
  offerDownload(href, name) {
    Object.assign(this.download, {href, download: name, hidden: false});
  }

  /** @param {HTMLElement} footer */
  setFooter(footer) {
    if (this.#footer?.contains(focused())) this.#close.focus();
    this.#footer?.remove();
    this.#footer = this.dialog.appendChild(footer);
  }
}
