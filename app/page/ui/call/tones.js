/** The tones of calls. They are computed, so the app needs no sound files. */

/** Samples per second. */
const SAMPLE_RATE = 24_000;
/** Time in which a note swells and fades, seconds. A sudden edge would click. */
const EDGE = 0.015;

/** @typedef {[start: number, length: number, hertz: number]} Note */

/** @type {(start: number) => Note[]} */
const chime = (start) => [659, 784, 988, 1319].map((hertz, index) => [start + index * 0.14, 0.6, hertz]);

/**
 * Times are in seconds. `decay` is how fast a note dies away.
 * @satisfies {Record<string, {notes: Note[], length: number, volume: number, decay: number, repeats?: boolean}>}
 */
const TONES = {
  ring: {notes: [...chime(0), ...chime(0.9)], length: 3.4, volume: 0.25, decay: 6, repeats: true},
  ringBack: {notes: [[0.3, 1, 425]], length: 4, volume: 0.08, decay: 0, repeats: true},
  end: {
    notes: [
      [0, 0.2, 587],
      [0.16, 0.35, 440],
    ],
    length: 0.6,
    volume: 0.12,
    decay: 5,
    repeats: false,
  },
  test: {notes: chime(0), length: 1.1, volume: 0.25, decay: 6, repeats: false},
};

/**
 * Plays a tone. Returns a function that ends it.
 * @param {keyof typeof TONES} name
 * @param {string} [speaker] The id of a device. Without one, the system chooses.
 */
export function playTone(name, speaker = '') {
  const context = new AudioContext();
  const buffer = context.createBuffer(1, Math.ceil(TONES[name].length * SAMPLE_RATE), SAMPLE_RATE);
  synthesise(TONES[name], buffer.getChannelData(0));
  const source = new AudioBufferSourceNode(context, {buffer, loop: TONES[name].repeats});
  const listening = new AbortController();
  const stop = () => {
    if (!listening.signal.aborted) void context.close();
    listening.abort();
  };
  // A browser keeps a page silent until the user has touched it.
  for (const type of ['pointerup', 'keydown'])
    addEventListener(type, () => context.resume().catch(() => undefined), {signal: listening.signal});
  if (speaker) useSpeaker(context, speaker);
  source.onended = stop;
  source.connect(context.destination);
  source.start();
  return stop;
}

/**
 * Sends sound to a device, if the browser can. If the device is gone, the system chooses.
 * @param {AudioContext | HTMLMediaElement} player
 * @param {string} speaker
 */
export function useSpeaker(player, speaker) {
  const routed = /** @type {{setSinkId?: (id: string) => Promise<void>}} */ (player);
  routed
    .setSinkId?.(speaker)
    .catch(() => routed.setSinkId?.(''))
    .catch(() => undefined);
}

/**
 * @param {(typeof TONES)[keyof typeof TONES]} tone
 * @param {Float32Array} samples
 */
function synthesise({notes, volume, decay}, samples) {
  for (const [start, length, hertz] of notes) {
    const first = Math.round(start * SAMPLE_RATE);
    for (let index = 0; index < length * SAMPLE_RATE; index += 1) {
      const time = index / SAMPLE_RATE;
      const envelope = Math.min(1, time / EDGE, (length - time) / EDGE) * Math.exp(-decay * time);
      samples[first + index] += volume * envelope * Math.sin(2 * Math.PI * hertz * time);
    }
  }
}
