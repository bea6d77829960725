/** Records from the microphone. */

import {t} from '../i18n/texts.js';
import {Recording} from '../state/recording.js';

/**
 * Starts a recording. The browser asks for permission the first time.
 * Resolves with a function that stops the recording and returns it as a WAV file.
 * @param {(recording: Recording) => void} onProgress
 * @returns {Promise<() => Promise<File>>}
 */
export async function startRecording(onProgress) {
  try {
    const audio = {channelCount: 1, echoCancellation: true, noiseSuppression: true};
    const stream = await navigator.mediaDevices.getUserMedia({audio});
    const context = new AudioContext();
    await context.audioWorklet.addModule('/composer/recorder-worklet.js');
    const worklet = new AudioWorkletNode(context, 'recorder', {numberOfOutputs: 0});
    const recording = new Recording(context.sampleRate);
    worklet.port.onmessage = ({data}) => {
      recording.add(data);
      onProgress(recording);
    };
    context.createMediaStreamSource(stream).connect(worklet);
    return async () => {
      for (const track of stream.getTracks()) track.stop();
      await context.close();
      return recording.toWav();
    };
  } catch (cause) {
    const isDenied = cause instanceof Error && cause.name === 'NotAllowedError';
    throw new Error(t(isDenied ? 'voice.forbidden' : 'voice.none'), {cause});
  }
}
