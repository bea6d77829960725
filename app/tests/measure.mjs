/**
 * Speed, memory and steadiness of the window with a long history, compared with a short one and with an empty page.
 *
 * `POSTHOUSE_HISTORY` is the number of messages of the long one.
 */

import {readFileSync} from 'node:fs';
import {fill} from './history.mjs';
import {Person, byForm} from './form.mjs';
import {ARGS, checkProblems, does, keyOf, play, run, setup} from './stage.mjs';
import {swipe} from './thumb.mjs';
import {chromium} from 'playwright-core';

const LONG = Number(process.env.POSTHOUSE_HISTORY ?? 2000);
const SHORT = 100;
/** Repetitions of each timing. No bound depends on the timings, so only a run for the figures repeats them. */
const ROUNDS = process.env.POSTHOUSE_HISTORY ? 5 : 1;
/** Messages through which the test scrolls. */
const SCROLLED = 10_000;
/** Bounds that hold on a busy machine too: pixels by which what is read may move, and messages in the document. */
const MOST = {drift: 1, elements: 300};

const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];
const since = (began) => performance.now() - began;

/** Starts a browser with an address, and returns how long it takes until something is there. */
async function startWith(address, selector) {
  const began = performance.now();
  // For the figures it starts with its hidden pages, as the browsers of users do.
  const args = ROUNDS > 1 ? ARGS.filter((arg) => !arg.startsWith('--disable-features=')) : ARGS;
  const own = await chromium.launch({executablePath: setup.chromium, args});
  const page = await own.newPage();
  await page.goto(address);
  await page.locator(selector).first().waitFor();
  const took = since(began);
  await own.close();
  return took;
}

/** Returns the figures of the start of a window with a chat. */
async function measureStart(people, chat) {
  const times = {empty: [], short: [], long: []};
  for (let round = 0; round < ROUNDS; round++) {
    times.empty.push(await startWith('data:text/html,<p>Hello', 'p'));
    for (const person of people) times[person.name].push(await startWith(await person.again(chat), '.entry'));
  }
  const start = Object.fromEntries(Object.entries(times).map(([name, values]) => [name, median(values)]));
  return {start_ms: start, start_to_empty: start.long / start.empty, start_growth: start.long / start.short};
}

/** Returns how long it takes until a selector is there after a click. */
const clicked = (page, row, selector) =>
  page.evaluate(
    async ([row, selector]) => {
      const began = performance.now();
      document.querySelector(row).click();
      while (!document.querySelector(selector)) await new Promise((next) => requestAnimationFrame(next));
      return performance.now() - began;
    },
    [row, selector],
  );

/** Scrolls by a number of pixels, with the wheel or with a finger. */
const scrollBack = byForm({
  async desktop(page, distance) {
    await page.mouse.move(800, 400);
    await page.mouse.wheel(0, -distance);
  },
  phone: (page, distance) => swipe(page.locator('.messages'), {down: distance}),
});

/** Scrolls back. Returns by how much anything moved that should have stayed, and the largest number of messages. */
async function scroll(page) {
  const look = () =>
    page.evaluate(() =>
      Object.fromEntries(
        [...document.querySelectorAll('.entry')]
          .map((entry) => [entry.dataset.key, entry.getBoundingClientRect().bottom])
          .filter(([, bottom]) => bottom > 0 && bottom < innerHeight),
      ),
    );
  let [drift, elements, still] = [0, 0, 0];
  const seen = new Set();
  while (still < 3 && seen.size < SCROLLED) {
    const top = await page.evaluate(() => document.querySelector('.messages').scrollTop);
    await scrollBack(page, 6000);
    // The scroll has ended when the list has not moved for several frames. Any later movement is a fault.
    await page.evaluate(
      () =>
        new Promise((resolve) => {
          const list = document.querySelector('.messages');
          let [last, same] = [NaN, 0];
          const picture = () => {
            same = list.scrollTop === last ? same + 1 : 0;
            last = list.scrollTop;
            if (same === 8) resolve();
            else requestAnimationFrame(picture);
          };
          picture();
        }),
    );
    const before = await look();
    await page.waitForTimeout(60);
    const after = await look();
    for (const [key, place] of Object.entries(before))
      if (key in after) drift = Math.max(drift, Math.abs(after[key] - place));
    const keys = await page.locator('.entry').evaluateAll((entries) => entries.map((entry) => entry.dataset.key));
    keys.forEach((key) => seen.add(key));
    elements = Math.max(elements, keys.length);
    still = top === 0 ? still + 1 : 0;
  }
  return {drift, elements, isWhole: still >= 3, first: await page.locator('.entry').first().textContent()};
}

