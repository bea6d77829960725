/**
 * Takes a picture of each screen, for a person to look at:
 * `PICTURES=folder cargo test --workspace --test browser pictures -- --ignored`.
 */

import {mkdirSync} from 'node:fs';
import {join} from 'node:path';
import {Person, browser, checkProblems, play} from './stage.mjs';

const FOLDER = process.env.PICTURES;
mkdirSync(FOLDER, {recursive: true});

/** Draws a landscape. */
async function landscape(colours) {
  const page = await browser.newPage({viewport: {width: 1200, height: 800}});
  await page.evaluate(([sky, hill, sun]) => {
    const layers = [
      `radial-gradient(circle at 70% 35%, ${sun} 0 9%, transparent 10%)`,
      `radial-gradient(ellipse at 20% 115%, ${hill} 0 50%, transparent 51%)`,
      `radial-gradient(ellipse at 85% 125%, ${hill} 0 55%, transparent 56%)`,
      `linear-gradient(${sky}, #fff7e8)`,
    ];
    document.body.style.cssText = `margin: 0; height: 100vh; background: ${layers.join(', ')}`;
  }, colours);
  const buffer = await page.screenshot({type: 'jpeg', quality: 85});
  await page.close();
  return {name: 'hills.jpg', mimeType: 'image/jpeg', buffer};
}

