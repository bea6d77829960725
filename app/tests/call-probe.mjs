/**
 * Proves that sound and pictures arrive in a call. Counters cannot: a muted track sends packets too.
 *
 * Each person has a number from 0 to 7, which gives their microphone a tone, and their camera and screen a colour with
 * a blinking corner. The probe reads what the elements of the receiving page really play. It imports nothing, so any
 * test with a Playwright page can use it.
 */

/** Maximum time until something must be true, milliseconds. A lost link takes several attempts on a busy machine. */
const TIMEOUT = 60_000;

/** Replaces the devices of a page, now and after each reload. */
export async function installProbe(page, number) {
  await page.addInitScript(inPage, number);
  await page.evaluate(inPage, number);
}

/** Waits until a page plays the tones of these people, and no other tone. */
export const hears = (page, numbers, timeout) => reads(page, 'tones', numbers, timeout);

/** Waits until a page shows the moving cameras of these people, and no other. Its own camera does not count. */
export const sees = (page, numbers, timeout) => reads(page, 'cameras', numbers, timeout);

/** Waits until a page shows the moving screens of these people, and no other. */
export const seesScreens = (page, numbers, timeout) => reads(page, 'screens', numbers, timeout);

/** Waits until exactly these sources of a page are on: `camera`, `microphone` and `screen`. */
export const captures = (page, sources, timeout) => reads(page, 'sources', sources, timeout);

/** Waits until a page plays a repeating tone, or does not. */
export const rings = (page, isRinging = true) => reads(page, 'loops', isRinging ? [true] : []);

/** Waits until a page captures nothing, plays nothing, and has closed all its connections. */
export async function isIdle(page) {
  for (const reading of ['sources', 'connections', 'players', 'loops']) await reads(page, reading, []);
}

/** Waits until a page has shown a toast since the last wait for one, however briefly, and removes all toasts. */
export async function hasShown(page, text, timeout = TIMEOUT) {
  const isShown = (text) => window.probe.toasts.some((toast) => toast.includes(text));
  await page.waitForFunction(isShown, text, {timeout, polling: 100}).catch(async (cause) => {
    throw new Error(`no toast says "${text}": ${await page.evaluate(() => window.probe.toasts.join(' | '))}`, {cause});
  });
  await page.evaluate(() => {
    window.probe.toasts.length = 0;
    for (const toast of document.querySelectorAll('.toast')) toast.remove();
  });
}

/** Returns how many devices and connections a page has ever opened. */
export const opened = (page) =>
  page.evaluate(() => ({tracks: window.probe.tracks.length, connections: window.probe.peers.length}));

/** Returns the kind of the local candidate of each connected link, such as `host` or `relay`. */
export const paths = (page) => page.evaluate(() => window.probe.paths());

/** Lets a source fail with an error of this name from now on, or work again without one. */
export const refuse = (page, source, name) =>
  page.evaluate(([source, name]) => void (window.probe.errors[source] = name), [source, name]);

/** Ends the tracks of a source, as the browser does when its device is unplugged. */
export const unplug = (page, source) => page.evaluate((source) => window.probe.unplug(source), source);

