/** Two people choose the same name, and a third the address of another. The window shows who is who. */

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import {Person, desktopStep} from './form.mjs';
import {checkProblems, does, picture, play, setup} from './stage.mjs';

const NAMES = {bob: 'Bob Miller', mallory: 'Bob Miller', eve: 'boss@a.localhost'};
const SHOWN = ['Bob Miller bob@a.localhost', 'Bob Miller mallory@a.localhost', 'eve@a.localhost'];

/** Returns the sorted texts of elements, as soon as there is one for each person. */
async function texts(elements) {
  await elements.nth(SHOWN.length - 1).waitFor();
  return (await elements.allTextContents()).sort();
}

await play(async (cast) => {
  const alice = cast(new Person('alice', 'a.localhost'));
  const others = Object.keys(NAMES);
  await Promise.all(
    ['alice', ...others].map((name) => does(name, 'register', `${name}@a.localhost`, '--relay', alice.relay)),
  );
  await Promise.all(
    others.map(async (name) => {
      await does(name, 'profile', 'set', '--name', NAMES[name]);
      await does(name, 'send', alice.alias, `Hello from ${name}`);
    }),
  );
  for (const name of others) await does('alice', 'accept', `${name}@a.localhost`);
  await does('alice', 'room', 'create', 'Garden', ...others.map((name) => `${name}@a.localhost`));
  await Promise.all(others.map((name) => does(name, 'inbox').then(() => does(name, 'send', 'Garden', `Pay ${name}`))));
  await alice.enter();

  await desktopStep('the window opens from the file that a browser is started with', 'no such file', async () => {
    execFileSync(setup.desktop, [], {env: {...alice.env, POSTHOUSE_BROWSER: 'true'}});
    const countSteps = () => alice.page.evaluate(() => history.length);
    const steps = await countSteps();
    await alice.page.close();
    alice.page = await alice.open(
      pathToFileURL(join(alice.env.POSTHOUSE_HOME, 'default/desktop/browser/open.html')).href,
    );
    await alice.choose('Garden');
    assert.equal(await countSteps(), steps, 'a window with a history cannot close itself');
  });

  console.log('messages, members and chats');
  const {page} = alice;
  await alice.returnTo('Garden');
  assert.deepEqual(await texts(page.locator('.bubble > .who')), SHOWN);
  await alice.openDetails();
  assert.deepEqual(await texts(page.locator('.panel .member:enabled > :nth-child(2)')), SHOWN);
  await picture(page, 'names in a group');
  await page.locator('.panel').getByRole('button', {name: 'Close'}).click();
  await alice.toList();
  await page.locator('.chat-name', {hasText: 'Bob Miller'}).nth(1).waitFor();
  assert.deepEqual(await texts(page.locator('.chat-name', {hasNotText: 'Garden'})), SHOWN);
  await alice.returnTo('Garden');
  await page.keyboard.press('Control+f');
  await page.getByRole('searchbox').fill('Pay');
  assert.deepEqual(await texts(page.locator('.result-head > :first-child')), SHOWN);
  await picture(page, 'names in a search');
  await alice.dismiss();
  await alice.choose('mallory@a.localhost');
  await page.locator('.head .name', {hasText: SHOWN[1]}).waitFor();
  await picture(page, 'names in a chat');
  assert.doesNotMatch(await page.locator('body').ariaSnapshot(), /boss@/);

  console.log('a name that Alice gives stands alone');
  await alice.openDetails();
  await page.getByRole('button', {name: 'Nickname'}).click();
  await page.getByRole('dialog').getByRole('textbox').fill('Not Bob');
  await page.keyboard.press('Enter');
  await alice.uncoverChat();
  await page.locator('.head .name', {hasText: /^Not Bob$/}).waitFor();
  checkProblems(alice);
});
