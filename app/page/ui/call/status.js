/** What the devices in a call tell each other over the data channel. `spec/calls.md` describes the fields. */

/** Maximum length of a status, characters. */
const MAX_LENGTH = 2048;

/**
 * @typedef {object} Status
 * @property {boolean} muted
 * @property {boolean} paused
 * @property {boolean} camera
 * @property {boolean} screen
 * @property {number} epoch
 * @property {string[]} hears
 */

/**
 * Reads the status that a peer has sent. Returns `null` if it is malformed.
 * @param {unknown} data
 * @returns {Status | null}
 */
export function parseStatus(data) {
  if (typeof data !== 'string' || data.length > MAX_LENGTH || !data.trimStart().startsWith('{')) return null;
  try {
    const {muted, paused, camera, screen, epoch, hears} = JSON.parse(data);
    return {
      muted: muted === true,
      paused: paused === true,
      camera: camera === true,
      screen: screen === true,
      epoch: Number.isSafeInteger(epoch) ? epoch : 0,
      hears: Array.isArray(hears) ? hears.filter((device) => typeof device === 'string') : [],
    };
  } catch {
    return null;
  }
}
