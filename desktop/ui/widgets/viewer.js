// @ts-check
/** Shows a picture or video over the whole window. */

import {bytes, call, fetchFile, fileUrl} from '../api/connection.js';
import {h} from '../lib/dom.js';
import {errorText} from '../state/error-text.js';
import {fileTrouble} from './file-error.js';
import {icon} from './icons.js';
import {t} from '../i18n/texts.js';

/** Endings of the names of saved pictures. @type {Record<string, string>} */
const ENDINGS = {'image/jpeg': '.jpg', 'image/png': '.png', 'image/gif': '.gif', 'image/webp': '.webp'};

/**
 * Opens the files of a message, beginning with one of them.
 * @param {import('../api/types.js').Message} message
 * @param {number} number
 */
export async function openViewer(message, number) {
  const files = (message.files ?? []).filter(
    (file) => file.once === (message.files ?? []).find((other) => other.number === number)?.once,
  );
  let at = Math.max(
    0,
    files.findIndex((file) => file.number === number),
  );
  const {box, title, save, stage, addressOf} = viewer();
  /** Files that were read once, by their number. @type {Map<number, string>} */
  const read = new Map();
  /** @type {HTMLElement | undefined} */
  let troubleLine;

  async function show() {
    const file = files[at];
    const trouble = fileTrouble(message, file, () => void load(file, trouble));
    if (troubleLine?.contains(document.activeElement)) box.querySelector('button')?.focus();
    troubleLine?.remove();
    troubleLine = box.appendChild(trouble.element);
    title.textContent = file.name;
    save.toggleAttribute('hidden', Boolean(file.once));
    save.setAttribute('href', fileUrl(message.local, file.number, 'download'));
    save.setAttribute('download', file.name);
    save.onclick = trouble.save;
    await load(file, trouble);
  }

  /** @param {import('../api/types.js').Attachment} file @param {import('./file-error.js').Trouble} trouble */
  async function load(file, trouble) {
    stage.replaceChildren();
    if (file.once && !read.has(file.number)) {
      // It is read once, from the beginning to the end, and then deleted here.
      try {
        read.set(file.number, addressOf(await fetchFile(message.local, file.number)));
        trouble.clear();
      } catch (error) {
        trouble.report(error);
        return;
      }
      if (file !== files[at]) return;
    }
    const source = read.get(file.number) ?? fileUrl(message.local, file.number);
    const kind = file.media_type.split('/')[0];
    const onerror = () => {
      shown.hidden = true;
      void trouble.explain();
    };
    const shown =
      kind === 'video' || kind === 'audio'
        ? h(kind, {
            'src': source,
            'controls': true,
            'autoplay': true,
            'aria-label': file.name,
            onerror,
            'onloadeddata': trouble.clear,
          })
        : kind === 'image'
          ? h('img', {src: source, alt: file.name, onerror, onload: trouble.clear})
          : h('a.button.main', {href: source, download: file.name, onclick: !file.once && trouble.save}, t('save'));
    stage.replaceChildren(shown);
  }

  /** @param {number} by */
  const step = (by) => {
    if (files.length < 2) return;
    at = (at + by + files.length) % files.length;
    void show();
  };
  box.addEventListener('keydown', ({key}) => {
    if (key === 'ArrowRight') step(1);
    if (key === 'ArrowLeft') step(-1);
  });
  await show();
}

/**
 * Opens the picture of a person or a group: the small version at once, and the large one when it has arrived.
 * @param {import('../api/types.js').Pictured & {picture: string}} owner
 */
export async function openPicture({key, name, picture, own}) {
  const {box, title, save, stage, addressOf} = viewer();
  const image = h('img.portrait', {src: addressOf(new Blob([bytes(picture)])), alt: t('picture.of', {name})});
  const status = h('p.viewer-status', {role: 'status'}, t('picture.loading'));
  title.textContent = name;
  save.hidden = true;
  stage.append(image);
  box.append(status);
  try {
    const best = await call('picture', {offline: true, ...(own ? {} : {with: key})});
    if (!box.open) return;
    const source = addressOf(new Blob([bytes(best.picture)], {type: best.media_type}));
    image.setAttribute('src', source);
    save.setAttribute('href', source);
    save.setAttribute('download', `${name}${ENDINGS[best.media_type] ?? ''}`);
    save.hidden = false;
    status.textContent = best.reduced ? t('picture.reduced') : '';
  } catch (error) {
    status.textContent = errorText(error);
  }
}

/** Opens the empty viewer, and returns its parts. `addressOf` returns an address in memory that is valid until it closes. */
function viewer() {
  const back = /** @type {HTMLElement | null} */ (document.activeElement);
  /** @type {string[]} */
  const addresses = [];
  const addressOf = (/** @type {Blob} */ content) => {
    const address = URL.createObjectURL(content);
    addresses.push(address);
    return address;
  };
  const title = h('bdi.viewer-title', {});
  const save = h('a.icon-button', {'aria-label': t('save')}, icon('download'));
  const close = h(
    'button.icon-button',
    {'type': 'button', 'aria-label': t('close'), 'onclick': () => box.close()},
    icon('close'),
  );
  const stage = h('div.stage', {});
  const box = /** @type {HTMLDialogElement} */ (
    h('dialog.viewer', {'aria-label': t('viewer')}, h('header', {}, title, save, close), stage)
  );
  box.addEventListener('click', ({target}) => {
    if (target === stage) box.close();
  });
  box.addEventListener('close', () => {
    addresses.forEach((address) => URL.revokeObjectURL(address));
    box.remove();
    back?.focus();
  });
  document.body.append(box);
  box.showModal();
  return {box, title, save, stage, addressOf};
}
