/**
 * Measures how long a call takes to ring and to have sound, in turns with a bare WebRTC page. The argument is the
 * number of calls. `docs/develop/benchmarks.md` describes the method.
 */

import {setTimeout as sleep} from 'node:timers/promises';
import {hears, installProbe, opened} from './call-probe.mjs';
import {hangUp, hearEachOther, ringOf} from './callers.mjs';
import {Relay, Resident, Site, acquaint, interrupt, nextTone, routeOf, sitDown} from './internet.mjs';
import {ask, play} from './stage.mjs';

/** Delay of each site's wire, milliseconds. A round trip between any two sites passes four. */
const DELAY = 13;
/** Pause between two calls, milliseconds. It keeps a person below the relay's limit for tickets. */
const PAUSE = 1000;
const BARE_URL = 'http://bare.localhost/';

const attempts = Number(process.argv[2]);
const samples = new Map();
const note = (name, value) => samples.set(name, [...(samples.get(name) ?? []), value]);
const percentile = (name, share) =>
  samples.get(name).toSorted((a, b) => a - b)[Math.ceil(samples.get(name).length * share) - 1];

/** Clicks a button from within its page, and returns the time. */
const click = (button) =>
  button.evaluate((element) => {
    const now = Date.now();
    element.click();
    return now;
  });

/** Resolves with the time at which a page next shows an incoming call. */
const nextRing = (page) =>
  page.evaluate(async () => {
    for (const end = Date.now() + 60_000; !document.querySelector('[role=alertdialog]');) {
      if (Date.now() > end) throw new Error('it does not ring');
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    return Date.now();
  });

/** Returns the milliseconds from `accept` until both pages play a tone. */
async function untilSound(pages, accept) {
  const tones = pages.map((page) => nextTone(page));
  const [accepted, ...heard] = await Promise.all([accept(), ...tones]);
  return Math.max(...heard) - accepted;
}

/** Makes a call with the app. Returns the configuration of its connection. */
async function appCall(caller, callee, prefix) {
  const button = caller.page.locator('.head').getByRole('button', {name: 'Voice call', exact: true});
  const [rang, clicked] = await Promise.all([nextRing(callee.page), click(button)]);
  note('click_to_ring_ms', rang - clicked);
  const accept = ringOf(callee).getByRole('button', {name: 'Accept', exact: true});
  await accept.waitFor();
  note(`${prefix}accept_to_sound_ms`, await untilSound([caller.page, callee.page], () => click(accept)));
  await hearEachOther(caller, callee);
  if (prefix && (await routeOf(caller)) === 'direct') throw new Error('the call is not relayed');
  return caller.page.evaluate(() => window.probe.peers.at(-1).getConfiguration());
}

/** Runs in the bare page. Like the app, it contacts nobody until the callee has accepted. */
function barePage() {
  let [microphone, connection, steps] = [undefined, undefined, Promise.resolve()];
  const open = async () => (microphone = await navigator.mediaDevices.getUserMedia({audio: true}));
  const describe = async () => {
    await connection.setLocalDescription();
    window.tell({description: connection.localDescription.toJSON()});
  };
  const connect = () => {
    connection = new RTCPeerConnection(window.bare.configuration);
    connection.addTrack(microphone.getTracks()[0], microphone);
    connection.onicecandidate = ({candidate}) => candidate && window.tell({candidate: candidate.toJSON()});
    connection.ontrack = ({streams: [srcObject]}) =>
      document.body.append(Object.assign(new Audio(), {srcObject, autoplay: true}));
  };
  const handle = async ({description, candidate}) => {
    if (candidate) return connection.addIceCandidate(candidate);
    if (description.type === 'offer') connect();
    await connection.setRemoteDescription(description);
    if (description.type === 'offer') await describe();
  };
  window.bare = {
    open,
    receive: (signal) => void (steps = steps.then(() => handle(signal)).catch(() => undefined)),
    async accept() {
      const now = Date.now();
      await open();
      connect();
      await describe();
      return now;
    },
    end() {
      connection.close();
      microphone.getTracks()[0].stop();
      document.body.replaceChildren();
    },
  };
}

/** Opens the bare page in a person's browser. Its signals take as long as a packet between the two people. */
async function openBare(person, other) {
  const page = await person.context.newPage();
  await page.route(BARE_URL, (route) => route.fulfill({contentType: 'text/html', body: '<!doctype html><body>'}));
  await page.goto(BARE_URL);
  await installProbe(page, person.number);
  await page.exposeFunction('tell', (signal) =>
    sleep(2 * DELAY).then(() => other.bare.evaluate((signal) => window.bare.receive(signal), signal)),
  );
  await page.evaluate(barePage);
  person.bare = page;
}

async function bareCall(caller, callee, configuration, prefix) {
  const pages = [caller.bare, callee.bare];
  for (const page of pages) await page.evaluate((value) => (window.bare.configuration = value), configuration);
  await caller.bare.evaluate(async () => void (await window.bare.open()));
  const time = await untilSound(pages, () => callee.bare.evaluate(() => window.bare.accept()));
  note(`${prefix}bare_accept_to_sound_ms`, time);
  await Promise.all([hears(caller.bare, [callee.number]), hears(callee.bare, [caller.number])]);
  for (const page of pages) await page.evaluate(() => window.bare.end());
}

await play(async (cast) => {
  const relays = [await Relay.create('a.example'), await Relay.create('b.example')];
  const alice = cast(new Resident('alice', relays[0], await Site.create('home')));
  const bob = cast(new Resident('bob', relays[1], await Site.create('home')));
  for (const {site} of [...relays, alice, bob]) await site.setWire(DELAY);
  await acquaint(alice, bob);
  await sitDown(alice, bob);
  await Promise.all([openBare(alice, bob), openBare(bob, alice)]);

  let connected = 0;
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const [caller, callee] = attempt % 2 ? [bob, alice] : [alice, bob];
    const prefix = attempt < attempts / 2 ? '' : 'relayed_';
    if (prefix) for (const {site} of [alice, bob]) site.useStrictNat();
    const {connections} = await opened(caller.page);
    const configuration = await appCall(caller, callee, prefix);
    if ((await opened(caller.page)).connections === connections + 1) connected += 1;
    if (attempt === attempts - 1) note('sound_again_ms', await interrupt([alice, bob], () => bob.site.changeNetwork()));
    await hangUp(caller, callee);
    await sleep(PAUSE);
    await bareCall(caller, callee, configuration, prefix);
    const last = (name) => samples.get(name).at(-1);
    const [ours, bare] = [last(`${prefix}accept_to_sound_ms`), last(`${prefix}bare_accept_to_sound_ms`)];
    console.log(
      `call ${attempt + 1}: rings after ${last('click_to_ring_ms')} ms, sound after ${ours} ms, bare ${bare} ms`,
    );
  }

  const figures = {attempts, connected, round_trip_ms: 4 * DELAY};
  for (const name of samples.keys()) figures[name] = percentile(name, 0.5);
  for (const name of ['click_to_ring', 'accept_to_sound', 'relayed_accept_to_sound'])
    figures[`${name}_p95_ms`] = percentile(`${name}_ms`, 0.95);
  for (const prefix of ['', 'relayed_']) {
    const ratio = figures[`${prefix}accept_to_sound_ms`] / figures[`${prefix}bare_accept_to_sound_ms`];
    figures[`${prefix}sound_ratio_to_bare`] = Number(ratio.toFixed(2));
  }
  await ask(`report ${JSON.stringify(figures)}`);
});
