/**
 * Relays and people in a simulated internet. `tests/internet/src/script.rs` creates the sites and their wires.
 *
 * Relays have names and certificates, and use the standard ports. Every program and every browser runs at a site, and
 * can reach nothing but other sites.
 */

import {execFileSync, spawn} from 'node:child_process';
import {X509Certificate, createHash} from 'node:crypto';
import {once} from 'node:events';
import {appendFileSync, mkdirSync, openSync, readFileSync, writeFileSync} from 'node:fs';
import {basename, join} from 'node:path';
import {createInterface} from 'node:readline';
import {installProbe} from './call-probe.mjs';
import {Person, ask, does, launchBrowser, programs, setup} from './stage.mjs';

const DOMAINS = ['a.example', 'b.example'];
/** Like the IPv4 addresses of the sites, these only look public. */
const IPV6_PREFIX = '2a0f:7::';

const inFolder = (name) => join(setup.folder, name);
const [HOSTS, AUTHORITY, CERTIFICATE, KEY] = ['hosts', 'authority.pem', 'certificate.pem', 'key.pem'].map(inFolder);

writeFileSync(HOSTS, '127.0.0.1 localhost\n::1 localhost\n');
const trustedKey = issueCertificate();

/** Writes an authority and one certificate for all relays. Returns the hash by which Chromium trusts it. */
function issueCertificate() {
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'.split(' ');
  const make = (...args) => execFileSync('openssl', [...request, ...args], {stdio: 'ignore'});
  const authorityKey = inFolder('authority.key');
  make('-subj', '/CN=authority', '-keyout', authorityKey, '-out', AUTHORITY);
  const extensions = [`subjectAltName=${DOMAINS.map((name) => `DNS:${name}`)}`, 'basicConstraints=critical,CA:FALSE'];
  const signing = ['-CA', AUTHORITY, '-CAkey', authorityKey, ...extensions.flatMap((text) => ['-addext', text])];
  make('-subj', '/CN=relay', '-keyout', KEY, '-out', CERTIFICATE, ...signing);
  const key = new X509Certificate(readFileSync(CERTIFICATE)).publicKey.export({type: 'spki', format: 'der'});
  return createHash('sha256').update(key).digest('base64');
}

const inside = (namespace, command, input) =>
  execFileSync('ip', ['netns', 'exec', namespace, ...command.split(' ')], {input, encoding: 'utf8'});

/** A machine with a public address, or one at home behind a router. */
export class Site {
  /** @param {'public' | 'home'} kind */
  static async create(kind) {
    return Object.assign(new Site(), JSON.parse(await ask(`site ${kind}`)));
  }

  /** The address of a machine at home in its own network. */
  get localAddress() {
    return inside(this.namespace, 'ip -4 -o address show dev eth').match(/inet ([\d.]+)/)[1];
  }

  /** Writes a script that runs a program here, with the names and the authority of this internet. */
  wrap(program) {
    const folder = inFolder(`site-${this.number}`);
    const path = join(folder, basename(program));
    // `ip netns exec` gives the program a mount namespace of its own.
    const names = `mount --bind ${HOSTS} /etc/hosts && mount --bind /dev/null /etc/resolv.conf && exec "$0" "$@"`;
    const command = `exec ip netns exec ${this.namespace} sh -c '${names}' '${program}' "$@"`;
    mkdirSync(folder, {recursive: true});
    writeFileSync(path, `#!/bin/sh\nexport SSL_CERT_FILE=${AUTHORITY} SSL_CERT_DIR=\n${command}\n`, {mode: 0o755});
    return path;
  }

  /** Sets the delay in milliseconds and the share of lost frames, for each direction. */
  async setWire(delay, loss = 0) {
    await ask(`wire ${this.number} ${delay} ${loss}`);
  }