await play(async (cast) => {
  const alice = cast(await new Person('alice', 'a.localhost').start());
  const shoot = async (name, page = alice.page) => {
    await page.mouse.move(0, 0);
    await page.waitForTimeout(250);
    await page.screenshot({path: join(FOLDER, `${name}.png`), animations: 'disabled'});
  };
  await shoot('welcome');
  await alice.register('Alice Ahorn', async (step) => shoot(step));
  await shoot('first chat');
  const bob = cast(await new Person('bob', 'b.localhost').start());
  const carol = cast(await new Person('carol', 'b.localhost').start());
  await bob.register('Bob Birke');
  await carol.register('Carol Kirsch');
  for (const [friend, text] of [
    [carol, 'Hello Alice, here is Carol from the choir.'],
    [bob, 'Good morning! Are you coming to the garden today?'],
  ]) {
    await friend.write(alice.alias);
    await friend.say(text);
    await alice.choose(friend.alias);
    if (friend === bob) await shoot('request');
    await alice.page.getByRole('button', {name: 'Accept'}).click();
    await alice.sees(text);
  }
  await alice.say('Yes, around ten. I bring the seeds 🌱');
  await bob.sees('around ten');
  await bob.page.locator('input[type=file]').setInputFiles(await landscape(['#8fc3e8', '#5f9e63', '#ffd970']));
  await bob.page.getByLabel('Write a message').fill('The view from up here this morning');
  await bob.page.keyboard.press('Enter');
  await alice.sees('The view');
  await alice.page.locator('.message', {hasText: 'The view'}).click({button: 'right', position: {x: 5, y: 5}});
  await shoot('menu');
  await alice.page.getByRole('button', {name: '❤️'}).click();
  await alice.page.getByRole('button', {name: 'Record a voice message'}).click();
  await alice.page.getByRole('timer').filter({hasText: '0:03'}).waitFor();
  await shoot('recording');
  await alice.page.locator('.recorder').getByRole('button', {name: 'Send'}).click();
  await alice.page.locator('.voice').waitFor();
  await bob.say('Wonderful, I look forward to it.');
  await bob.writes(alice);
  await shoot('chat');
  await alice.page.getByRole('button', {name: 'New chat'}).click();
  await shoot('new chat');
  await alice.page.getByRole('button', {name: 'New group'}).click();
  await alice.page.getByLabel('Name', {exact: true}).fill('Community garden');
  for (const friend of [bob, carol]) {
    await alice.page.getByLabel('Name or address').fill(friend.name);
    await alice.page.locator('.choice', {hasText: friend.alias}).click();
  }
  await shoot('new group');
  await alice.page.getByRole('button', {name: 'Create', exact: true}).click();
  await alice.page.locator('.head .name', {hasText: 'Community garden'}).waitFor();
  await alice.say('Who waters on Tuesday?');
  for (const friend of [bob, carol]) {
    await friend.choose('Community garden');
    await friend.sees('Who waters');
  }
  await bob.say('I can do it in the evening.');
  await carol.page
    .getByLabel('Write a message')
    .fill('@alice@a.localhost I can do *Wednesday*: https://a.example/plan');
  await carol.page.keyboard.press('Enter');
  await alice.sees('Wednesday');
  await alice.page.getByRole('button', {name: 'Add files or a poll'}).click();
  await alice.page.getByRole('menuitem', {name: 'Poll'}).click();
  await alice.page.getByLabel('Question').fill('What do we plant?');
  await alice.page.getByLabel('Option 1').fill('Tomatoes');
  await alice.page.getByLabel('Option 2').fill('Beans');
  await shoot('new poll');
  await alice.page.locator('dialog').getByRole('button', {name: 'Send'}).click();
  await bob.page.locator('.answer', {hasText: 'Beans'}).click();
  await alice.page.locator('.answer', {hasText: '1'}).waitFor();
  await alice.page.getByRole('button', {name: 'Details'}).click();
  await alice.page.getByText('Leave group').waitFor();
  await shoot('group');
  await alice.page.getByRole('button', {name: 'Invite', exact: true}).click();
  await alice.page.getByRole('button', {name: 'New link'}).click();
  await alice.page.locator('.qr-code').waitFor();
  await shoot('invite link');
  await alice.page.keyboard.press('Escape');
  await alice.choose('Bob Birke');
  await alice.page.getByRole('button', {name: 'Details'}).click();
  await alice.page.getByText('Safety number').waitFor();
  await shoot('person');
  await alice.page.getByRole('button', {name: 'Safety number'}).click();
  await alice.page.locator('.safety-number').waitFor();
  await shoot('safety number');
  await alice.page.keyboard.press('Escape');
  await alice.page.getByRole('complementary').getByRole('button', {name: 'Close'}).click();
  await alice.page.keyboard.press('Control+k');
  await alice.page.getByRole('searchbox').fill('garden');
  await alice.page.locator('.message-result').first().waitFor();
  await shoot('search');
  await alice.page.keyboard.press('Escape');
  await alice.page.locator('.picture').click();
  await alice.page.locator('.viewer img').waitFor();
  await shoot('viewer');
  await alice.page.keyboard.press('Escape');
  await alice.page.getByRole('button', {name: 'Settings'}).click();
  for (const tab of [
    'Profile',
    'Accounts',
    'Devices',
    'Privacy',
    'Notifications',
    'Appearance',
    'Keyboard',
    'Backup',
    'About',
  ]) {
    await alice.page.getByRole('tab', {name: tab}).click();
    await alice.page.locator('.settings-page h3', {hasText: tab}).waitFor();
    await shoot(`settings ${tab.toLowerCase()}`);
  }
  await alice.page.keyboard.press('Escape');

  await alice.page.emulateMedia({colorScheme: 'dark'});
  await shoot('chat dark');
  await alice.choose('Community garden');
  await alice.sees('Wednesday');
  await shoot('group dark');
  await alice.page.emulateMedia({colorScheme: 'light'});
  await shoot('group light');
  await alice.page.evaluate(() => {
    document.documentElement.dir = 'rtl';
  });
  await alice.say('صباح الخير، هل سقيت الزهور اليوم؟');
  await shoot('right to left');
  await alice.page.evaluate(() => {
    document.documentElement.dir = 'ltr';
    document.documentElement.style.fontSize = '200%';
  });
  await shoot('text of 200 percent');
  await alice.page.evaluate(() => document.documentElement.style.removeProperty('font-size'));
  await alice.page.setViewportSize({width: 420, height: 800});
  await shoot('narrow');
  checkProblems(alice, bob, carol);
});
