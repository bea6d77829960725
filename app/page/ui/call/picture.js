/** Shows the picture of a camera or a screen. */

import {h} from '../lib/dom.js';

export class Picture {
  element = h('video', {autoplay: true, playsinline: true, disablepictureinpicture: true, hidden: true});
  /** @type {MediaStreamTrack | null} */
  #track = null;

  constructor() {
    const video = this.element;
    video.muted = true;
    video.addEventListener('resize', () => video.classList.toggle('upright', video.videoHeight > video.videoWidth));
  }

  /** @param {MediaStreamTrack | null} track */
  show(track) {
    const video = this.element;
    if (track !== this.#track) video.srcObject = track && new MediaStream([track]);
    this.#track = track;
    video.hidden = !track;
    // A browser pauses an element that was out of the document.
    if (track && video.paused) video.play().catch(() => undefined);
  }
}
