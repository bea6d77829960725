/** What can go wrong in a call. Each fault is explained or overcome, and leaves the microphone and the camera off. */

import assert from 'node:assert/strict';
import {captures, hears, installProbe, isIdle, opened, paths, refuse, rings, sees, unplug} from './call-probe.mjs';
import {
  answer,
  areOut,
  dial,
  enterAll,
  hangUp,
  hearEachOther,
  isTold,
  keepOnThisMachine,
  press,
  ringOf,
  screenOf,
  usePrivateCalls,
} from './callers.mjs';
import {Person, ask, checkProblems, does, play, review, step, until} from './stage.mjs';

/** Waits for the dialog that says why a call is impossible, and closes it. */
async function isRefused({page}, reason) {
  await page.getByRole('dialog').getByText(reason).waitFor();
  await review(page, 'refused call');
  await page.getByRole('button', {name: 'Done'}).click();
}

async function connect(caller, callee, kind) {
  await dial(caller, kind);
  await answer(callee);
  await hearEachOther(caller, callee);
}

/** Waits until a person has made a new link, which then carries sound. */
async function reconnects(person, other, cause) {
  const {connections} = await opened(person.page);
  await cause();
  await until(async () => (await opened(person.page)).connections > connections);
  await hearEachOther(person, other);
}

async function devices(alice, bob) {
  await step('without a microphone or its permission, no call starts', async () => {
    for (const [error, reason] of [
      ['NotFoundError', 'No microphone was found'],
      ['NotAllowedError', 'does not have permission to use the microphone'],
      ['NotReadableError', 'Another app may be using it'],
    ]) {
      await refuse(alice.page, 'microphone', error);
      await dial(alice, 'Video call');
      await isRefused(alice, reason);
      await areOut(alice);
    }
    await refuse(alice.page, 'microphone');
    assert.equal(await alice.page.locator('.call-line').count(), 0);
  });

  await step('a callee who has denied the microphone can still join; a call goes on without a camera', async () => {
    await refuse(alice.page, 'camera', 'NotAllowedError');
    await refuse(bob.page, 'microphone', 'NotAllowedError');
    await Promise.all([dial(alice, 'Video call'), isTold(alice, 'permission to use the camera')]);
    await answer(bob);
    await isRefused(bob, 'permission to use the microphone');
    await areOut(bob);
    await Promise.all([refuse(alice.page, 'camera'), refuse(bob.page, 'microphone')]);
    await bob.page.getByRole('button', {name: 'Join', exact: true}).click();
    await hearEachOther(alice, bob);
    await hangUp(alice, bob);
  });

  await step('a headset and a camera are unplugged', async () => {
    await connect(alice, bob, 'Video call');
    await sees(bob.page, [alice.number]);
    await Promise.all([unplug(alice.page, 'camera'), isTold(alice, 'The camera was disconnected')]);
    await sees(bob.page, []);
    await press(bob, 'Turn camera off');
    await press(alice, 'Mute microphone');
    await Promise.all([unplug(alice.page, 'microphone'), isTold(alice, 'Now using')]);
    await hears(bob.page, []);
    await press(alice, 'Unmute microphone');
    await hearEachOther(alice, bob);
    await refuse(alice.page, 'microphone', 'NotFoundError');
    await Promise.all([unplug(alice.page, 'microphone'), isTold(alice, 'No one can hear you')]);
    await screenOf(bob).getByRole('img', {name: 'Microphone off'}).waitFor();
    await refuse(alice.page, 'microphone');
    await alice.page.evaluate(() => navigator.mediaDevices.dispatchEvent(new Event('devicechange')));
    await hears(bob.page, []);
    await press(alice, 'Unmute microphone');
    await hearEachOther(alice, bob);
    await hangUp(alice, bob);
  });

  await step('a minimised call warns of a paused microphone, and keeps the focus', async () => {
    await connect(alice, bob, 'Video call');
    await press(bob, 'Turn camera off');
    await alice.dismiss();
    const bar = alice.page.locator('.call-bar');
    await bar.getByRole('button', {name: 'Turn camera off'}).press('Enter');
    await bar.locator('.call-return:focus').waitFor();
    const pause = () => {
      const {track} = window.probe.tracks.findLast(({source}) => source === 'microphone');
      Object.defineProperty(track, 'muted', {value: true}).dispatchEvent(new Event('mute'));
    };
    await Promise.all([alice.page.evaluate(pause), isTold(alice, 'has paused the microphone')]);
    await bar.getByText('has paused the microphone').waitFor();
    await review(alice.page, 'minimised call with a warning');
    await hangUp(bob, alice);
  });

  await step('a session that the program never shows ends', async () => {
    // The page gets the answer that names its session, but none of the snapshots.
    const hide = async (isHidden) => {
      const {calls} = (await import('/bundle.js')).load('/state/calls.js');
      const own = isHidden ? {get: () => null, set: () => undefined} : {value: null, writable: true};
      Object.defineProperty(calls, 'own', own);
    };
    await alice.page.evaluate(hide, true);
    await dial(alice);
    await ringOf(bob).waitFor();
    await isTold(alice, 'The call failed');
    await areOut(alice, bob);
    await alice.page.evaluate(hide, false);
  });

  await step('a chosen microphone is used at once', async () => {
    await connect(alice, bob);
    await press(alice, 'Microphone and camera');
    const [id] = await alice.page
      .getByLabel('Microphone', {exact: false})
      .and(alice.page.locator('select'))
      .selectOption({index: 1});
    await alice.page.waitForFunction(() => window.probe.tracks.at(-1).constraints.deviceId?.exact);
    assert.ok(id);
    await review(alice.page, 'devices of a call');
    await alice.dismiss();
    await captures(alice.page, ['microphone']);
    await hearEachOther(alice, bob);
    await hangUp(alice, bob);
  });

  await step('a test call goes through the relay', async () => {
    await alice.settings('Calls');
    await review(alice.page, 'settings of calls');
    await alice.page.getByRole('button', {name: 'Make a test call'}).click();
    await alice.page.getByText('Calls through your relay work').waitFor();
    await sees(alice.page, [alice.number]);
    await alice.page.waitForFunction(() => document.querySelector('.test-call progress').value > 0.5);
    assert.deepEqual(await paths(alice.page), ['relay', 'relay']);
    await review(alice.page, 'test call');
    await alice.page.getByRole('button', {name: 'Done'}).click();
    await isIdle(alice.page);
    await alice.dismiss();
  });
}