/** Jumps to the top of what is loaded, as with the scroll bar. Returns how far it moves when more is loaded. */
const jumpToTop = (page) =>
  page.evaluate(async () => {
    const list = document.querySelector('.messages');
    list.scrollTop = 0;
    // The browser would report it only with the next frame.
    list.dispatchEvent(new Event('scroll'));
    const {key} = document.querySelector('.entry').dataset;
    const place = () => document.querySelector(`.entry[data-key="${key}"]`).getBoundingClientRect().bottom;
    const before = place();
    while (document.querySelector('.entry').dataset.key === key) await new Promise(requestAnimationFrame);
    return Math.abs(place() - before);
  });

/** Returns the memory of a process in MiB: `Pss` has its share of mapped code, `Pss_Anon` only its data. */
const memory = (pid, name) =>
  Number(new RegExp(`${name}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))[1]) / 1024;

await play(async (cast) => {
  const peer = new Person('bob', 'a.localhost');
  await does(peer.name, 'register', peer.alias, '--relay', peer.relay);
  const people = [];
  for (const [name, count] of [
    ['short', SHORT],
    ['long', LONG],
  ]) {
    const person = new Person(name, 'a.localhost');
    const [registered] = await run(name, [...keyOf(name), 'register', person.alias, '--relay', person.relay]);
    if (registered.type !== 'registered') throw new Error(JSON.stringify(registered));
    await run(name, [...keyOf(name), 'send', peer.alias, 'The newest message']);
    const began = performance.now();
    await fill(name, registered, peer.alias, count, keyOf(name));
    console.log(`${count} messages imported in ${(since(began) / 1000).toFixed(1)} s`);
    people.push(await cast(person).enter());
  }
  const long = people[1];

  // For the web app, `start.mjs` measures the start, and `faults.mjs` the memory of the worker.
  const start = await byForm({desktop: measureStart})?.(people, peer.alias);

  const switching = {};
  const search = {};
  for (const person of people) {
    const {name, page} = person;
    await page.locator('.chat-row').first().waitFor();
    const [opened, found] = [[], []];
    for (let round = 0; round < ROUNDS * 3; round++) {
      opened.push(await clicked(page, '.chat-row', '.entry'));
      await person.dismiss();
      await page.locator('.entry').first().waitFor({state: 'detached'});
    }
    for (let round = 0; round < ROUNDS; round++) {
      await person.search('');
      const began = performance.now();
      // Both histories contain it once.
      await page.getByRole('searchbox').fill('zinnia');
      await page.locator('.message-result').first().waitFor();
      found.push(since(began));
      await person.dismiss();
    }
    switching[name] = median(opened);
    search[name] = median(found);
  }

  await long.page.locator('.chat-row').first().click();
  await long.page.locator('.entry').first().waitFor();
  const jumped = await jumpToTop(long.page);
  const scrolled = await scroll(long.page);
  scrolled.drift = Math.max(scrolled.drift, jumped);
  const inspector = await long.context.newCDPSession(long.page);
  const heap = async () => (await inspector.send('Runtime.getHeapUsage')).usedSize / 1024 / 1024;
  const withGarbage = await heap();
  await inspector.send('HeapProfiler.collectGarbage');
  const figures = {
    history: LONG,
    ...start,
    switch_ms: switching,
    switch_growth: switching.long / switching.short,
    search_ms: search,
    search_growth: search.long / search.short,
    drift_px: scrolled.drift,
    elements: scrolled.elements,
    ...byForm({
      desktop: {program_mib: memory(long.program.pid, 'Pss'), program_data_mib: memory(long.program.pid, 'Pss_Anon')},
    }),
    page_heap_mib: withGarbage,
    page_live_mib: await heap(),
  };
  console.log(JSON.stringify(figures, null, 1));
  if (scrolled.isWhole && !scrolled.first.includes('number0')) throw new Error(`the list ends at "${scrolled.first}"`);
  if (scrolled.drift > MOST.drift) throw new Error('what is read moves');
  if (scrolled.elements > MOST.elements) throw new Error('there are too many messages in the document');
  checkProblems(...people);
});
