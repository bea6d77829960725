/** Runs in the audio thread, and passes recorded samples to the page about twenty times a second. */

const BLOCK_SIZE = 2400;

class Recorder extends AudioWorkletProcessor {
  #block = new Float32Array(BLOCK_SIZE);
  #length = 0;

  /** @param {Float32Array[][]} inputs */
  process([[channel]]) {
    for (const sample of channel ?? []) {
      this.#block[this.#length++] = sample;
      if (this.#length === BLOCK_SIZE) {
        this.port.postMessage(this.#block.slice());
        this.#length = 0;
      }
    }
    return true;
  }
}

registerProcessor('recorder', Recorder);
