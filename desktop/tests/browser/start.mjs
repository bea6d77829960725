/**
 * The size of the web app, the check of a site, and the time from a tap on its icon to the list of chats.
 *
 * `POSTHOUSE_HISTORY` is the number of messages of the long history. No bound depends on the timings.
 */

import assert from 'node:assert/strict';
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {createInterface} from 'node:readline';
import {setTimeout as sleep} from 'node:timers/promises';
import {promisify} from 'node:util';
import {brotliCompressSync, constants, gzipSync} from 'node:zlib';
import {chromium} from 'playwright-core';
import {fill} from './history.mjs';
import {Phone, call, site} from './phone.mjs';
import {ARGS, Person, checkProblems, does, keyOf, play, run, setup, step} from './stage.mjs';

const LONG = Number(process.env.POSTHOUSE_HISTORY ?? 500);
const SHORT = 100;
const ROUNDS = process.env.POSTHOUSE_HISTORY ? 3 : 1;
/** Maximum size of all files with Brotli, bytes. */
const MAX_SIZE = 4_000_000;
/** The browser runs for one of this many slices of time, which last `SLICE` milliseconds. */
const SLOWED = 4;
const SLICE = 5;

const sums = join(process.env.POSTHOUSE_SITE, 'SHA256SUMS');
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

/** Stops and continues all processes of a browser. The DevTools protocol would not slow down a worker. */
async function slowDown(browser) {
  try {
    for (;;) {
      await sleep(SLICE);
      process.kill(-browser.pid, 'SIGSTOP');
      await sleep(SLICE * (SLOWED - 1));
      process.kill(-browser.pid, 'SIGCONT');
    }
  } catch {
    // It has ended.
  }
}

/** Starts a slow browser. Returns the milliseconds until something is there, from its start and from the navigation. */
async function tap(home, path, selector) {
  const options = ['--headless', '--remote-debugging-port=0', `--user-data-dir=${join(setup.folder, 'phones', home)}`];
  const began = Date.now();
  const child = spawn(setup.chromium, [...ARGS, ...options, `--app=${site.url}${path}`], {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const slowed = slowDown(child);
  try {
    const address = await new Promise((resolve) =>
      createInterface({input: child.stderr}).on(
        'line',
        (line) => line.includes('ws://') && resolve(line.split(' ').at(-1)),
      ),
    );
    const browser = await chromium.connectOverCDP(address);
    const [context] = browser.contexts();
    const page = context.pages()[0] ?? (await context.waitForEvent('page'));
    const times = await page.waitForFunction(
      (selector) => document.querySelector(selector) && [Date.now(), performance.now()],
      selector,
      {timeout: 120_000, polling: 20},
    );
    const [now, navigated] = await times.jsonValue();
    return {cold: now - began, warm: navigated};
  } finally {
    process.kill(-child.pid, 'SIGKILL');
    await Promise.all([slowed, child.exitCode === null && child.signalCode === null && once(child, 'exit')]);
  }
}

await play(async (cast) => {
  await step('size', async () => {
    const paths = [...readFileSync(sums, 'utf8').matchAll(/^\w+ {2}(.+)$/gm)].map(([, path]) => path);
    const files = paths.map((path) => readFileSync(join(process.env.POSTHOUSE_SITE, path)));
    const total = (compress) => files.reduce((sum, file) => sum + compress(file).length, 0);
    const params = {[constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 9};
    const size = total((file) => brotliCompressSync(file, {params}));
    console.log(`${size} bytes with Brotli, ${total((file) => gzipSync(file, {level: 9}))} with gzip`);
    assert(size <= MAX_SIZE);
  });

  await step('check of a site', async () => {
    const check = () => promisify(execFile)('sh', ['../../../web/check-site', site.url, sums]);
    assert.match((await check()).stdout, /serves this release/);
    site.changed.set('/worker.js', 'steal()');
    await assert.rejects(check, {code: 1, stdout: `differs: ${site.url}/worker.js\n`});
    site.changed.clear();
  });

  await step('start', async () => {
    const bob = await new Person('bob', 'a.localhost').enrol();
    for (const [name, count] of Object.entries({short: SHORT, long: LONG})) {
      const phone = cast(new Phone(name, 'a.localhost'));
      const [own] = await run(name, [...keyOf(name), 'register', phone.alias, '--relay', phone.relay]);
      await does(name, 'send', bob.alias, 'The newest message');
      await fill(name, own, bob.alias, count, keyOf(name));
      await phone.enter();
      // The history comes from its newest message to its oldest.
      const hasOldest = async () => (await call(phone.page, 'search', {text: 'zinnia'})).messages.length > 0;
      while (!(await hasOldest())) await sleep(1000);
      checkProblems(phone);
      await phone.end();
    }
    site.changed.set('/empty.html', '<!doctype html><title>Empty</title><main>Empty</main>');
    const times = {empty: [], short: [], long: []};
    for (let round = 0; round < ROUNDS; round++) {
      times.empty.push(await tap('short', '/empty.html', 'main'));
      for (const name of ['short', 'long']) times[name].push(await tap(name, '/', '.chat-row'));
    }
    for (const kind of ['cold', 'warm']) {
      const [empty, short, long] = Object.values(times).map((all) => Math.round(median(all.map((time) => time[kind]))));
      const ratios = `${(short / empty).toFixed(2)} and ${(long / short).toFixed(2)} times the one before`;
      console.log(
        `${kind}: empty page ${empty} ms, ${SHORT} messages ${short} ms, ${LONG} messages ${long} ms; ${ratios}`,
      );
    }
  });
});
