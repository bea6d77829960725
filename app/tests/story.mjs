/** The story of two people at two relays, in their windows or on their phones. */

import {Person} from './form.mjs';
import {ask, checkProblems, play, review} from './stage.mjs';

/** Returns a picture of noise, which is too long for a message. */
async function noise(page, side) {
  const address = await page.evaluate((side) => {
    const canvas = Object.assign(document.createElement('canvas'), {width: side, height: side});
    const pixels = new ImageData(side, side);
    for (let at = 0; at < pixels.data.length; at++) pixels.data[at] = at % 4 === 3 ? 255 : Math.random() * 256;
    canvas.getContext('2d').putImageData(pixels, 0, 0);
    return canvas.toDataURL('image/jpeg');
  }, side);
  return {name: 'noise.jpg', mimeType: 'image/jpeg', buffer: Buffer.from(address.split(',')[1], 'base64')};
}

/** Returns a PNG of 1200 by 800 pixels. */
async function meadow(page) {
  const address = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), {width: 1200, height: 800});
    const pen = Object.assign(canvas.getContext('2d'), {fillStyle: '#5b8c4a'});
    pen.fillRect(0, 0, 1200, 800);
    Object.assign(pen, {fillStyle: '#fff', font: '24px sans-serif'});
    for (let y = 30; y < 800; y += 30) pen.fillText(`Row ${y}: roses, tulips and beans`, y, y);
    return canvas.toDataURL();
  });
  return Buffer.from(address.split(',')[1], 'base64');
}

