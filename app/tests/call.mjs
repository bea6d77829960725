/** Two people at two relays make a call with voice, cameras and a screen, and then miss one. */

import assert from 'node:assert/strict';
import {captures, hears, opened, paths, rings, sees, seesScreens} from './call-probe.mjs';
import {
  answer,
  areOut,
  dial,
  enterAll,
  hangUp,
  hearEachOther,
  press,
  ringOf,
  screenOf,
  usePrivateCalls,
} from './callers.mjs';
import {Person} from './form.mjs';
import {Person as Desktop, checkProblems, play, review} from './stage.mjs';

await play(async (cast) => {
  // In the forms of the web app, it talks to the desktop app.
  const [alice, bob] = [cast(new Desktop('alice', 'a.localhost')), cast(new Person('bob', 'b.localhost'))];
  await Promise.all([alice.enrol('Alice Adler'), bob.enrol('Bob Miller')]);
  await alice.befriend(bob);
  await enterAll([alice, bob]);
  await usePrivateCalls(alice);
  await Promise.all([alice.choose('Bob'), bob.choose('Alice')]);

  console.log('it rings, and the callee opens nothing before accepting');
  await dial(alice);
  await ringOf(bob).getByText('Incoming voice call').waitFor();
  await Promise.all([rings(alice.page), rings(bob.page)]);
  await bob.page.keyboard.type('yes \n');
  await review(bob.page, 'ringing');
  assert.deepEqual(await opened(bob.page), {tracks: 0, connections: 0});

  console.log('voice, through the relay');
  await answer(bob);
  await hearEachOther(alice, bob);
  await Promise.all([rings(alice.page, false), rings(bob.page, false), captures(bob.page, ['microphone'])]);
  assert.deepEqual(await paths(alice.page), ['relay']);
  await screenOf(bob).locator('.call-tile.speaking').waitFor();

  console.log('cameras and a screen');
  await Promise.all([alice.page.keyboard.press('v'), press(bob, 'Turn camera on')]);
  await Promise.all([sees(alice.page, [bob.number]), sees(bob.page, [alice.number])]);
  await review(bob.page, 'two people');
  await press(alice, 'Share screen');
  await seesScreens(bob.page, [alice.number]);
  await review(bob.page, 'shared screen');
  await press(alice, 'Stop sharing');
  await press(alice, 'Turn camera off');
  await Promise.all([captures(alice.page, ['microphone']), seesScreens(bob.page, []), sees(bob.page, [])]);

  console.log('mute');
  await alice.page.keyboard.press('m');
  await screenOf(bob).getByRole('img', {name: 'Microphone off'}).waitFor();
  await hears(bob.page, []);
  await press(alice, 'Unmute microphone');

  console.log('the call goes on while Bob chats');
  await bob.dismiss();
  await bob.say('Can you read this?');
  await bob.sees('In progress');
  await review(bob.page, 'minimised call');
  await hearEachOther(alice, bob);
  await bob.page.getByRole('button', {name: 'Return to call'}).click();
  await hangUp(bob, alice);
  for (const {page} of [alice, bob]) await page.locator('.call-line', {hasText: /Voice call\d+:\d\d/}).waitFor();

  console.log('a missed call');
  await dial(alice, 'Video call');
  await ringOf(bob).getByText('Incoming video call').waitFor();
  await press(alice, 'End call');
  await areOut(alice, bob);
  await Promise.all([alice.sees('No answer'), bob.sees('Missed video call')]);
  await review(bob.page, 'missed call');
  await bob.seesInList(bob.page.locator('.chat-preview', {hasText: 'Missed video call'}));
  checkProblems(alice, bob);
});