async function people(alice, bob, carol) {
  await step('a call is declined, and another is ignored', async () => {
    await dial(alice);
    await Promise.all([answer(bob, 'Decline'), isTold(alice, 'declined the call')]);
    await areOut(alice, bob);
    await dial(alice);
    await answer(bob, 'Ignore');
    await areOut(bob);
    await rings(alice.page);
    await press(alice, 'End call');
    await bob.page.getByRole('button', {name: 'Call back'}).last().click();
    await answer(alice);
    await hearEachOther(alice, bob);
    await hangUp(alice, bob);
  });

  await step('both call at once', async () => {
    await alice.page.locator('.call-banner').waitFor({state: 'hidden'});
    const lines = await alice.page.locator('.call-line').count();
    const buttons = await Promise.all(
      [alice, bob].map(({page}) => page.locator('.head').getByLabel('Voice call').elementHandle()),
    );
    await Promise.all(buttons.map((button) => button.dispatchEvent('click')));
    await hearEachOther(alice, bob);
    for (const person of [alice, bob]) await rings(person.page, false);
    await hangUp(bob, alice);
    for (const {page} of [alice, bob])
      await until(async () => (await page.locator('.call-line').count()) === lines + 1);
  });

  await step('a second call is shown without a sound, and accepting it ends the first', async () => {
    await connect(alice, bob);
    await dial(carol);
    await ringOf(alice).getByText('Accepting ends your current call').waitFor();
    await rings(alice.page, false);
    await review(alice.page, 'second call');
    await Promise.all([answer(alice), isTold(bob, 'The call has ended')]);
    await areOut(bob);
    await hearEachOther(alice, carol);
    await hangUp(alice, carol);
  });

  await step('a reload ends the call for both', async () => {
    await connect(alice, bob);
    bob.page.once('dialog', (dialog) => dialog.accept());
    await Promise.all([bob.page.reload(), isTold(alice, 'The call has ended')]);
    await bob.choose('Alice');
    await areOut(alice, bob);
  });

  await step('a second window takes the call over', async () => {
    await connect(alice, bob);
    const second = {page: await bob.open(await bob.again(alice.alias)), number: 3};
    await installProbe(second.page, second.number);
    await keepOnThisMachine(second.page);
    await second.page.getByText('You joined in another window').waitFor();
    await Promise.all([
      second.page.getByRole('button', {name: 'Join', exact: true}).click(),
      isTold(bob, 'continues in another window'),
    ]);
    await areOut(bob);
    await hearEachOther(alice, second);
    await hangUp(second, alice);
    await second.page.close();
  });

  await step('neither a change of account nor a voice message can interrupt a call', async () => {
    await connect(alice, bob);
    await alice.dismiss();
    await alice.page.locator('.own-button').click();
    await alice.page.getByRole('menuitem', {name: 'Add account'}).click();
    await isTold(alice, 'End your call first');
    await alice.page.getByRole('button', {name: 'Record a voice message'}).click();
    await isTold(alice, 'End your call first');
    await hearEachOther(alice, bob);
    await alice.page.locator('.call-bar').getByRole('button', {name: 'End call'}).click();
    await isTold(bob, 'The call has ended');
    await areOut(alice, bob);
  });
}

