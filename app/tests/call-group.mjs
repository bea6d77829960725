/** Four people at three relays are in a call. One is removed from the group, and the device of another is revoked. */

import assert from 'node:assert/strict';
import {hears, sees, seesScreens} from './call-probe.mjs';
import {
  answer,
  areOut,
  dial,
  enterAll,
  hearEachOther,
  isTold,
  press,
  ringOf,
  screenOf,
  usePrivateCalls,
} from './callers.mjs';
import {Person, checkProblems, does, keyOf, play, review, run} from './stage.mjs';
import {PHONE} from './thumb.mjs';

const PEOPLE = [
  ['alice', 'a.localhost', 'Alice Adler'],
  ['bob', 'b.localhost', 'Bob Miller'],
  ['carol', 'c.localhost', 'Carol Kirsch'],
  ['dave', 'a.localhost', 'Dave Okafor'],
];

/** A person whose window has the size and the touch screen of a phone. */
class OnPhone extends Person {
  enter(options) {
    return super.enter({...options, context: PHONE});
  }
}

await play(async (cast) => {
  const people = PEOPLE.map(([name, relay]) => cast(new (name === 'dave' ? OnPhone : Person)(name, relay)));
  const [alice, bob, carol, dave] = people;
  await Promise.all(people.map((person, index) => person.enrol(PEOPLE[index][2])));
  for (const other of [bob, carol, dave]) await alice.befriend(other);
  await does('alice', 'room', 'create', 'Garden', bob.alias, carol.alias, dave.alias);
  for (const {name} of [bob, carol, dave]) await does(name, 'send', 'Garden', `Here is ${name}`);
  await enterAll(people);
  await Promise.all(people.map((person) => person.choose('Garden')));

  console.log('two who have no path to each other are named');
  for (const person of [bob, carol]) await usePrivateCalls(person);
  await dial(alice);
  await Promise.all([answer(bob), answer(carol), answer(dave, 'Decline')]);
  await screenOf(alice).getByText('cannot hear each other').waitFor({timeout: 60_000});
  await Promise.all([hears(alice.page, [bob.number, carol.number]), hears(bob.page, [alice.number])]);
  await review(alice.page, 'two people apart');
  for (const person of [alice, bob, carol]) await press(person, 'Leave call');
  await areOut(...people);
  for (const person of [bob, carol]) await usePrivateCalls(person, false);
  for (const {page} of people) await page.locator('.call-banner').waitFor({state: 'hidden'});

  console.log('all ring; two accept, and one joins later');
  await dial(alice, 'Video call');
  await ringOf(bob)
    .getByText(/Video call from .?.?Alice/)
    .waitFor();
  await review(bob.page, 'ringing group');
  await Promise.all([answer(bob), answer(carol, 'Without video'), answer(dave, 'Decline')]);
  await hearEachOther(alice, bob, carol);
  await dave.page.locator('.call-banner', {hasText: 'Carol'}).waitFor();
  await review(dave.page, 'running call');
  await dave.page.getByRole('button', {name: 'Join', exact: true}).click();
  await hearEachOther(...people);
  await press(dave, 'Turn camera on');
  await sees(carol.page, [alice.number, bob.number, dave.number]);
  await sees(alice.page, [bob.number, dave.number]);
  await press(carol, 'Mute microphone');
  await hears(alice.page, [bob.number, dave.number]);
  await review(alice.page, 'four people');
  await sees(dave.page, [alice.number, bob.number]);
  await review(dave.page, 'four people on a phone');
  await press(carol, 'Unmute microphone');

  console.log('a screen reaches all');
  await press(bob, 'Share screen');
  for (const {page} of [alice, carol, dave]) await seesScreens(page, [bob.number]);
  await review(alice.page, 'four people and a screen');
  await review(dave.page, 'four people and a screen on a phone');
  await press(bob, 'Stop sharing');
  for (const person of [alice, bob, dave]) await press(person, 'Turn camera off');

  console.log('a removed member hears nothing, and cannot return');
  await Promise.all([does('alice', 'room', 'remove', 'Garden', dave.alias), isTold(dave, 'can no longer write')]);
  await hearEachOther(alice, bob, carol);
  await areOut(dave);
  assert.equal(await dave.page.locator('.call-banner:visible, .call-starters:visible').count(), 0);

  console.log('a revoked device hears nothing');
  const recover = ['recover', carol.alias, '--relay', carol.relay, '--others', 'revoke'];
  const lines = await run('laptop', [...keyOf('laptop'), ...recover], carol.words.join(' '));
  assert.equal(
    lines.find(({error}) => error),
    undefined,
  );
  await hearEachOther(alice, bob);
  await areOut(carol);

  console.log('the call outlives its caller');
  await press(alice, 'Leave call');
  await screenOf(bob).getByText('Waiting for others').first().waitFor();
  await alice.page.getByRole('button', {name: 'Join', exact: true}).click();
  await hearEachOther(alice, bob);
  await Promise.all([press(alice, 'Leave call'), press(bob, 'Leave call')]);
  await areOut(alice, bob);
  await alice.page.locator('.call-banner').waitFor({state: 'hidden'});
  checkProblems(alice, bob, dave);
});
