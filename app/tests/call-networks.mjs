/** Calls in the networks that people really have. The first argument names one. */

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import {opened, sees} from './call-probe.mjs';
import {answer, areOut, dial, hangUp, hearEachOther, press, ringOf, usePrivateCalls} from './callers.mjs';
import {Relay, Resident, Site, acquaint, interrupt, routeOf, sitDown} from './internet.mjs';
import {checkProblems, does, play, setup, until} from './stage.mjs';

const [network, argument] = process.argv.slice(2);

/** Any route through a TURN server. Chromium may keep a TCP path that has worked first, even where UDP works too. */
const RELAYED = /^(udp|tcp|tls) /;

const twoRelays = async (a, b = a) => [await Relay.create('a.example', a), await Relay.create('b.example', b)];

/** Returns Alice and Bob, who are at home, each behind a router, and have their chat open. */
async function twoHomes(cast, [a, b], prepare = () => undefined) {
  const alice = cast(new Resident('alice', a, await Site.create('home')));
  const bob = cast(new Resident('bob', b, await Site.create('home')));
  for (const {site} of [alice, bob]) prepare(site);
  await acquaint(alice, bob);
  await sitDown(alice, bob);
  return [alice, bob];
}

const strictNat = (site) => site.useStrictNat();

/** Waits until the links of people take a route. The first route that works may not be the best. */
async function expectRoute(people, route) {
  let routes;
  await until(async () => (routes = await Promise.all(people.map(routeOf))).every((one) => route.test(one))).catch(() =>
    assert.fail(`the routes are ${routes}, and not ${route}`),
  );
  console.log(`  routes: ${routes.join(', ')}`);
}

async function connect(caller, callee, route, kind) {
  await dial(caller, kind);
  await answer(callee);
  await hearEachOther(caller, callee);
  await expectRoute([caller, callee], route);
}

/** Makes a whole call with sound and pictures. */
async function talk(caller, callee, route) {
  await connect(caller, callee, route, 'Video call');
  await Promise.all([sees(caller.page, [callee.number]), sees(callee.page, [caller.number])]);
  await hangUp(caller, callee);
}

/** Checks for some seconds that people hear each other. */
async function keepTalking(people, seconds) {
  for (const end = Date.now() + 1000 * seconds; Date.now() < end;) await hearEachOther(...people);
}

async function nat(cast) {
  const [a, b] = await twoRelays();
  const [alice, bob] = await twoHomes(cast, [a, b]);

  console.log('until Bob accepts, he sends no UDP, and nothing to anyone but his relay');
  const own = `ip daddr . meta l4proto . th dport != { ${b.site.address} . tcp . 443 }`;
  const strays = bob.site.count(`meta l4proto { tcp, udp } ${own}`);
  await dial(alice);
  await ringOf(bob).waitFor();
  // A message has then made the whole way after the ringing began.
  await alice.dismiss();
  await alice.say('Please pick up');
  await bob.sees('Please pick up');
  await alice.page.getByRole('button', {name: 'Return to call'}).click();
  assert.equal(strays(), 0);
  await answer(bob);
  await hearEachOther(alice, bob);
  assert.notEqual(strays(), 0);
  await hangUp(alice, bob);

  console.log('ordinary routers allow a direct path');
  await talk(bob, alice, /^direct/);

  console.log('strict routers do not');
  for (const {site} of [alice, bob]) site.useStrictNat();
  await talk(alice, bob, RELAYED);
  return [alice, bob];
}

async function behindFirewalls(cast, allowed, route) {
  const [alice, bob] = await twoHomes(cast, await twoRelays(), (site) => site.allowOnly(allowed));
  await talk(alice, bob, route);
  return [alice, bob];
}

