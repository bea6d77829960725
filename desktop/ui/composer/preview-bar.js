/** The preview of a link above the text field. */

import {call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {fill, h} from '../lib/dom.js';
import {debounce} from '../lib/timing.js';
import {DraftPreview} from '../state/link-preview.js';
import {iconButton} from '../widgets/controls.js';
import {previewParts} from '../widgets/link-preview.js';

/** Time after the last key until a link is loaded, milliseconds. Half a link would be another server's. */
const DELAY = 700;

export class PreviewBar {
  element = h('div.link-preview.draft-preview', {hidden: true});
  #state = new DraftPreview(async (text) => (await call('preview', {text})).previews[0] ?? null);

  /** @param {HTMLTextAreaElement} input */
  constructor(input) {
    const update = debounce(() => input.isConnected && this.#state.update(input.value), DELAY);
    input.addEventListener('input', () => {
      this.#state.check(input.value);
      update();
    });
    const dismiss = () => {
      this.#state.dismiss();
      input.focus();
    };
    this.#state.changed.subscribe(() => {
      const {preview} = this.#state;
      this.element.hidden = !preview;
      fill(this.element, preview && [previewParts(preview), iconButton('close', t('preview.remove'), dismiss)]);
    });
  }

  /** Returns the parameters of `send`: a message has the preview that the user has seen, or none. */
  take() {
    const preview = this.#state.take();
    return preview ? {preview} : {no_preview: true};
  }
}
