/** Checks and adjusts the session description (SDP) of a peer. `spec/calls.md` gives the rules. */

/** The kinds of its media sections, in their order. */
const SECTIONS = 'audio video video application';

/**
 * Returns a peer's description as this side applies it. Throws if it has other sections than a link has.
 *
 * The remote description decides how this side sends. A relay could tell who speaks from the size of the packets, and
 * from the audio level in their unencrypted header.
 * @param {string} description
 */
export function checkedDescription(description) {
  const lines = description.split(/\r?\n/).filter(Boolean);
  const sections = lines.flatMap((line) => line.match(/^m=(\w*)/)?.[1] ?? []);
  if (sections.join(' ') !== SECTIONS) throw new Error('the description has other media sections than a call');
  const opus = lines.flatMap((line) => line.match(/^a=rtpmap:(\d+) opus\//i)?.[1] ?? []);
  const isKept = (/** @type {string} */ line) =>
    !/^a=extmap:.*audio-level/.test(line) && !opus.some((type) => line.startsWith(`a=fmtp:${type} `));
  const withParameters = (/** @type {string} */ line) => {
    const type = opus.find((type) => line.startsWith(`a=rtpmap:${type} `));
    return type ? [line, `a=fmtp:${type} minptime=10;useinbandfec=1;cbr=1;usedtx=0`] : [line];
  };
  return `${lines.filter(isKept).flatMap(withParameters).join('\r\n')}\r\n`;
}