async function ipv6(cast) {
  const [a, b] = await twoRelays({hasIpv6: true});
  const alice = cast(new Resident('alice', a, await Site.create('public')));
  const bob = cast(new Resident('bob', b, await Site.create('public')));
  const carol = cast(new Resident('carol', b, await Site.create('home')));
  for (const {site} of [alice, bob]) {
    site.addIpv6();
    site.removeIpv4();
  }
  await acquaint(alice, bob, carol);
  await sitDown(alice, bob, carol);
  console.log('both have only IPv6');
  await talk(alice, bob, /^direct/);
  await usePrivateCalls(bob);
  await talk(alice, bob, / b.example$/);
  console.log('one has only IPv6, and the other only IPv4');
  await alice.choose('carol');
  await talk(carol, alice, RELAYED);
  return [alice, bob, carol];
}

async function forwardedPort(cast) {
  const site = await Site.create('home');
  site.forward('tcp dport 443');
  const relay = await Relay.create('a.example', {site});
  const [alice, bob] = await twoHomes(cast, [relay, relay], strictNat);
  console.log('only the port for HTTPS is forwarded');
  await talk(alice, bob, /^tls/);
  console.log('one port for UDP is added');
  site.forward('tcp dport 443', 'udp dport 3478');
  await talk(bob, alice, /^udp/);
  return [alice, bob];
}

async function loss(cast) {
  const people = await twoHomes(cast, await twoRelays(), strictNat);
  for (const {site} of people) await site.setWire(12, 0.05);
  await talk(...people, RELAYED);
  await connect(...people.toReversed(), RELAYED);
  await keepTalking(people, 30);
  await hangUp(...people);
  return people;
}

async function newAddress(cast) {
  const people = await twoHomes(cast, await twoRelays(), strictNat);
  const [alice, bob] = people;
  await connect(alice, bob, RELAYED);
  for (const [what, cause] of [
    ['the caller moves to another network', () => alice.site.changeNetwork()],
    ['the router of the callee gets another address', () => bob.site.changePublicAddress()],
  ]) {
    console.log(`${what}: sound again after ${await interrupt(people, cause)} ms`);
    await hearEachOther(alice, bob);
  }
  await hangUp(alice, bob);
  return people;
}

async function killedRelay(cast) {
  const relays = await twoRelays();
  const people = await twoHomes(cast, relays);
  const all = (act) => Promise.all(relays.map(act));

  console.log('a direct call needs no relay');
  await connect(...people, /^direct/);
  const links = await opened(people[0].page);
  await all((relay) => relay.kill());
  await keepTalking(people, 60);
  assert.deepEqual(await opened(people[0].page), links);
  await all((relay) => relay.start());
  await hangUp(...people);

  console.log('the relay that carries a call is killed, and started again');
  for (const {site} of people) site.useStrictNat();
  await connect(...people, RELAYED);
  const route = await routeOf(people[0]);
  const carrier = relays.find(({domain}) => route.endsWith(domain));
  console.log(`  sound again after ${await interrupt(people, () => carrier.kill().then(() => carrier.start()))} ms`);
  await keepTalking(people, 15);

  console.log('both relays are killed, and started again');
  const restart = () => all((relay) => relay.kill()).then(() => all((relay) => relay.start()));
  console.log(`  sound again after ${await interrupt(people, restart)} ms`);
  await hearEachOther(...people);
  await hangUp(...people);
  return people;
}

/** Alice's relay uses a coturn with the configuration from the operator's guide, and Bob's has no TURN server. */
async function coturn(cast) {
  const [site, secret] = [await Site.create('public'), 'only for this test'];
  const guide = readFileSync('../../docs/operator/calls.md', 'utf8').match(/```ini\n([^`]*use-auth-secret[^`]*)```/)[1];
  const configuration = guide.replace(/^ +/gm, '').replace('SECRET', secret).replaceAll('203.0.113.7', site.address);
  writeFileSync(join(setup.folder, 'turnserver.conf'), configuration);
  const args = ['-c', './turnserver.conf', '--log-file=stdout', '--pidfile=coturn.pid', '--userdb=coturn.db'];
  spawn(site.wrap('turnserver'), args, {cwd: setup.folder, stdio: 'ignore'});
  writeFileSync(join(setup.folder, 'turn-secret'), `${secret}\n`, {mode: 0o600});
  const urls = ['udp', 'tcp'].map((transport) => `turn:${site.address}?transport=${transport}`);
  const calls = `turn_urls = ${JSON.stringify(urls)}\nturn_secret_file = "turn-secret"`;
  const [alice, bob] = await twoHomes(cast, await twoRelays({calls}, {calls: 'enabled = false'}), strictNat);
  const through = (transport) => new RegExp(`^${transport} ${site.address}$`);
  for (const person of [alice, bob]) person.site.allowOnly('tcp dport 443', 'meta l4proto udp');
  await connect(alice, bob, through('udp'));
  await keepTalking([alice, bob], 15);
  assert.equal((await opened(alice.page)).connections, 1);
  await hangUp(alice, bob);
  for (const person of [alice, bob]) person.site.allowOnly('meta l4proto tcp');
  await talk(bob, alice, through('tcp'));
  return [alice, bob];
}

