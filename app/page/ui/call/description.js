/** Checks and adjusts the session description (SDP) of a peer. `spec/calls.md` gives the rules. */

/** The kinds of its media sections, in their order. */
const SECTIONS = 'audio video video application';

/**
 * Returns a peer's description as this side applies it. Throws if it has other sections than a link has.
 * @param {string} description
 */
export function checkedDescription(description) {
  // Sections must end where lines do, or a lone carriage return would hide one.
  const parts = `\n${description}`.split(/[\r\n](?=m=)/);
  const [head, ...sections] = parts.map((part) => part.split(/[\r\n]/).filter(Boolean));
  const kinds = sections.map(([media]) => media.slice('m='.length).split(' ')[0]);
  if (kinds.join(' ') !== SECTIONS) throw new Error('the description has other media sections than a call');
  const [audio, ...others] = sections.map(withoutStrayFeedback);
  return `${[head, hidingSpeech(audio), ...others].flat().join('\r\n')}\r\n`;
}

/**
 * Firefox lists feedback for codecs that it does not offer, and Chromium then refuses the whole description.
 * @param {string[]} section
 */
function withoutStrayFeedback(section) {
  const offered = section[0].split(' ').slice(3);
  return section.filter((line) => {
    const type = line.match(/^a=rtcp-fb:(\d+) /)?.[1];
    return !type || offered.includes(type);
  });
}

/**
 * The remote description decides how this side sends. A relay could tell who speaks from the size of the packets, and
 * from the audio level in their unencrypted header.
 * @param {string[]} section
 */
function hidingSpeech(section) {
  const opus = section.map((line) => line.match(/^a=rtpmap:(\d+) opus\//i)?.[1]).find(Boolean);
  if (!opus) throw new Error('the description does not offer Opus');
  const kept = section.filter((line) => !/^a=extmap:.*audio-level/.test(line) && !line.startsWith(`a=fmtp:${opus} `));
  return [...kept, `a=fmtp:${opus} useinbandfec=1;usedtx=0;cbr=1`];
}
