/** A person recovers with a backup that lacks a file. The window says so before it shows the chats. */

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {Person} from './form.mjs';
import {checkProblems, does, keyOf, picture, play, review, run, setup} from './stage.mjs';

await play(async (cast) => {
  const alice = cast(new Person('alice', 'a.localhost'));
  const [plan, backup] = [join(setup.folder, 'plan.txt'), join(setup.folder, 'alice.backup')];
  const registered = await run('alice', [...keyOf('alice'), 'register', alice.alias, '--relay', alice.relay]);
  await does('bob', 'register', 'bob@a.localhost', '--relay', alice.relay);
  writeFileSync(plan, 'beans in May');
  await does('alice', 'send', 'bob@a.localhost', '--file', plan);
  await does('alice', 'backup', 'create', backup, '--without-files');

  const {page} = await alice.start({args: keyOf('laptop')}, 'laptop');
  await page.getByRole('button', {name: 'Recover my account'}).click();
  await page.getByLabel('Address', {exact: true}).fill(alice.alias);
  await page.getByLabel('Recovery phrase').fill(registered.find((line) => line.recovery_code).recovery_code);
  await page.getByLabel('Backup').setInputFiles(backup);
  await review(page, 'recover');
  await page.getByText('More', {exact: true}).click();
  await page.getByLabel('Relay URL').fill(alice.relay);
  await page.getByRole('button', {name: 'Recover my account'}).click();
  await page.getByText('Attachments missing from the backup: 1.').waitFor({timeout: 60_000});
  await picture(page, 'recovered without a file');
  await page.getByRole('button', {name: 'Next'}).click();
  await alice.choose('bob@a.localhost');
  checkProblems(alice);
});
