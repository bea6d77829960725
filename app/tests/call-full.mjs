/**
 * One device talks with seven others at three relays, and a ninth is refused.
 *
 * One machine cannot encode the 56 streams of a whole call of eight. So the seven block each other, which leaves them
 * only their links to the first.
 */

import assert from 'node:assert/strict';
import {setTimeout as sleep} from 'node:timers/promises';
import {hears, opened, sees} from './call-probe.mjs';
import {areOut, dial, enterAll, press, screenOf} from './callers.mjs';
import {Person, checkProblems, does, play, review} from './stage.mjs';

const NAMES = ['Alice', 'Bob', 'Carol', 'Dave', 'Erin', 'Frank', 'Grace', 'Heidi', 'Ivan'];
const RELAYS = ['a.localhost', 'b.localhost', 'c.localhost'];
/** Maximum upload of a device that sends its voice and its camera to seven peers, bits per second. */
const MAX_UPLOAD = 1_600_000;

const join = ({page}) => page.getByRole('button', {name: 'Join', exact: true}).click();

/** Returns the bits per second that a page sends over all its links, and the sum of the limits for its camera. */
async function upload({page}) {
  const read = () =>
    page.evaluate(async () => {
      const peers = window.probe.peers.filter((peer) => peer.connectionState === 'connected');
      const reports = await Promise.all(peers.map((peer) => peer.getStats()));
      const transports = reports.flatMap((report) => [...report.values()]).filter(({type}) => type === 'transport');
      const limits = peers.map((peer) => peer.getSenders()[1].getParameters().encodings[0].maxBitrate);
      const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
      return {bytes: sum(transports.map(({bytesSent}) => bytesSent)), limit: sum(limits), time: performance.now()};
    });
  const before = await read();
  await sleep(5000);
  const after = await read();
  return {sent: (8000 * (after.bytes - before.bytes)) / (after.time - before.time), cameraLimit: after.limit};
}

await play(async (cast) => {
  const people = NAMES.map((name, index) => cast(new Person(name.toLowerCase(), RELAYS[index % RELAYS.length])));
  const [alice, ...others] = people;
  const [peers, ninth] = [others.slice(0, -1), others.at(-1)];
  await Promise.all(people.map((person, index) => person.enrol(NAMES[index])));
  for (const other of others) await alice.befriend(other);
  await does('alice', 'room', 'create', 'Garden', ...others.map(({alias}) => alias));
  await Promise.all(others.map(({name}) => does(name, 'send', 'Garden', `Here is ${name}`)));
  await Promise.all(
    peers.map(async (peer) => {
      for (const other of peers) if (other !== peer) await does(peer.name, 'block', other.alias);
    }),
  );
  await enterAll(people);
  await Promise.all(people.map((person) => person.choose('Garden')));

  console.log('seven join, and each hears the first');
  await dial(alice);
  for (const peer of peers) {
    await join(peer);
    await hears(peer.page, [alice.number]);
  }
  const numbersOf = (some) => some.map(({number}) => number);
  await hears(alice.page, numbersOf(peers));
  await screenOf(alice).getByText('Several people cannot hear each other').waitFor();
  await review(alice.page, 'eight people');

  console.log('a ninth is refused');
  await ninth.page.locator('.call-banner', {hasText: '5 others'}).waitFor();
  await join(ninth);
  await ninth.page.getByText('This call is full').waitFor();
  await review(ninth.page, 'full call');
  await ninth.dismiss();
  await areOut(ninth);
  assert.equal((await opened(ninth.page)).connections, 0);

  console.log('a camera reaches all seven within the bound of the upload');
  // The test picture hardly moves, so it needs far less than its limit. A real one would use all of that.
  const voice = await upload(alice);
  await press(alice, 'Turn camera on');
  for (const {page} of peers) await sees(page, [alice.number]);
  const {sent, cameraLimit} = await upload(alice);
  console.log(`  bits per second: voice ${Math.round(voice.sent)}, with a camera ${Math.round(sent)}`);
  assert.ok(Math.max(sent, voice.sent + cameraLimit) <= MAX_UPLOAD, `the camera may add ${cameraLimit}`);
  await press(alice, 'Turn camera off');

  console.log('the ninth joins when there is room');
  for (const peer of peers) await press(peer, 'Leave call');
  await areOut(...peers);
  await join(ninth);
  await hears(ninth.page, [alice.number]);
  await Promise.all([press(alice, 'Leave call'), press(ninth, 'Leave call')]);
  await areOut(alice, ninth);
  checkProblems(...people);
});
