/** The preview of a link. All of it came with the message: nothing is loaded. */

/** @import {LinkPreview} from '#api' */

import {h} from '../lib/dom.js';

/**
 * Returns the picture and the texts of a preview. The host is always among them, because the sender chooses all else.
 * @param {LinkPreview} preview
 */
export function previewParts(preview) {
  const {title, description, picture} = preview;
  const base64 = picture?.replaceAll('-', '+').replaceAll('_', '/');
  return [
    base64 && h('img', {src: `data:image/jpeg;base64,${base64}`, alt: ''}),
    h('span.preview-texts', {}, [
      h('strong', {dir: 'auto'}, title),
      description && h('span', {dir: 'auto'}, description),
      h('small', {dir: 'ltr'}, new URL(preview.url).hostname),
    ]),
  ];
}

/**
 * Returns the card in a message.
 * @param {LinkPreview} preview
 */
export function previewCard(preview) {
  const href = preview.url;
  return h('a.link-preview', {href, title: href, target: '_blank', rel: 'noopener noreferrer'}, previewParts(preview));
}
