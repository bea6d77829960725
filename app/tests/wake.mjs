/**
 * Push messages from the real relay, and the notifications that the service worker makes of them.
 *
 * `FULL=1` runs 40 commits and 100 killed peeks. `POSTHOUSE_HISTORY` is the number of messages of the long history.
 */

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {createInterface} from 'node:readline';
import {setTimeout as sleep} from 'node:timers/promises';
import {fill} from './history.mjs';
import {Phone, call, site} from './phone.mjs';
import {PushedPhone, profileKey} from './push.mjs';
import {Person, ask, checkProblems, does, environment, keyOf, play, review, setup, step, until} from './stage.mjs';
import {back} from './thumb.mjs';

const [COMMITS, KILLS] = process.env.FULL ? [40, 100] : [4, 6];
const HISTORIES = {short: 100, long: Number(process.env.POSTHOUSE_HISTORY ?? 2000)};
/** Longer than the relay gathers messages for one push message, milliseconds. */
const GATHERING = 3000;
const FALLBACK = 'Posthouse: New message';
/** The cache of the notes. */
const NOTES = site.ownName('wake');

let seed = Number(process.env.SEED ?? 1);
const random = (below) => (seed = (seed * 48271) % 2147483647) % below;

/** Runs in a page of the origin. Returns the hashes of the pool's files, after it has damaged or mended the vault's. */
async function hashFiles({flipsVault}) {
  const folder = encodeURIComponent(new URL('./', location.href).pathname.slice(1));
  const root = await (await navigator.storage.getDirectory()).getDirectoryHandle(folder);
  const pool = await (await root.getDirectoryHandle('posthouse')).getDirectoryHandle('.opaque');
  const hashes = {};
  for (const handle of await Array.fromAsync(pool.values())) {
    const bytes = new Uint8Array(await (await handle.getFile()).arrayBuffer());
    if (flipsVault && new TextDecoder().decode(bytes.subarray(0, 512)).includes('vault.db')) {
      for (let at = 4096 + 200; at < bytes.length; at += 4096) bytes[at] ^= 1;
      const writer = await handle.createWritable();
      await writer.write(bytes);
      await writer.close();
    }
    hashes[handle.name] = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)).join();
  }
  return hashes;
}

async function subscriptions({alice, own}) {
  const {page} = alice;
  const wake = () => call(page, 'wake_show');
  assert.equal((await wake()).each, true);

  // The subscription of version 0.3.0, on an iPhone that has forgotten the permission.
  await call(page, 'wake_set', {endpoint: own.endpoint});
  await page.addInitScript(() => {
    if (location.href === 'about:blank' || sessionStorage.getItem('forgets') === null) return;
    Object.defineProperty(Notification, 'permission', {get: () => 'default'});
    PushManager.prototype.permissionState = async () => 'granted';
  });
  await page.evaluate(() => sessionStorage.setItem('forgets', ''));
  await alice.openApp();
  await until(async () => (await wake()).each);
  assert.equal((await wake()).endpoint, own.endpoint);

  await page.evaluate((key) => {
    sessionStorage.removeItem('forgets');
    localStorage.removeItem(`subscription ${localStorage[key]}`);
  }, profileKey);
  await alice.openApp();
  assert.notEqual((await alice.subscriber()).endpoint, own.endpoint);
}