async function released(cast) {
  const [a, b] = await twoRelays({}, {program: join(argument, 'posthouse-relay')});
  const bob = cast(new Resident('bob', b, await Site.create('home')));
  const alice = cast(new Resident('alice', a, await Site.create('home')));
  const carol = new Resident('carol', a, await Site.create('home'), join(argument, 'posthouse'));
  for (const {site} of [alice, bob]) site.useStrictNat();
  await acquaint(bob, alice, carol);
  await does('bob', 'room', 'create', 'Garden', alice.alias, carol.alias);
  for (const name of ['alice', 'carol']) await does(name, 'send', 'Garden', `Here is ${name}`);
  await sitDown(bob, alice);

  console.log('Bob, whose relay is the released one, talks through that of Alice');
  await talk(alice, bob, / a.example$/);
  await talk(bob, alice, / a.example$/);

  /** Returns all that Carol's released client shows of what happens in a chat of Bob. */
  async function shown(title, chat, act) {
    await bob.choose(title);
    const history = async (last) => {
      await bob.say(last);
      return until(async () => {
        const lines = await does('carol', 'history', chat);
        return lines.at(-1)?.text === last && lines;
      });
    };
    const before = await history('Before the call');
    await act();
    return (await history('After the call')).slice(before.length, -1).map(({text}) => text);
  }

  console.log(
    'Carol sees one line for a call to her, and one for a call of the others in a group at the released relay',
  );
  const direct = await shown('carol', bob.alias, async () => {
    await dial(bob);
    await bob.sees('Voice call');
    await press(bob, 'End call');
    await areOut(bob);
  });
  assert.deepEqual(direct, ['[Voice call. Update Posthouse to answer.]']);
  const group = await shown('Garden', 'Garden', async () => {
    await connect(bob, alice, / a.example$/, 'Video call');
    for (const person of [alice, bob]) await press(person, 'Leave call');
    await areOut(alice, bob);
  });
  assert.deepEqual(group, ['[Video call. Update Posthouse to answer.]']);
  return [alice, bob];
}

async function long(cast) {
  const people = await twoHomes(cast, await twoRelays(), strictNat);
  // So both kinds of allocation have to be renewed.
  people[1].site.allowOnly('meta l4proto tcp');
  await connect(...people, RELAYED);
  const links = () => Promise.all(people.map(async ({page}) => (await opened(page)).connections));
  const [began, first] = [Date.now(), await links()];
  for (let minute = 1; minute <= Number(argument); minute += 1) {
    await sleep(began + 60_000 * minute - Date.now());
    await hearEachOther(...people);
    console.log(`minute ${minute}: sound; links ${await links()}; routes ${await Promise.all(people.map(routeOf))}`);
  }
  assert.deepEqual(await links(), first, 'a link was replaced');
  await hangUp(...people);
  return people;
}

const NETWORKS = {
  nat,
  'no-udp': (cast) => behindFirewalls(cast, 'meta l4proto tcp', /^(tcp|tls)/),
  'only-443': (cast) => behindFirewalls(cast, 'tcp dport 443', /^tls/),
  ipv6,
  'forwarded-port': forwardedPort,
  loss,
  'new-address': newAddress,
  'killed-relay': killedRelay,
  coturn,
  released,
  long,
};

await play(async (cast) => checkProblems(...(await NETWORKS[network](cast))));