  /** Replaces a chain of nftables at the router. */
  #setChain(name, hook, rules) {
    const table = `table inet ${name}`;
    inside(this.router, 'nft -f -', `${table}\ndelete ${table}\n${table} {\nchain main {\n${hook}\n${rules}\n}\n}\n`);
  }

  /** Lets the router choose another port for each destination, which leaves no direct path to a like router. */
  useStrictNat() {
    this.#setChain('strict', 'type nat hook postrouting priority 90;', 'oifname wan masquerade fully-random');
  }

  /** Lets the router drop outgoing packets, unless they match one of some expressions of nftables. */
  allowOnly(...matches) {
    const accepted = matches.map((match) => `iifname lan ${match} accept\n`).join('');
    this.#setChain('firewall', 'type filter hook forward priority -5;', `${accepted}iifname lan drop`);
  }

  /** Lets the router forward ports to the machine, such as `tcp dport 443`. */
  forward(...ports) {
    const rules = ports.map((port) => `iifname wan ${port} dnat ip to ${this.localAddress}`);
    this.#setChain('forwarding', 'type nat hook prerouting priority -100;', rules.join('\n'));
    inside(this.router, 'nft insert rule ip home forward ct status dnat accept');
  }

  /** Starts to count the packets that the machine sends and that match. Returns a function that reads the count. */
  count(match) {
    const chain = `chain main {\ntype filter hook output priority 0;\noifname != lo ${match} counter\n}`;
    inside(this.namespace, 'nft -f -', `table inet count {\n${chain}\n}\n`);
    return () => Number(inside(this.namespace, 'nft list table inet count').match(/packets (\d+)/)[1]);
  }

  /** Gives a public machine an IPv6 address, and returns it. */
  addIpv6() {
    const address = `${IPV6_PREFIX}${this.number + 1}`;
    inside(this.namespace, `ip address add ${address}/64 dev wan nodad`);
    inside(this.namespace, 'ip -6 route add default dev wan');
    return address;
  }

  removeIpv4() {
    inside(this.namespace, 'ip -4 address flush dev wan');
  }

  /** Gives the router another public address. The machine is not told. */
  changePublicAddress() {
    inside(this.router, 'ip -4 address flush dev wan');
    this.address = nextAddress(this.address);
    inside(this.router, `ip address add ${this.address}/16 dev wan`);
  }

  /** Changes both addresses, as when a laptop moves to another network. */
  changeNetwork() {
    const before = this.localAddress;
    inside(this.namespace, 'ip -4 address flush dev eth');
    this.changePublicAddress();
    inside(this.namespace, `ip address add ${nextAddress(before)}/24 dev eth`);
    inside(this.namespace, `ip route add default via ${before.replace(/\d+$/, '1')}`);
  }
}

const nextAddress = (address) => address.replace(/\d+$/, (last) => Number(last) + 1);

/** A relay with a site of its own. */
export class Relay {
  /**
   * Creates a relay and starts it.
   * @param {string} domain
   * @param {{site?: Site, program?: string, hasIpv6?: boolean, calls?: string}} options `calls` is that section of the
   *   configuration.
   */
  static async create(domain, {site, program = setup.relay, hasIpv6 = false, calls} = {}) {
    site ??= await Site.create('public');
    const relay = Object.assign(new Relay(), {domain, site, program: site.wrap(program)});
    // Chromium looks up the name of a TURN server with a final dot.
    for (const address of [site.address, ...(hasIpv6 ? [site.addIpv6()] : [])])
      appendFileSync(HOSTS, `${address} ${domain} ${domain}.\n`);
    const configuration = [
      `domain = "${domain}"\ndata = "${domain}"\npublic_url = "https://${domain}"`,
      `[http]\nlisten = "[::]:443"\ncertificate = '${CERTIFICATE}'\nkey = '${KEY}'`,
      '[peers]\nlisten = "[::]:6481"',
      ...(calls ? [`[calls]\n${calls}`] : []),
    ];
    writeFileSync(inFolder(`${domain}.toml`), `${configuration.join('\n')}\n`);
    await relay.start();
    return relay;
  }

  async start() {
    const log = inFolder(`${this.domain}.log`);
    // A relay would read the variables of the test as settings.
    const options = {env: {PATH: process.env.PATH}, stdio: ['ignore', 'pipe', openSync(log, 'a')]};
    this.process = spawn(this.program, ['serve', '--config', inFolder(`${this.domain}.toml`)], options);
    for await (const line of createInterface({input: this.process.stdout}))
      if (line.startsWith('posthouse-relay ready')) return void this.process.stdout.resume();
    throw new Error(`${this.domain} did not start:\n${readFileSync(log, 'utf8')}`);
  }

  async kill() {
    this.process.kill('SIGKILL');
    await once(this.process, 'exit');
  }
}