async function closedApp({alice, bob, own}) {
  const {page} = alice;
  const writes = (to, text) => () => does('bob', 'send', to, text);
  await page.addInitScript(() => (navigator.setAppBadge = async (count) => (window.badge = count)));
  await alice.closeApp();
  await (await own.worker()).evaluate(() => (navigator.setAppBadge = async (count) => (self.badge = count)));
  await own.announces(writes(alice.alias, 'Are you awake?'), /^Bob.*: Are you awake\?$/);
  await own.announces(writes(alice.alias, 'It is nine'), /^Bob.*: It is nine$/);
  await own.push();
  assert.equal((await own.shown()).length, 1, 'a chat has one notification, and a late push message adds none');

  await does('bob', 'room', 'create', 'Garden', alice.alias);
  await own.announces(writes('Garden', 'Roses'), /^Bob.* · Garden: Roses$/);
  for (let commit = 0; commit < COMMITS; commit++)
    await does('bob', 'room', 'policy', 'Garden', '--change', commit % 2 ? 'admin' : 'owner');
  await own.announces(writes('Garden', 'Tulips'), /^Bob.* · Garden: Tulips$/);
  assert.equal((await own.shown()).length, 2);
  assert.equal(await (await own.worker()).evaluate(() => self.badge), 2);

  await does('bob', 'disappear', 'Garden', '1d');
  await own.announces(writes('Garden', 'A secret'), /^Bob.* · Garden: New message$/);
  const stranger = await new Person('erin', 'b.localhost').enrol();
  await own.announces(() => does(stranger.name, 'send', alice.alias, 'Hi'), /^erin@b.localhost: wants to message you$/);
  const notes = await page.evaluate(async (name) => {
    const all = await (await caches.open(name)).matchAll();
    return (await Promise.all(all.map((note) => note.text()))).join();
  }, NOTES);
  assert.match(notes, /position/);
  assert.doesNotMatch(notes, /awake|is nine|Roses|Tulips|secret|Garden|bob@/);

  // As iOS does, this ignores the address that the tap opens. Another chat has a newer message.
  assert.equal(await own.tap('It is nine'), `${site.url}/#open=default`);
  await alice.openApp();
  await alice.sees('It is nine');
  await until(async () => (await own.shown()).length === 0);
  const texts = (await alice.history(bob.alias)).map(({text}) => text);
  assert.deepEqual(texts.slice(-2), ['Are you awake?', 'It is nine']);
  await page.waitForFunction(() => window.badge === 2);
}

async function hiddenApp({alice, bob, own}) {
  const {page} = alice;
  const isOnline = async () => (await does('alice', 'device', 'list')).find(({name}) => /web:/.test(name)).online;
  await page.evaluate(async () =>
    (await import('./bundle.js')).load('/api/connection.js').reportView({focused: false}),
  );
  await does('bob', 'send', alice.alias, 'Lunch?');
  await until(async () => (await own.shown()).some((shown) => /^Bob.*: Lunch\?$/.test(shown)));
  assert.equal(await own.tap('Lunch?'), undefined);
  await alice.sees('Lunch?');
  await back(page);

  await alice.setHidden(true);
  await until(async () => !(await isOnline()));
  await alice.tools.send('Page.setWebLifecycleState', {state: 'frozen'});
  const {logBytes} = await own.announces(() => does('bob', 'send', alice.alias, 'At noon'), /^Bob.*: At noon$/);
  assert.ok(logBytes < 256 * 1024, `the hidden app has left ${logBytes} bytes in its write-ahead logs`);
  await alice.tools.send('Page.setWebLifecycleState', {state: 'active'});

  // It connects in order to send, and gets the message that has been announced.
  await call(page, 'send', {to: bob.alias, texts: ['Yes']});
  await until(async () => (await own.notifications()).some(({isPushed}) => !isPushed));
  const [only, ...others] = await own.notifications();
  assert.deepEqual([only.silent, others], [true, []]);
  await until(async () => !(await isOnline()));
  await alice.setHidden(false);
  await until(isOnline);
  await alice.choose('Bob');
  await until(async () => (await own.shown()).length === 0);
}

async function silence({alice, bob, own}) {
  const carol = await new Person('carol', 'b.localhost').enrol();
  await alice.closeApp();
  await does('bob', 'room', 'create', 'Noise', alice.alias);
  let local;
  const write = async () => ({local} = (await does('bob', 'send', 'Noise', 'First')).find(({type}) => type === 'sent'));
  await own.announces(write, /Noise: First$/);
  // The invitation and the text may have a push message each.
  await sleep(GATHERING);
  own.forgetWaiting();
  await does('bob', 'react', String(local), 'thumbsup');
  await does('bob', 'edit', String(local), 'Edited');
  await does('bob', 'room', 'add', 'Noise', carol.alias);
  await does('alice', 'send', 'Noise', 'From the desk');
  await does('alice', 'mute', 'Noise');
  await does('bob', 'inbox');
  await does('bob', 'send', 'Noise', 'Muted');
  await sleep(GATHERING);
  assert.equal(own.waiting.length, 0);
  await own.announces(() => does('bob', 'send', 'Noise', 'Look, @alice'), /Noise: Look, @/);

  await does('alice', 'send', bob.alias, 'Any news?');
  await does('alice', 'mute', bob.alias);
  const question = await until(async () => (await does('bob', 'inbox')).find(({text}) => text === 'Any news?'));
  await own.announces(() => does('bob', 'reply', String(question.local), 'Good ones'), /^Bob.*: Good ones$/);
  await does('alice', 'mute', bob.alias, 'off');
}

