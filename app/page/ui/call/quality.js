/** How much a link sends, and whether enough of it arrives. */

/** Each peer costs an encoder and upload, so the camera gets worse as their number grows. `side` is in pixels. */
const CAMERA_STEPS = [
  {maxPeers: 1, side: 720, maxBitrate: 1_500_000, maxFramerate: 30},
  {maxPeers: 3, side: 360, maxBitrate: 500_000, maxFramerate: 24},
  {maxPeers: Infinity, side: 180, maxBitrate: 150_000, maxFramerate: 15},
];
/** Bits per second that all peers together get of a screen. */
const SCREEN_BITRATE = 2_500_000;
/** Frames per second of a screen. */
export const SCREEN_FRAME_RATE = 5;
/** Share of lost packets from which a connection is poor. */
const POOR_LOSS = 0.08;
/** Round-trip time from which a connection is poor, seconds. */
const POOR_ROUND_TRIP = 1;

/**
 * Returns the limits for sending the camera to one peer.
 * @param {number} peers
 * @param {{width?: number, height?: number}} picture
 * @returns {RTCRtpEncodingParameters}
 */
export function cameraLimits(peers, {width = 0, height = 0}) {
  const {side, maxBitrate, maxFramerate} = CAMERA_STEPS.find(({maxPeers}) => peers <= maxPeers) ?? CAMERA_STEPS[0];
  return {maxBitrate, maxFramerate, scaleResolutionDownBy: Math.max(1, Math.min(width, height) / side)};
}

/**
 * Returns the limits for sending the screen to one peer.
 * @param {number} peers
 * @returns {RTCRtpEncodingParameters}
 */
export const screenLimits = (peers) => ({
  maxBitrate: Math.floor(SCREEN_BITRATE / Math.max(1, peers)),
  maxFramerate: SCREEN_FRAME_RATE,
});

/**
 * Totals of a link's incoming audio packets, and its round-trip time in seconds.
 * @typedef {{received: number, lost: number, roundTrip: number}} Reception
 */

/**
 * Returns whether the connection was poor between two readings. Silence sends packets too, so none at all is poor.
 * @param {Reception} before
 * @param {Reception} now
 * @param {boolean} isMuted A peer without a microphone sends nothing.
 */
export function isPoor(before, now, isMuted) {
  const [received, lost] = [now.received - before.received, now.lost - before.lost];
  if (now.roundTrip >= POOR_ROUND_TRIP) return true;
  return received === 0 ? !isMuted : lost / (received + lost) >= POOR_LOSS;
}