async function network(alice, bob) {
  await step('a malformed offer or answer is replaced', async () => {
    for (const lost of ['m=application[^]*', 'a=fingerprint.*\r\n']) {
      // Each page spoils the first description that it sends.
      const spoil = (pattern) => {
        const {prototype} = RTCPeerConnection;
        const get = function () {
          delete prototype.localDescription;
          return {sdp: this.localDescription.sdp.replace(new RegExp(pattern, 'g'), '')};
        };
        Object.defineProperty(prototype, 'localDescription', {configurable: true, get});
      };
      await Promise.all([alice, bob].map(({page}) => page.evaluate(spoil, lost)));
      const {connections} = await opened(bob.page);
      await connect(alice, bob);
      assert.ok((await opened(bob.page)).connections > connections + 1);
      await hangUp(alice, bob);
    }
  });

  await step('a path that dies without notice, as at a change of network, is replaced', async () => {
    await connect(alice, bob);
    // The page is not told when its own connection is closed, and the peer only notices the silence.
    const cut = () => {
      window.probe.peers.at(-1).close();
      dispatchEvent(new Event('online'));
    };
    await reconnects(alice, bob, () => alice.page.evaluate(cut));
    await reconnects(alice, bob, () => alice.page.evaluate(() => window.probe.peers.at(-1).close()));
    await hangUp(alice, bob);
  });

  await step('two people who each trust only their own relay are told why they cannot talk', async () => {
    for (const person of [alice, bob]) await usePrivateCalls(person);
    await dial(alice);
    await answer(bob);
    for (const person of [alice, bob]) await screenOf(person).getByText('One of you must turn it off').waitFor();
    await review(alice.page, 'no connection');
    await areOut(alice, bob);
    for (const person of [alice, bob]) await isRefused(person, 'One of you must turn it off');
    for (const person of [alice, bob]) await usePrivateCalls(person, false);
  });

  await step('the relay that carries a call is killed, and returns', async () => {
    await usePrivateCalls(alice);
    await connect(alice, bob);
    await ask('stop a.localhost');
    await screenOf(alice).locator('.call-progress', {hasText: 'Reconnecting'}).waitFor();
    await review(alice.page, 'reconnecting');
    await ask('start a.localhost');
    await hearEachOther(alice, bob);

    console.log('  and is killed for good');
    await ask('stop a.localhost');
    await Promise.all([alice, bob].map((person) => isTold(person, 'the connection was lost')));
    await areOut(alice, bob);
    await dial(alice);
    await isRefused(alice, 'not connected');
    await areOut(alice);
    await ask('start a.localhost');
    await alice.page.locator('.offline').waitFor({state: 'hidden', timeout: 90_000});
  });

  await step('a browser without WebRTC says so', async () => {
    await bob.page.evaluate(() => delete window.RTCPeerConnection);
    await dial(bob);
    await isRefused(bob, 'This browser cannot make calls');
    await dial(alice);
    await ringOf(bob).getByText('This browser cannot make calls').waitFor({timeout: 60_000});
    assert.equal(await ringOf(bob).getByRole('button', {name: 'Accept'}).count(), 0);
    await Promise.all([answer(bob, 'Decline'), isTold(alice, 'declined the call')]);
    await areOut(alice, bob);
  });
}

await play(async (cast) => {
  const [alice, bob, carol] = [
    cast(new Person('alice', 'a.localhost')),
    cast(new Person('bob', 'b.localhost')),
    cast(new Person('carol', 'a.localhost')),
  ];
  await Promise.all([alice.enrol('Alice Adler'), bob.enrol('Bob Miller'), carol.enrol('Carol Kirsch')]);
  for (const other of [bob, carol]) {
    await alice.befriend(other);
    await does('alice', 'send', other.alias, 'Hello');
  }
  await enterAll([alice, bob, carol]);
  await Promise.all([alice.choose('Bob'), bob.choose('Alice'), carol.choose('Alice')]);
  await devices(alice, bob);
  await people(alice, bob, carol);
  await network(alice, bob);
  await step('locking the app ends the call', async () => {
    // Her relay was killed, and each client waits for a random time before it connects again.
    await carol.page.locator('.offline').waitFor({state: 'hidden'});
    await connect(carol, alice);
    const lock = async () => void (await import('/bundle.js')).load('/state/accounts.js').lockAccounts();
    await Promise.all([carol.page.evaluate(lock), isTold(alice, 'The call has ended')]);
    await carol.page.locator('html[data-ready=locked]').waitFor();
    await areOut(alice, carol);
  });
  checkProblems(alice, bob, carol);
});