async function reads(page, reading, expected, timeout = TIMEOUT) {
  const wanted = JSON.stringify(expected.toSorted());
  const read = ([reading, start]) => window.probe[reading](start);
  for (const start = Date.now(), end = start + timeout; ;) {
    const found = JSON.stringify((await page.evaluate(read, [reading, start])).sort());
    if (found === wanted) return;
    if (Date.now() > end) throw new Error(`the ${reading} are ${found}, and not ${wanted}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** Runs in the page. */
function inPage(own) {
  if (window.probe || !navigator.mediaDevices) return;
  const NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];
  /** Time for which a page is watched, milliseconds. A tone that has ended is gone from all buffers by then. */
  const WATCH_TIME = 1200;
  const BLINK_TIME = 250;
  /** Time within which a picture that moves has blinked, milliseconds. A busy machine sends few frames. */
  const MOTION_TIME = 8000;
  const FFT_SIZE = 4096;
  const toneOf = (number) => 400 + 200 * number;
  const colourOf = (number) => [1, 2, 4].map((bit) => ((number + 1) & bit ? 150 : 70));
  const sleep = (delay) => new Promise((resolve) => setTimeout(resolve, delay));
  const [tracks, peers, loops, errors] = [[], [], [], {}];
  let context;
  const audio = () => (context ??= new AudioContext());

  function microphone() {
    const oscillator = new OscillatorNode(audio(), {frequency: toneOf(own)});
    const [gain, output] = [new GainNode(audio(), {gain: 0.3}), audio().createMediaStreamDestination()];
    oscillator.connect(gain).connect(output);
    oscillator.start();
    // Otherwise the tones of all earlier calls would keep the processor busy.
    const timer = setInterval(() => {
      if (output.stream.getTracks()[0].readyState !== 'ended') return;
      clearInterval(timer);
      oscillator.stop();
      gain.disconnect();
    }, WATCH_TIME);
    return output.stream;
  }

  /** A camera shows a head and blinks at the left. A screen shows lines of text and blinks at the right. */
  function film(isScreen) {
    const scale = isScreen ? 3 : 1;
    const canvas = Object.assign(document.createElement('canvas'), {width: 320 * scale, height: 180 * scale});
    const pen = canvas.getContext('2d');
    pen.scale(scale, scale);
    pen.fillStyle = `rgb(${colourOf(own)})`;
    pen.fillRect(0, 0, 320, 180);
    pen.fillStyle = '#e8dccb';
    if (isScreen) for (let line = 0; line < 8; line += 1) pen.fillText('Beans, peas and tomatoes', 70, 45 + 15 * line);
    else pen.fill(new Path2D('M160 45a32 36 0 1 0 .1 0M90 180a70 58 0 0 1 140 0'));
    const stream = canvas.captureStream();
    let isLit = false;
    const timer = setInterval(() => {
      if (stream.getTracks()[0].readyState === 'ended') clearInterval(timer);
      // A regular blink could look still at a low frame rate.
      if (Math.random() < 0.75) isLit = !isLit;
      pen.fillStyle = isLit ? '#fff' : '#000';
      pen.fillRect(isScreen ? 290 : 0, 0, 30, 30);
    }, BLINK_TIME);
    return stream;
  }

  async function open(source, constraints) {
    const isAllowed = source !== 'screen' || (document.featurePolicy?.allowsFeature('display-capture') ?? true);
    const error = isAllowed ? errors[source] : 'NotAllowedError';
    if (error) throw new DOMException('refused by the probe', error);
    const stream = source === 'microphone' ? microphone() : film(source === 'screen');
    tracks.push({source, constraints, track: stream.getTracks()[0]});
    return stream;
  }

  navigator.mediaDevices.getUserMedia = ({audio, video}) => open(audio ? 'microphone' : 'camera', audio ?? video);
  navigator.mediaDevices.getDisplayMedia = ({video}) => open('screen', video);
  if (window.RTCPeerConnection) {
    window.RTCPeerConnection = class extends window.RTCPeerConnection {
      constructor(configuration) {
        super(configuration);
        peers.push(this);
      }
    };
  }
  const {start} = AudioBufferSourceNode.prototype;
  AudioBufferSourceNode.prototype.start = function (...times) {
    if (this.loop) loops.push(this);
    start.apply(this, times);
  };

  const toasts = [];
  new MutationObserver((changes) => {
    const added = changes.flatMap(({addedNodes}) => [...addedNodes]);
    toasts.push(...added.filter((node) => node.matches?.('.toast')).map((toast) => toast.textContent));
  }).observe(document, {childList: true, subtree: true});

  const playing = (tag) => [...document.querySelectorAll(tag)].filter((player) => player.srcObject && !player.paused);

  /** Calls `look` again and again for the time of one reading. */
  async function watch(look) {
    for (const end = Date.now() + WATCH_TIME; Date.now() < end; await sleep(70)) look();
  }

  async function tones() {
    const [found, bins] = [new Set(), new Float32Array(FFT_SIZE / 2)];
    const ears = playing('audio')
      .filter((player) => !player.muted && player.volume > 0)
      .map((player) => {
        const source = audio().createMediaStreamSource(player.srcObject);
        const analyser = new AnalyserNode(audio(), {fftSize: FFT_SIZE, smoothingTimeConstant: 0});
        source.connect(analyser);
        return {source, analyser};
      });
    await watch(() => {
      for (const {analyser} of ears) {
        analyser.getFloatFrequencyData(bins);
        const peak = Math.max(...bins);
        const hertz = (bins.indexOf(peak) * audio().sampleRate) / FFT_SIZE;
        const number = NUMBERS.find((number) => Math.abs(toneOf(number) - hertz) < 25);
        if (peak > -50 && number !== undefined) found.add(number);
      }
    });
    for (const {source} of ears) source.disconnect();
    return [...found];
  }

  /** When each corner of each person was last seen lit, and dark. */
  const sightings = new Map();

  /** Returns the people whose picture is shown, and has blinked since `start` in this column of a grid of 32 by 18. */
  async function pictures(column, start) {
    const pen = new OffscreenCanvas(32, 18).getContext('2d', {willReadFrequently: true});
    const at = (x, y) => pen.getImageData(x, y, 1, 1).data;
    const isOwn = (video) => tracks.some(({track}) => video.srcObject.getTracks().includes(track));
    const seen = new Set();
    await watch(() => {
      for (const video of playing('video')) {
        if (!video.videoWidth || !video.checkVisibility() || isOwn(video)) continue;
        pen.drawImage(video, 0, 0, 32, 18);
        const [ground, [corner]] = [at(2, 15), at(column, 1)];
        const number = NUMBERS.find((one) => colourOf(one).every((part, index) => Math.abs(ground[index] - part) < 30));
        if (corner >= 35 && corner <= 215) continue;
        seen.add(number);
        sightings.set(`${column} ${number} ${corner > 215}`, Date.now());
      }
    });
    const since = Math.max(start, Date.now() - MOTION_TIME);
    const hasBlinked = (number) =>
      [true, false].every((isLit) => sightings.get(`${column} ${number} ${isLit}`) >= since);
    return NUMBERS.filter((number) => seen.has(number) && hasBlinked(number));
  }

  async function pathOf(peer) {
    const report = await peer.getStats();
    const entries = [...report.values()];
    const selected = entries.find(({type}) => type === 'transport')?.selectedCandidatePairId;
    const pair = report.get(selected) ?? entries.find(({type, selected}) => type === 'candidate-pair' && selected);
    const local = report.get(pair?.localCandidateId);
    return local?.relayProtocol ? 'relay' : local?.candidateType;
  }

  const live = () => tracks.filter(({track}) => track.readyState === 'live');
  window.probe = {
    tracks,
    peers,
    errors,
    toasts,
    tones,
    cameras: (start) => pictures(1, start),
    screens: (start) => pictures(30, start),
    sources: () => live().map(({source}) => source),
    connections: () => peers.map((peer) => peer.signalingState).filter((state) => state !== 'closed'),
    players: () => playing('audio, video').map((player) => player.localName),
    loops: () => loops.filter((node) => node.context.state !== 'closed').map(() => true),
    paths: () => Promise.all(peers.filter((peer) => peer.connectionState === 'connected').map(pathOf)),
    unplug(source) {
      for (const {track} of live().filter((one) => one.source === source)) {
        track.stop();
        track.dispatchEvent(new Event('ended'));
      }
    },
  };
}