async function noNews({alice, bob, own}) {
  const sounds = async () =>
    (await own.notifications()).map(({line, silent}) => [line.replace(/^Bob.*:/, 'Bob:'), silent]);
  await until(() =>
    alice.page.evaluate(async () => (await import('./bundle.js')).load('/web/notifications.js').isCaughtUp()),
  );
  await alice.closeApp();
  await own.dismiss();
  const writeAndRead = async () => {
    await does('bob', 'send', alice.alias, 'Read at the desk');
    await until(async () => (await does('alice', 'inbox')).some(({text}) => text === 'Read at the desk'));
  };
  await own.announces(writeAndRead, /^Posthouse: /);
  assert.deepEqual(await sounds(), [['Posthouse: No new messages', true]]);

  let local;
  const write = async () =>
    ({local} = (await does('bob', 'send', alice.alias, 'Once')).find(({type}) => type === 'sent'));
  await own.announces(write, /: Once$/);
  assert.deepEqual(await sounds(), [['Bob: Once', false]]);
  await does('bob', 'react', String(local), 'thumbsup');
  await until(async () =>
    (await does('alice', 'history', bob.alias)).some((line) => line.text === 'Once' && line.reactions?.length),
  );
  await own.push();
  assert.deepEqual(await sounds(), [['Bob: Once', true]]);

  // The text of a further message is not shown before its request is accepted.
  const stranger = await new Person('frank', 'b.localhost').enrol();
  await own.announces(() => does(stranger.name, 'send', alice.alias, 'Hi'), /^frank@/);
  await own.announces(() => does(stranger.name, 'send', alice.alias, 'Hello?'), /^frank@/);
  assert.deepEqual(
    (await sounds()).find(([line]) => line === FALLBACK),
    [FALLBACK, false],
  );
}

async function restsWhenHidden(person) {
  await person.page.evaluate(async () =>
    (await import('./bundle.js')).load('/web/wake.js').restWhileHidden((is) => (window.rests = is)),
  );
  await person.setHidden(true);
  const answer = await person.page.evaluate(() => window.rests);
  await person.setHidden(false);
  return answer;
}

/** Starts a call without media from the terminal client. Resolves with a function that hangs up. */
async function dial(name, alias) {
  const stdio = ['pipe', 'pipe', 'inherit'];
  const child = spawn(setup.client, [...keyOf(name), 'rpc'], {env: environment(name), stdio});
  const lines = [];
  createInterface({input: child.stdout}).on('line', (line) => lines.push(JSON.parse(line)));
  let asked = 0;
  const request = async (method, params) => {
    const id = ++asked;
    child.stdin.write(`${JSON.stringify({jsonrpc: '2.0', id, method, params})}\n`);
    const {result, error} = await until(() => lines.find((line) => line.id === id));
    assert.ifError(error);
    return result;
  };
  await until(() => lines.some(({params}) => params?.type === 'caught-up'));
  const {session} = await request('call_start', {with: alias});
  const keeper = setInterval(() => request('call_keep', {session}), 2000).unref();
  return async () => {
    clearInterval(keeper);
    await request('call_leave', {session});
    child.stdin.end();
    await once(child, 'exit');
    // It sends what the program has left in the outbox.
    await does(name, 'inbox');
  };
}