/** A person whose programs and browser run at a site. */
export class Resident extends Person {
  constructor(name, {domain}, site, client = setup.client) {
    super(name, domain);
    this.relay = `https://${domain}`;
    this.site = site;
    programs.set(name, {client: site.wrap(client), desktop: site.wrap(setup.desktop)});
  }

  async enter(options) {
    const trust = `--ignore-certificate-errors-spki-list=${trustedKey}`;
    this.ownBrowser = this.browser = await launchBrowser(this.site.wrap(setup.chromium), [trust]);
    return super.enter(options);
  }

  /** Prints what became of each link. */
  async #explain() {
    const describe = (peer) => {
      const candidates = (side) => side?.sdp.match(/(?<=a=candidate:\S+ 1 ).* typ \w+/g) ?? null;
      const [local, remote] = [peer.localDescription, peer.remoteDescription].map(candidates);
      const servers = peer.getConfiguration().iceServers.flatMap(({urls}) => urls);
      return JSON.stringify({state: peer.connectionState, servers, local, remote});
    };
    const links = await this.page.evaluate(`window.probe.peers.slice(-3).map(${describe})`);
    console.log(`the last links of ${this.name}:`, links.join('\n'));
  }

  async end() {
    if (process.exitCode) await this.#explain().catch(() => undefined);
    await super.end();
    await this.ownBrowser?.close();
  }
}

/** Registers people, and makes the others contacts of the first. */
export async function acquaint(first, ...others) {
  await Promise.all([first, ...others].map((person) => person.enrol(person.name)));
  for (const other of others) {
    await first.befriend(other);
    await does(first.name, 'send', other.alias, 'Hello');
  }
}

/** Opens the windows of people who are acquainted. The first shows the chat with the second, and the others theirs. */
export async function sitDown(first, ...others) {
  const enter = async (person, number) => installProbe((await person.enter()).page, (person.number = number));
  await Promise.all([first, ...others].map(enter));
  await Promise.all([first.choose(others[0].name), ...others.map((other) => other.choose(first.name))]);
}

/** Returns how a page's newest link travels: `direct`, or the transport to a TURN server and its host. */
export const routeOf = ({page}) =>
  page.evaluate(async () => {
    const report = await window.probe.peers.at(-1).getStats();
    const transport = [...report.values()].find(({type}) => type === 'transport');
    const local = report.get(report.get(transport?.selectedCandidatePairId)?.localCandidateId);
    if (!local) return 'none';
    return local.relayProtocol ? `${local.relayProtocol} ${local.url.split(':')[1]}` : 'direct';
  });

/** Resolves with the time at which a page next begins to play a tone, after any silence. It is exact to about 20 ms. */
export const nextTone = (page, {afterSilence = false} = {}) =>
  page.evaluate(async (afterSilence) => {
    const [context, ears, samples] = [(window.earContext ??= new AudioContext()), new Map(), new Float32Array(512)];
    const isLoud = ({srcObject: stream}) => {
      if (!ears.has(stream)) {
        const source = context.createMediaStreamSource(stream);
        ears.set(stream, {source, analyser: source.connect(new AnalyserNode(context, {fftSize: samples.length}))});
      }
      ears.get(stream).analyser.getFloatTimeDomainData(samples);
      return Math.max(...samples) > 0.05;
    };
    const isPlaying = () =>
      [...document.querySelectorAll('audio')].some((player) => player.srcObject && !player.paused && isLoud(player));
    const end = Date.now() + 90_000;
    try {
      for (const wanted of afterSilence ? [false, true] : [true]) {
        // A single lost packet is no silence.
        for (let streak = 0; streak < (wanted ? 1 : 30); streak = isPlaying() === wanted ? streak + 1 : 0) {
          if (Date.now() > end) throw new Error(`the sound does not ${wanted ? 'begin' : 'stop'}`);
          await new Promise((resolve) => setTimeout(resolve, 10));
        }
      }
      return Date.now();
    } finally {
      for (const {source} of ears.values()) source.disconnect();
    }
  }, afterSilence);

/** Breaks the path of a call. Returns the milliseconds until all people have sound again. */
export async function interrupt(people, cause) {
  const tones = people.map(({page}) => nextTone(page, {afterSilence: true}));
  const began = Date.now();
  const [, ...times] = await Promise.all([cause(), ...tones]);
  return Math.max(...times) - began;
}
