import {clamp} from '../lib/numbers.js';

/** Length of the header of a WAV file, bytes. */
const HEADER_SIZE = 44;
const BYTES_PER_SAMPLE = 2;

/** The samples of a voice message, mono, from -1 to 1. The program compresses it when it is sent. */
export class Recording {
  /** @type {Float32Array[]} */
  #blocks = [];
  #samples = 0;
  #sampleRate;

  /** @param {number} sampleRate */
  constructor(sampleRate) {
    this.#sampleRate = sampleRate;
  }

  get seconds() {
    return this.#samples / this.#sampleRate;
  }

  /** The peak of the newest block, from 0 to 1. */
  get loudness() {
    return this.#blocks.at(-1)?.reduce((peak, sample) => Math.max(peak, Math.abs(sample)), 0) ?? 0;
  }

  /** @param {Float32Array} block */
  add(block) {
    this.#blocks.push(block);
    this.#samples += block.length;
  }

  /** Returns a WAV file with 16-bit PCM. */
  toWav() {
    const view = new DataView(new ArrayBuffer(HEADER_SIZE + this.#samples * BYTES_PER_SAMPLE));
    writeHeader(view, this.#sampleRate);
    let offset = HEADER_SIZE;
    for (const block of this.#blocks) {
      for (const sample of block) {
        view.setInt16(offset, clamp(sample, -1, 1) * 0x7fff, true);
        offset += BYTES_PER_SAMPLE;
      }
    }
    return new File([view], 'voice-message.wav', {type: 'audio/wav'});
  }
}

/**
 * @param {DataView} view The whole file.
 * @param {number} sampleRate
 */
function writeHeader(view, sampleRate) {
  const bytes = new Uint8Array(view.buffer);
  const encoder = new TextEncoder();
  bytes.set(encoder.encode('RIFF'), 0);
  view.setUint32(4, view.byteLength - 8, true);
  bytes.set(encoder.encode('WAVEfmt '), 8);
  view.setUint32(16, 16, true); // Length of this chunk
  view.setUint16(20, 1, true); // PCM
  view.setUint16(22, 1, true); // Channels
  view.setUint32(24, sampleRate, true);
  view.setUint32(28, sampleRate * BYTES_PER_SAMPLE, true);
  view.setUint16(32, BYTES_PER_SAMPLE, true);
  view.setUint16(34, BYTES_PER_SAMPLE * 8, true);
  bytes.set(encoder.encode('data'), 36);
  view.setUint32(40, view.byteLength - HEADER_SIZE, true);
}