async function calls({alice, own}) {
  const [dan, gus, hal] = await Promise.all(['dan', 'gus', 'hal'].map((it) => new Person(it, 'b.localhost').enrol()));
  for (const friend of [dan, gus]) await alice.befriend(friend);
  await does('dan', 'room', 'create', 'Band', alice.alias, gus.alias);
  await does('dan', 'send', 'Band', 'Welcome');
  await until(async () => (await does('gus', 'requests')).length > 0 && does('gus', 'accept', dan.alias));
  await does('alice', 'block', gus.alias);
  await alice.page.locator('.chat-row', {hasText: 'Welcome'}).waitFor();
  await alice.closeApp();
  await own.dismiss();
  let hangUp;
  const from = (name, chat) => async () => (hangUp = await dial(name, chat));
  const shows = (...lines) => until(async () => (await own.shown()).join() === lines.join());
  const [incoming, missed] = ['Incoming call', 'Missed call'].map((text) => `${dan.alias}: ${text}`);
  const shiftClock = async (ms) =>
    (await own.worker()).evaluate((ms) => {
      const now = (self.realNow ??= Date.now);
      Date.now = () => now() + ms;
    }, ms);

  // The phone's clock is four minutes ahead. No push message tells of the end.
  await shiftClock(4 * 60_000);
  await own.announces(from('dan', alice.alias), /Incoming call/);
  await shows(incoming);
  await hangUp();
  await shows(missed);
  assert.equal(own.waiting.length, 0);
  await shiftClock(0);

  await own.dismiss();
  await own.announces(async () => (await dial('dan', alice.alias))(), /call/);
  await shows(missed);

  for (const [name, chat, pattern] of [
    [hal.name, alice.alias, /wants to message you/],
    [gus.name, 'Band', /New message/],
  ]) {
    await own.dismiss();
    await own.announces(from(name, chat), pattern);
    assert.doesNotMatch((await own.shown()).join(), /call/);
    await hangUp();
  }

  await own.dismiss();
  await own.announces(from('dan', 'Band'), /^dan.* · Band: Incoming call$/);
  await alice.openApp(await own.tap('Incoming call'));
  await alice.page.getByRole('button', {name: 'Decline'}).tap();
  await hangUp();
  await shows();

  // The app does not rest while it rings, and withdraws its own notification when it is closed.
  await alice.page.evaluate(() => {
    document.hasFocus = () => false;
    dispatchEvent(new Event('blur'));
  });
  await from('dan', alice.alias)();
  await until(async () => /Incoming/.test((await own.shown()).join()));
  assert.equal(await restsWhenHidden(alice), false);
  await alice.closeApp();
  await shows();
  await hangUp();
}

async function kills({alice, bob, own}) {
  console.log(`seed ${seed}`);
  await alice.closeApp();
  const before = await alice.page.evaluate(hashFiles, {});
  const sent = Array.from({length: KILLS + 2}, (_, at) => `kill ${at}`);
  const write = (text) => does('bob', 'send', alice.alias, text);
  const {ms} = await own.announces(() => write(sent[0]), /: kill 0$/);
  for (const text of sent.slice(1, -1)) {
    await write(text);
    await own.deliver();
    await sleep(random(ms + 1));
    await alice.tools.send('ServiceWorker.stopAllWorkers');
  }
  await write(sent.at(-1));
  // The relay slows its push messages down after so many.
  await until(async () => (await own.push()) && (await own.shown()).some((line) => line.endsWith(sent.at(-1))));
  assert.deepEqual(await alice.page.evaluate(hashFiles, {}), before);
  await alice.openApp();
  await alice.choose('Bob');
  // The chat opens at its first unread message.
  await alice.sees(sent[0]);
  if (process.env.FULL) await alice.page.getByRole('button', {name: /^Jump to latest message/}).tap();
  await alice.sees(sent.at(-1));
  const texts = (await alice.history(bob.alias)).map(({text}) => text);
  assert.deepEqual(
    texts.filter((text) => text?.startsWith('kill ')),
    sent,
  );
}

async function histories({bob, cast}) {
  const figures = {};
  for (const [name, count] of Object.entries(HISTORIES)) {
    const phone = await cast(new PushedPhone(name, 'a.localhost')).enrol();
    await phone.befriend(bob);
    const [registered] = await does(name, 'whoami');
    await fill(name, registered, bob.alias, count, keyOf(name));
    await phone.enter({historyTime: 60_000 + 8 * count});
    const own = await phone.turnOn();
    await phone.closeApp();
    const {usageDetails} = await phone.page.evaluate(() => navigator.storage.estimate());
    console.log(`${count} messages, ${usageDetails.fileSystem} bytes`);
    figures[name] = [];
    // The second peek knows the blocks of the first.
    for (const text of ['First', 'Second'])
      figures[name].push(await own.announces(() => does('bob', 'send', phone.alias, text), new RegExp(`: ${text}$`)));
    await phone.context.close();
  }
  // The logs depend on the writes since the last checkpoint, and not on the history.
  const read = ({bytes, logBytes}) => bytes - logBytes;
  for (const [at, long] of figures.long.entries())
    assert.ok(read(long) <= 2 * read(figures.short[at]), JSON.stringify(figures));
}

