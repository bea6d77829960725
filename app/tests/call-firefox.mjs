/** The desktop app in Chromium and in Firefox call each other. */

import {join} from 'node:path';
import {firefox} from 'playwright-core';
import {hears, installProbe, sees, seesScreens} from './call-probe.mjs';
import {
  answer,
  dial,
  enterAll,
  hangUp,
  hearEachOther,
  keepOnThisMachine,
  press,
  screenOf,
  usePrivateCalls,
} from './callers.mjs';
import {Person, checkProblems, keyOf, play, setup} from './stage.mjs';

await play(async (cast) => {
  const [alice, bob] = [cast(new Person('alice', 'a.localhost')), cast(new Person('bob', 'b.localhost'))];
  await Promise.all([alice.enrol('Alice Adler'), bob.enrol('Bob Miller')]);
  await alice.befriend(bob);
  await enterAll([alice]);
  await bob.launch({args: keyOf('bob')});
  bob.context = await firefox.launchPersistentContext(join(setup.folder, 'firefox'), {
    channel: 'moz-firefox',
    executablePath: process.env.FIREFOX ?? '/usr/bin/firefox-esr',
    viewport: {width: 1200, height: 800},
    firefoxUserPrefs: {
      'intl.accept_languages': 'en-GB',
      'media.autoplay.default': 0,
      // Without a sound card, no `AudioContext` would start.
      'media.cubeb.force_mock_context': true,
      // The relays of the test have loopback addresses.
      'media.peerconnection.ice.loopback': true,
      // Firefox does the same for a page that has the real microphone.
      'media.peerconnection.ice.obfuscate_host_addresses': false,
      'media.navigator.permission.disabled': true,
    },
  });
  bob.page = await bob.open();
  await installProbe(bob.page, (bob.number = 1));
  await keepOnThisMachine(bob.page);
  await Promise.all([alice.choose('Bob'), bob.choose('Alice')]);

  for (const [caller, callee] of [
    [alice, bob],
    [bob, alice],
  ]) {
    console.log(`${caller.name} calls`);
    await dial(caller, 'Video call');
    await answer(callee);
    await hearEachOther(alice, bob);
    await Promise.all([sees(alice.page, [bob.number]), sees(bob.page, [alice.number])]);
    await press(callee, 'Share screen');
    await seesScreens(caller.page, [callee.number]);
    await press(callee, 'Mute microphone');
    await screenOf(caller).getByRole('img', {name: 'Microphone off'}).waitFor();
    await hears(caller.page, []);
    await hangUp(caller, callee);
    // The second call goes through the relay.
    await usePrivateCalls(bob);
  }
  checkProblems(alice, bob);
});
