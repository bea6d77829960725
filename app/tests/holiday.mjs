/**
 * Somebody comes back to many waiting messages. The page counts them down, and a chat can be used meanwhile.
 *
 * With `POSTHOUSE_HISTORY`, that many wait in 50 groups, and the speed is measured.
 */

import assert from 'node:assert/strict';
import {Person, byForm} from './form.mjs';
import {Person as Desktop, checkProblems, does, keyOf, picture, play, run} from './stage.mjs';

const WAITING = Number(process.env.POSTHOUSE_HISTORY ?? 1200);
const [GROUPS, ROUNDS] = process.env.POSTHOUSE_HISTORY ? [50, 5] : [2, 1];

const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];
const word = () => Math.random().toString(36).slice(2, 6);
const text = () => Array.from({length: 40}, word).join(' ');

await play(async (cast) => {
  const bob = await new Desktop('bob', 'a.localhost').enrol();
  const alice = await cast(new Person('alice', 'a.localhost')).enrol();
  await alice.befriend(bob);
  await alice.enter();
  const groups = Array.from({length: GROUPS}, (_, number) => `Group ${number}.`);
  for (const group of groups) {
    await does(bob.name, 'room', 'create', group, alice.alias);
    await alice.page.locator('.chat-row', {hasText: group}).waitFor();
  }

  const [rates, answers] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    await alice.end();
    const last = `The end of holiday ${round}`;
    for (const group of groups) {
      const lines = Array.from({length: WAITING / GROUPS}, text).join('\n');
      await run(bob.name, [...keyOf(bob.name), '--timeout', '60', 'send', group, '-', '--lines'], lines);
    }
    await does(bob.name, 'send', alice.alias, last);

    const began = performance.now();
    await alice.start(byForm({desktop: {args: keyOf(alice.name), context: {}}, phone: {}}));
    const note = alice.page.locator('.catching-up');
    // A quick program may have finished before its page is there.
    const isCounted = note.waitFor().then(
      () => picture(alice.page, 'catching-up').then(() => true),
      () => false,
    );
    await alice.page.locator('.chat-row').first().waitFor();
    // The rows and the size of the list change while the button is down.
    const list = alice.page.locator('.chat-list');
    await list.hover({position: {x: 150, y: 30}});
    await alice.page.mouse.down();
    await list.evaluate(async (element) => {
      element.style.marginBottom = '1px';
      for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
    });
    const clicked = performance.now();
    await alice.page.mouse.up();
    await alice.page.locator('.composer textarea').waitFor();
    answers.push(performance.now() - clicked);
    await alice.toList();
    await alice.page.locator('.chat-row', {hasText: last}).waitFor({timeout: 300_000});
    rates.push((WAITING * 1000) / (performance.now() - began));
    await note.waitFor({state: 'hidden'});
    if (byForm({phone: true})) assert(await isCounted, 'the page has not said how many messages wait');
    checkProblems(alice);
  }
  console.log(JSON.stringify({waiting: WAITING, catch_up_per_s: median(rates), open_chat_ms: median(answers)}));
});