async function accounts({alice, bob, own}) {
  const {page} = alice;
  const tapFor = async (subscriber, alias) => {
    const text = `Wake up, ${alias}`;
    await alice.closeApp();
    await subscriber.announces(() => does('bob', 'send', alias, text), new RegExp(` → ${alias}: ${text}$`));
    await alice.openApp(await subscriber.tap(text));
    await alice.sees(text);
    assert.equal((await alice.subscriber()).endpoint, subscriber.endpoint);
  };
  await alice.settings('Accounts');
  await page.getByRole('button', {name: 'Add account'}).tap();
  const ally = Object.assign(new Phone('ally', 'b.localhost'), {page});
  await ally.register();
  const other = await alice.subscriber();
  assert.notDeepEqual(other.key, own.key);
  await ally.write(bob.alias);
  await ally.say('My other address');
  await does('bob', 'accept', ally.alias);
  await tapFor(own, alice.alias);
  await tapFor(other, ally.alias);

  assert.equal(await restsWhenHidden(alice), true);
  // As after an update from version 0.3.0, only the relay of the shown account has been asked.
  await page.evaluate((key) => localStorage.removeItem(key), site.ownName('wake-complete'));
  await alice.openApp();
  await page.waitForFunction((key) => localStorage.getItem(key), site.ownName('wake-complete'));
  assert.equal(await restsWhenHidden(alice), false);

  const alias = 'ally@a.localhost';
  await call(page, 'setup.move', {alias, relay: alice.relay, words: ally.words.join(' ')});
  const moved = await alice.subscriber();
  assert.deepEqual(moved.key, own.key);
  await does('bob', 'inbox');
  await tapFor(moved, alias);
  await alice.openApp(`${site.url}/#open=default`);
}

async function fallbacks({alice, own}) {
  const {page} = alice;
  const fallsBack = async (cause) => {
    await own.dismiss();
    const {error, ms} = await own.push();
    assert.match(error, cause);
    assert.deepEqual(await own.shown(), [FALLBACK]);
    assert.ok(ms < 10_000, `${ms} ms`);
  };
  await alice.closeApp();
  await page.evaluate(hashFiles, {flipsVault: true});
  await fallsBack(/vault/);
  await page.evaluate(hashFiles, {flipsVault: true});

  const swapVersion = async ([name, version]) => {
    const cache = await caches.open(name);
    const before = await (await cache.match('active')).json();
    await cache.put('active', Response.json(version));
    return before;
  };
  const version = await page.evaluate(swapVersion, [NOTES, 'another']);
  await fallsBack(/another version/);
  await page.evaluate(swapVersion, [NOTES, version]);

  const worker = await own.worker();
  await worker.evaluate(() => {
    self.realFetch = fetch;
    self.fetch = () => new Promise(() => undefined);
  });
  await fallsBack(/the time is over/);
  await worker.evaluate(() => void (self.fetch = self.realFetch));

  // This page keeps the next version waiting.
  const current = await readFile(join(process.env.POSTHOUSE_SITE, 'service-worker.js'), 'utf8');
  site.changed.set('/service-worker.js', `${current}// The next version.\n`);
  await until(() => page.evaluate(async () => Boolean((await (await navigator.serviceWorker.ready).update()).waiting)));
  await own.announces(() => does('bob', 'send', alice.alias, 'During an update'), /: During an update$/);
  assert.ok(!(await own.shown()).includes(FALLBACK));

  await ask('stop a.localhost');
  await fallsBack(/no response/);
  await ask('start a.localhost');

  const passphrase = 'correct horse';
  await alice.openApp();
  await call(page, 'setup.set_passphrase', {passphrase});
  await alice.closeApp();
  await fallsBack(/key|passphrase/);
  await page.goto(site.url);
  await page.getByLabel('Passphrase').fill(passphrase);
  await page.keyboard.press('Enter');
  await page.locator('html[data-ready=open]').waitFor();
  await call(page, 'setup.remove_passphrase', {current: passphrase});
}