await play(async (cast) => {
  const alice = cast(await new Person('alice', 'a.localhost').start());
  const bob = cast(await new Person('bob', 'b.localhost').start());
  await Promise.all([alice.register(), bob.register()]);

  console.log('request, accept, chat');
  await alice.write(bob.alias);
  await alice.say('Hello Bob');
  await bob.choose(alice.alias);
  await bob.page.getByRole('button', {name: 'Accept'}).click();
  await bob.sees('Hello Bob');
  await bob.say('Hello Alice');
  await alice.sees('Hello Alice');
  await bob.writes(alice);
  await bob.page.getByLabel('Write a message').fill('');
  await alice.page.locator('.message', {hasText: 'Hello Bob'}).getByLabel('Read', {exact: true}).waitFor();

  console.log('reply, react, edit, delete');
  await alice.act('Hello Alice', 'Reply');
  await alice.say('How are the <b>roses</b>?');
  await bob.page.locator('.quote', {hasText: 'Hello Alice'}).waitFor();
  await bob.openMenu(bob.page.locator('.message', {hasText: 'roses'}));
  await bob.page.getByRole('button', {name: '👍'}).click();
  await alice.page.locator('.reaction', {hasText: '👍'}).waitFor();
  await alice.editLast();
  await alice.page.getByLabel('Write a message').fill('How are the tulips?');
  await alice.submit();
  await bob.sees('How are the tulips?');
  await bob.say('A slip of the pen');
  await alice.sees('A slip of the pen');
  await bob.act('A slip', 'Delete');
  await bob.page.getByRole('button', {name: 'Delete', exact: true}).click();
  await alice.page.getByText('Message deleted').first().waitFor();

  console.log('file that has expired');
  await alice.page
    .locator('input[type=file]')
    .setInputFiles([{name: 'notes <1>.txt', mimeType: 'text/plain', buffer: Buffer.from('Water on Monday')}]);
  await alice.page.getByRole('button', {name: 'Send'}).click();
  const card = bob.page.locator('.file-card', {hasText: 'notes <1>.txt'});
  await card.waitFor();
  await ask('expire a.localhost');
  await card.click();
  await bob.sees('This file is no longer available on the relay.');
  await bob.page.getByRole('button', {name: 'Request again'}).press('Enter');
  await bob.page.getByRole('status').filter({hasText: 'The file is available again.'}).waitFor({timeout: 70_000});
  // The browser logs each answer that says so.
  bob.problems = bob.problems.filter((problem) => !problem.includes('status of 410'));
  const [download] = await Promise.all([bob.page.waitForEvent('download'), card.click()]);
  const chunks = [];
  for await (const chunk of await download.createReadStream()) chunks.push(chunk);
  if (Buffer.concat(chunks).toString() !== 'Water on Monday') throw new Error('the file arrived altered');

  console.log('video that may tell its place');
  await alice.page
    .locator('input[type=file]')
    .setInputFiles([{name: 'ride.avi', mimeType: 'video/x-msvideo', buffer: Buffer.from('RIFF\0\0\0\0AVI LIST')}]);
  await alice.page.getByRole('button', {name: 'Send'}).click();
  await alice.page
    .getByRole('status')
    .filter({hasText: 'may contain location data'})
    .getByRole('button', {name: 'Send original'})
    .click();
  await bob.page.locator('.file-card', {hasText: 'ride.avi'}).waitFor();

  console.log('picture');
  const picture = await meadow(alice.page);
  await alice.page
    .locator('input[type=file]')
    .setInputFiles([{name: 'garden.png', mimeType: 'image/png', buffer: picture}]);
  await alice.page.getByLabel('Write a message').fill('My garden');
  await alice.submit();
  const shown = bob.page.locator('.picture img');
  await shown.waitFor();
  await bob.page.waitForFunction(() => document.querySelector('.picture img')?.naturalWidth > 600);
  await shown.click();
  await bob.page.locator('.viewer img').waitFor();
  await bob.dismiss();

  console.log('voice');
  await alice.page.getByRole('button', {name: 'Record a voice message'}).click();
  await alice.page.getByRole('timer').filter({hasText: '0:02'}).waitFor();
  await alice.page.locator('.recorder').getByRole('button', {name: 'Send'}).click();
  await bob.page.getByRole('button', {name: 'Play'}).click();
  // Meanwhile the message becomes a read one.
  await bob.page.waitForFunction(
    () => document.querySelector('audio').played.length === 1 && document.querySelector('audio').played.end(0) > 1.5,
  );

  console.log('report');
  await bob.openDetails();
  await bob.page.getByRole('button', {name: 'Report', exact: true}).click();
  await bob.page.getByLabel('Reason').fill('sells fake roses');
  await bob.page.getByRole('button', {name: 'Send report'}).click();
  await bob.page.getByText('The report was sent').waitFor();
  await bob.page.locator('.panel').getByRole('button', {name: 'Close'}).click();

  console.log('group');
  await alice.toList();
  await alice.page.getByRole('button', {name: 'New chat'}).click();
  await alice.page.getByRole('button', {name: 'New group'}).click();
  await alice.page.getByLabel('Name', {exact: true}).fill('Garden');
  await alice.page.getByLabel('Name or address').fill('bob');
  await alice.page.locator('.choice', {hasText: bob.alias}).click();
  await alice.page.getByRole('button', {name: 'Create', exact: true}).click();
  await alice.page.locator('.head .name', {hasText: 'Garden'}).waitFor();
  await alice.say('Who waters on Tuesday?');
  await bob.choose('Garden');
  await bob.sees('Who waters on Tuesday?');
  await bob.say('I do');
  await alice.sees('I do');

  console.log('large picture of the group');
  await alice.openDetails();
  const [chooser] = await Promise.all([
    alice.page.waitForEvent('filechooser'),
    alice.page.getByRole('button', {name: 'Add picture'}).click(),
  ]);
  await chooser.setFiles(await noise(alice.page, 700));
  // A debug build takes long to encode it.
  await alice.page.getByRole('button', {name: 'View picture'}).click({timeout: 120_000});
  // The small version has at most 640 pixels.
  await alice.page.waitForFunction(() => document.querySelector('.viewer img')?.naturalWidth > 640);
  await alice.dismiss();
  await alice.page.locator('.panel').getByRole('button', {name: 'Close'}).click();

  console.log('search');
  await alice.search('tulips');
  await alice.page.locator('.message-result', {hasText: 'tulips'}).first().click();
  await alice.page.locator('.found', {hasText: 'tulips'}).waitFor();

  console.log('link a device');
  const laptop = cast(await new Person('alice', 'a.localhost').start({}, 'alice-laptop'));
  await laptop.page.getByRole('button', {name: /^Link this/}).click();
  await laptop.page.getByRole('button', {name: 'Show a code on this device'}).click();
  await laptop.page.getByLabel('Address', {exact: true}).fill(alice.alias);
  await laptop.page.getByText('More', {exact: true}).click();
  await laptop.page.getByLabel('Relay URL').fill(alice.relay);
  await laptop.page.getByRole('button', {name: 'Next'}).click();
  await laptop.protect();
  const code = await laptop.page.locator('.link-code').textContent();
  await review(laptop.page, 'link code');
  await alice.settings('Devices');
  await alice.page.getByRole('button', {name: 'Link a device'}).click();
  await alice.page.getByRole('button', {name: 'Enter a code from the new device'}).click();
  await alice.page.getByLabel('Code shown on the other device').fill(code);
  await alice.page.getByRole('button', {name: 'Next'}).click();
  const number = await laptop.page.locator('.link-number').textContent();
  await alice.page.locator('.link-number', {hasText: number}).waitFor();
  await review(laptop.page, 'link number');
  await review(alice.page, 'link confirmation');
  await laptop.page.getByRole('button', {name: 'Numbers match'}).click();
  await alice.page.getByRole('button', {name: 'Numbers match'}).click();
  await laptop.choose(bob.alias);
  await laptop.sees('Hello Alice');
  await alice.dismiss();
  await alice.returnTo(bob.alias);

  console.log('lose a relay');
  await bob.toList();
  await ask('stop b.localhost');
  await bob.page.getByText('No connection to your relay').waitFor();
  await bob.choose(alice.alias);
  await bob.say('Is anybody there?');
  await bob.page.locator('.message', {hasText: 'anybody'}).getByLabel('Waiting to be sent').waitFor();
  await review(bob.page, 'offline');
  await ask('start b.localhost');
  await alice.sees('Is anybody there?');
  await laptop.sees('Is anybody there?');
  // Firefox logs each attempt of the web app.
  bob.problems = bob.problems.filter((problem) => !problem.includes('establish a connection to the server at ws:'));

  console.log('reload');
  await alice.page.reload();
  await alice.sees('Is anybody there?');

  console.log('close and open the vault, with a file in a draft');
  const unsent = {name: 'unsent.txt', mimeType: 'text/plain', buffer: Buffer.from('later')};
  await alice.page.locator('.composer input[type=file]').setInputFiles(unsent);
  const files = async () => (await import('./bundle.js')).load('/api/connection.js').call('desktop.draft_files');
  while ((await alice.page.evaluate(files)).files.length === 0) await alice.page.waitForTimeout(50);
  // The web app asks before it leaves while the draft is being saved.
  const isSaving = async () => (await import('./bundle.js')).load('/state/account.js').drafts.isSaving;
  while (await alice.page.evaluate(isSaving)) await alice.page.waitForTimeout(50);
  await alice.reopenVault();
  await alice.choose(bob.alias);
  await alice.page.locator('.picked-file', {hasText: 'unsent.txt'}).waitFor();
  checkProblems(alice, bob, laptop);
});
