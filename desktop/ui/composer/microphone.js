// @ts-check
/** Records a voice message as WAV in memory. The program makes a small Ogg Opus file of it. */

/** Header of a WAV file, bytes. */
const HEADER = 44;

/**
 * Builds a WAV file with one channel.
 * @param {Float32Array[]} parts
 * @param {number} rate
 */
function wav(parts, rate) {
  const samples = parts.reduce((sum, part) => sum + part.length, 0);
  const view = new DataView(new ArrayBuffer(HEADER + samples * 2));
  const text = (/** @type {number} */ at, /** @type {string} */ letters) =>
    [...letters].forEach((letter, index) => view.setUint8(at + index, letter.charCodeAt(0)));
  text(0, 'RIFF');
  view.setUint32(4, HEADER - 8 + samples * 2, true);
  text(8, 'WAVEfmt ');
  view.setUint32(16, 16, true);
  view.setUint16(20, 1, true);
  view.setUint16(22, 1, true);
  view.setUint32(24, rate, true);
  view.setUint32(28, rate * 2, true);
  view.setUint16(32, 2, true);
  view.setUint16(34, 16, true);
  text(36, 'data');
  view.setUint32(40, samples * 2, true);
  let at = HEADER;
  for (const part of parts) {
    for (const sample of part) {
      view.setInt16(at, Math.max(-1, Math.min(1, sample)) * 0x7fff, true);
      at += 2;
    }
  }
  return new Blob([view], {type: 'audio/wav'});
}

/**
 * Starts a recording. The browser asks for permission the first time.
 * @param {(seconds: number, loudness: number) => void} report
 */
export async function record(report) {
  const stream = await navigator.mediaDevices.getUserMedia({
    audio: {channelCount: 1, echoCancellation: true, noiseSuppression: true},
  });
  const context = new AudioContext();
  await context.audioWorklet.addModule('/composer/recorder-worklet.js');
  const tap = new AudioWorkletNode(context, 'recorder', {numberOfOutputs: 0});
  /** @type {Float32Array[]} */
  const parts = [];
  let samples = 0;
  tap.port.onmessage = ({data}) => {
    parts.push(data);
    samples += data.length;
    report(samples / context.sampleRate, Math.max(...data.map(Math.abs)));
  };
  context.createMediaStreamSource(stream).connect(tap);
  return {
    /** Ends the recording, and returns it. */
    async stop() {
      stream.getTracks().forEach((track) => track.stop());
      const {sampleRate} = context;
      await context.close();
      return wav(parts, sampleRate);
    },
  };
}