async function settings({alice}) {
  const {page} = alice;
  const wake = () => call(page, 'wake_show');
  await alice.settings('Notifications');
  await page.getByText('Notifications are on').waitFor();
  await page.getByRole('switch', {name: 'Quiet hours'}).tap();
  await page.getByLabel('Until').fill('06:30');
  await until(async () => (await wake()).quiet_hours.join() === '22:00-06:30');
  await review(page, 'wake settings');
  await page.getByRole('switch', {name: 'Quiet hours'}).tap();
  await until(async () => (await wake()).quiet.length === 0);
  await page.getByRole('combobox').selectOption({label: 'Off'});
  await page.getByText('Notifications are off').waitFor();
  assert.equal((await wake()).endpoint, null);
  await until(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length === 1));
}

async function signOut(alice) {
  const {page} = alice;
  await alice.openApp();
  await alice.settings('Notifications');
  await page.getByRole('combobox').selectOption({label: 'Name and message'});
  const subscriber = await alice.subscriber();
  await alice.closeApp();
  await subscriber.announces(() => does('bob', 'send', alice.alias, 'Last words'), /Last words/);
  await alice.openApp();
  const devices = async () => (await does('alice', 'device', 'list')).filter(({device}) => device).length;
  const before = await devices();
  const profile = await page.evaluate(async (key) => {
    const data = {profile: localStorage[key], chat: 'unread'};
    await (await navigator.serviceWorker.ready).showNotification('Bob', {data});
    return data.profile;
  }, profileKey);
  await alice.settings('Accounts');
  await page.getByRole('button', {name: 'Sign out and delete the data here'}).tap();
  await page.getByRole('button', {name: 'Sign out and delete', exact: true}).tap();
  await page.getByText('You are signed out').waitFor();
  const traces = await page.evaluate(
    async ([profile, cache]) => {
      const registrations = await navigator.serviceWorker.getRegistrations();
      const shown = (await Promise.all(registrations.map((one) => one.getNotifications()))).flat();
      const notes = await (await caches.open(cache)).keys();
      return [
        ...registrations.map(({scope}) => scope).filter((scope) => scope.endsWith(`/push/${profile}/`)),
        ...shown.filter(({data}) => data?.profile === profile).map(({title}) => title),
        ...Object.values(localStorage).filter((value) => value.includes(`/push/${profile}/`)),
        ...notes.map(({url}) => url).filter((url) => url.endsWith(`/peek/${profile}`)),
      ];
    },
    [profile, NOTES],
  );
  assert.deepEqual(traces, []);
  assert.equal(await devices(), before - 1);
}

const STEPS = {
  'subscription: it is switched over, outlasts a wrong answer of iOS, and is renewed': subscriptions,
  'closed: sender and text, also in a new group and after commits, and a tap opens the chat': closedApp,
  'hidden: the app rests, and a message has one notification': hiddenApp,
  'silence: only messages and mentions are pushed': silence,
  'no news: a message that was read or announced makes no sound': noNews,
  'calls: a contact rings until the call is missed, and a stranger or a blocked person does not': calls,
  'kills: a peek leaves the files as they were': kills,
  'history: a peek reads at most twice as much of a long one': histories,
  'accounts: each is woken by its relay, also after a move': accounts,
  'fallback: whatever fails, something is shown': fallbacks,
  'settings: quiet hours, and off': settings,
};

await play(async (cast) => {
  const [alice, bob] = [cast(new PushedPhone('alice', 'a.localhost')), new Person('bob', 'b.localhost')];
  await Promise.all([alice.enrol('Alice'), bob.enrol('Bob')]);
  await alice.befriend(bob);
  await alice.enter();
  // He sends his name to the new device.
  await does('bob', 'inbox');
  await review(alice.page, 'wake offer');
  await alice.turnOn();
  for (const [name, body] of Object.entries(STEPS)) {
    await step(name, async () => {
      if (alice.page.url() !== `${site.url}/`) await alice.openApp();
      await alice.toList();
      await body({alice, bob, cast, own: await alice.subscriber()});
    });
  }
  // It is not among the others, which begin with a subscription.
  await step('sign-out: the device, its subscription, its notifications and its notes are gone', () => signOut(alice));
  checkProblems(alice);
});
