/** A newcomer opens her invitation, finds a colleague, and makes a group that follows a team. */

import assert from 'node:assert/strict';
import {join} from 'node:path';
import {startClosedRelay} from './closed-relay.mjs';
import {Person, checkProblems, does, keyOf, play, review, setup, until} from './stage.mjs';

await play(async (cast) => {
  const {url, admin, backUp, restore} = await startClosedRelay(cast, {POSTHOUSE_DIRECTORY_ENABLED: 'true'});
  const hire = (name, ...more) => {
    const {link} = JSON.parse(admin('people', 'add', name, '--full-name', ...more));
    return `${url}/join${new URL(link).hash}`;
  };
  admin('teams', 'create', 'Sales');
  await does('bob', 'register', '--invite', hire('bob', 'Bob Müller', '--team', 'Sales'));
  const anna = await cast(new Person('anna', 'c.localhost')).start({args: keyOf('anna')});
  const {page} = anna;
  const press = (name) => page.getByRole('button', {name}).last().click();

  console.log('a personal invitation has the name');
  const invitation = hire('anna', 'Anna Berg');
  const backup = join(setup.folder, 'before-anna');
  backUp(backup);
  await page.getByLabel('Paste your invitation').fill(invitation);
  await press('Next');
  await page.getByText('Anna Berg').waitFor();
  await press('Join');
  await anna.noteWords();

  console.log('a colleague is found by name, and gets no request');
  hire('finn', 'Finn Roth');
  await press('New chat');
  await page.getByLabel('Name, address or invite link').fill('finn@c.localhost');
  await press('finn@c.localhost');
  await page.getByText('This colleague is invited, but has no account yet').waitFor();
  await page.getByLabel('Name, address or invite link').fill('mull');
  // He is also suggested behind the dialog.
  await page.getByRole('dialog').getByRole('button', {name: 'Bob Müller Name provided by your organisation'}).click();
  await anna.say('Hello Bob');
  await until(async () => (await does('bob', 'chats')).some(({name}) => name?.name === 'Anna Berg' && name.colleague));
  await page.locator('.chat-row .colleague').waitFor();

  console.log('a new group follows a team, and is listed');
  await press('New chat');
  await press('New group');
  await page.getByRole('dialog').getByRole('textbox').fill('Offers');
  await page.getByText('Follow teams').click();
  await press('Sales');
  await page.getByLabel('List in the directory').check();
  await page.getByLabel('History for newcomers').check();
  await review(page, 'new group with a team');
  await press('Create');
  await anna.sees('joined through the team');
  await anna.sees('You turned on history for newcomers');
  assert.equal((await does('anna', 'room', 'show', 'Offers'))[0].suite, '0x004e');
  await anna.openDetails();
  await press('Remove from the directory');
  await page.getByRole('button', {name: 'List in the directory'}).waitFor();
  await review(page, 'teams of a group');
  assert.deepEqual((await does('bob', 'directory', '--groups'))[0].groups, []);

  console.log('a team is mentioned, until only owners may');
  await page.getByLabel('Who can mention them').selectOption('Only owners');
  await anna.sees('You changed who can mention @all and teams');
  await page.locator('.composer textarea').pressSequentially('Figures, @sa');
  await page.locator('.suggestions').getByRole('option', {name: '@Sales'}).waitFor();
  await review(page, 'suggestion of a team');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await page.locator('.mention', {hasText: '@Sales'}).waitFor();
  await until(async () => (await does('bob', 'chats')).some(({mentions}) => mentions === 1));
  await does('bob', 'send', 'Offers', '@all thanks');
  await anna.sees('@all thanks');
  assert.equal(await page.locator('.mention').count(), 1);

  console.log('a newcomer is told why a group is missing');
  await does('bob', 'room', 'create', 'Support');
  admin('teams', 'create', 'Support');
  await does('bob', 'room', 'teams', 'Support', 'Support');
  admin('teams', 'add', 'Support', 'anna');
  await does('anna', 'teams');
  await page.reload();
  await page.getByText(/added to a group of the team .+Support.+ If one of its members/).waitFor();
  await review(page, 'awaited group');

  console.log('a listed group is joined');
  await does('bob', 'room', 'create', 'Choir');
  await does('bob', 'room', 'publish', 'Choir');
  await press('New chat');
  await press('Groups in your organisation');
  await press('Choir');
  await press(/^Join$/);
  await until(async () => (await does('bob', 'room', 'show', 'Choir')).some(({members}) => members === 2));
  await anna.choose('Choir');

  console.log('a restricted @all gets a warning');
  await does('bob', 'room', 'mentions', 'Choir', '--allow', 'admin');
  await anna.sees('changed who can mention @all and teams');
  await anna.say('@all rehearsal at six');
  await page.getByText('Your mention notifies no one').first().waitFor();
  await review(page, 'restricted mention');

  console.log('a device that is shut out says what to ask for');
  const id = JSON.parse(admin('accounts', 'show', 'anna')).each[0].device.slice(0, 8);
  admin('accounts', 'shut-out', 'anna', id);
  await page.getByText(new RegExp(`ask them to let in the device .?${id}`)).waitFor();
  await review(page, 'shut out');
  admin('accounts', 'let-in', 'anna', id);
  await page.locator('.offline').waitFor({state: 'hidden'});

  console.log('an account that the relay has lost is reconnected with its invitation');
  await restore(backup);
  await page.getByRole('heading', {name: 'Reconnect your account'}).waitFor();
  await page.getByLabel('Paste your invitation').fill(`${url}/join#c.localhost/wrong`);
  await press('Reconnect');
  await page.getByText('This invitation is not valid').waitFor();
  await review(page, 'lost account');
  await page.getByLabel('Paste your invitation').fill(invitation);
  await press('Reconnect');
  await anna.choose('Bob Müller');
  await anna.sees('Hello Bob');
  assert.equal(JSON.parse(admin('accounts', 'show', 'anna')).each.length, 1);
  checkProblems(anna);
});
