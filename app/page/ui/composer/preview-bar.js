/** The preview of a link above the text field. */

/** @import {Draft} from '../state/draft.js' */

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
  /** @type {DraftPreview} */
  #state;
  #update = debounce(() => this.element.isConnected && this.#state.update(this.#text), DELAY);
  #draft;

  /**
   * @param {Draft} draft
   * @param {() => void} onDismissed
   */
  constructor(draft, onDismissed) {
    this.#draft = draft;
    this.#state = new DraftPreview(draft, async (text) => (await call('preview', {text})).previews[0] ?? null);
    const dismiss = () => {
      this.#state.dismiss();
      onDismissed();
    };
    this.#state.changed.subscribe(() => {
      const {preview} = this.#state;
      this.element.hidden = !preview;
      fill(this.element, preview && [previewParts(preview), iconButton('close', t('preview.remove'), dismiss)]);
    });
  }

  /** Follows a change of the draft. */
  follow() {
    this.#state.check(this.#text);
    this.#update();
  }

  /** Returns the preview that is shown, and removes it. */
  take() {
    return this.#state.take();
  }

  /** Edits and captions have no preview. */
  get #text() {
    const {editing, files, text} = this.#draft;
    return editing || !files.isEmpty ? '' : text;
  }
}
