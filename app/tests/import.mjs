/** Exports of other programs are dropped on one device, and found on another. */

import assert from 'node:assert/strict';
import {copyFileSync, mkdirSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {Person, byForm} from './form.mjs';
import {Person as Desktop, checkProblems, does, keyOf, picture, placeOf, play, review, setup, step} from './stage.mjs';

/** For what appears once an export is read. A debug build can need half a minute of CPU time for the largest one. */
const AFTER_READING = {timeout: 300_000};

const source = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const press = (page, name) => page.getByRole('button', {name, exact: typeof name === 'string'}).click();
const lines = (count, day) => Array.from({length: count}, (_, at) => `${day}, 12:00 - Bob: old text ${at}\n`).join('');

function write(name, text) {
  const file = join(setup.folder, name);
  mkdirSync(dirname(file), {recursive: true});
  writeFileSync(file, text);
  return file;
}

/** Drops a real file or folder on a part of the window. */
async function drop({page, context}, path, target = '.chats') {
  const [{x, y, width, height}, session] = await Promise.all([
    placeOf(page.locator(target)),
    context.newCDPSession(page),
  ]);
  const event = {x: x + width / 2, y: y + height / 2, data: {items: [], files: [path], dragOperationsMask: 1}};
  for (const type of ['dragEnter', 'dragOver', 'drop']) await session.send('Input.dispatchDragEvent', {type, ...event});
}

/** A phone has no dropping. */
async function choose(person, path) {
  await person.settings('Import chats');
  await person.page
    .locator('.import input[type=file]')
    .nth(/\.\w+$/.test(path) ? 0 : 1)
    .setInputFiles(path);
}

async function link(first, second) {
  const {page} = await second.start({args: keyOf(second.name)});
  await press(page, /Link this/);
  await press(page, /Show a code on this device/);
  await page.getByLabel('Address', {exact: true}).fill(first.alias);
  await page.getByText('More', {exact: true}).click();
  await page.getByLabel('Relay URL').fill(first.relay);
  await press(page, 'Next');
  await first.settings('Devices');
  await press(first.page, 'Link a device');
  await press(first.page, /Enter a code from the new device/);
  await first.page.getByLabel('Code shown on the other device').fill(await page.locator('.link-code').textContent());
  await first.page.keyboard.press('Enter');
  await Promise.all([first.page, page].map((each) => press(each, 'Numbers match')));
  await page.locator('.chat-row').waitFor();
  await first.page.reload();
}

await play(async (cast) => {
  const [alice, bob] = [cast(new Person('alice', 'a.localhost')), new Desktop('bob', 'a.localhost')];
  // The phone is linked to the vault of the command line.
  const second = cast(new Desktop(byForm({desktop: 'second', phone: 'alice'}), 'a.localhost'));
  await Promise.all([alice.enrol('Alice'), bob.enrol('Bob')]);
  await alice.befriend(bob);
  await does('alice', 'contact', 'name', bob.alias, 'Bob');
  const {page} = await alice.enter(byForm({desktop: {}, phone: {context: {timezoneId: 'Asia/Tokyo'}}}));
  await byForm({desktop: () => link(alice, second), phone: () => second.enter()})();
  const bring = byForm({desktop: drop, phone: choose});
  const confirm = async (me) => {
    await page.getByLabel('Who are you?').selectOption({label: me}, AFTER_READING);
    await press(page, 'Import');
  };

  await step('a folder is shown first, and asks for its dates and the user', async () => {
    const start =
      '02/03/2024, 10:00 - Ali: IMG-1.jpg (file attached)\nThe zinnias are out\n' +
      '02/03/2024, 10:05 - Bob: <Media omitted>\n';
    const folder = dirname(write('spring/WhatsApp Chat with Bob.txt', start + lines(200, '03/04/2024')));
    copyFileSync(source('client/src/tests/photo.jpg'), join(folder, 'IMG-1.jpg'));
    await bring(alice, folder);
    await page.getByText('When did this chat take place?').waitFor();
    await review(page, 'import dates');
    await press(page, /2 March 2024/);
    await page.getByText(/202 messages.*3 April 2024.*1 file.*1 file is missing from the export/).waitFor();
    await review(page, 'import preview');
    await confirm('Ali');
    await page.getByText('202 messages imported.').waitFor();
    await alice.choose('Bob');
    // An export has the times of the device's own zone.
    await page.locator('.message', {hasText: /old text 199.*12:00/}).waitFor();
    await alice.sees('Hello from bob');
    await review(page, 'import above');
  });

  await step('the second device finds the oldest message, and gets its picture', async () => {
    await second.choose('Bob');
    await second.sees('old text 199');
    await second.search('zinnias');
    await second.page.getByRole('dialog').getByText('are out').click();
    await second.page.locator('.message.own', {hasText: /The zinnias are out.*WhatsApp/}).waitFor();
    await second.page.waitForFunction(() => document.querySelector('.picture img')?.naturalWidth > 0, null, {
      timeout: 70_000,
    });
    await review(second.page, 'import found');
    second.problems = second.problems.filter((problem) => !/status of 4.*\/files\//.test(problem));
    assert.equal((await does('bob', 'history', alice.alias)).filter(({kind}) => kind === 'text').length, 1);
  });

  await step('a chat of its own can only be read', async () => {
    await bring(alice, source('client/import/samples/telegram-result.json'));
    await confirm('Tomas Reyl');
    await alice.choose('(Telegram)');
    await page.locator('.message.own .quote', {hasText: 'Mira Holt'}).waitFor();
    await page.getByText('This imported chat is read-only').waitFor();
    await review(page, 'import alone');
  });

  await step('the same export again goes to the same chat, and adds nothing', async () => {
    await alice.toList();
    await bring(alice, source('client/import/samples/telegram-result.json'));
    await page.locator('option:checked', {hasText: 'Add to the imported chat'}).waitFor({state: 'attached'});
    await review(page, 'import again');
    await confirm('Tomas Reyl');
    await page.getByText(/^0 messages imported.*had already been imported/).waitFor();
    await alice.choose('(Telegram)');
  });

  await step('the window can be used during an import, which can be stopped and removed', async () => {
    await bring(alice, write('WhatsApp Chat with Choir.txt', lines(60_000, '23/04/2024')), '.conversation');
    await confirm('None of these');
    await page.locator('.chat-row', {hasText: 'Choir'}).waitFor(AFTER_READING);
    await alice.choose('Bob');
    await alice.say('Meanwhile');
    await alice.toList();
    await picture(page, 'import-progress');
    await press(page.locator('.importing'), 'Cancel');
    await page.getByText('The import was stopped').waitFor();
    await page.locator('.importing').waitFor({state: 'hidden'});
    await alice.settings('Import chats');
    await page.getByText('incomplete').waitFor();
    await review(page, 'import settings');
    await press(page, /Remove.*Choir/);
    await press(page, 'Remove');
    for (const each of [page, second.page])
      await each.locator('.chat-row', {hasText: 'Choir'}).waitFor({state: 'detached', timeout: 120_000});
  });

  await step('another file is refused with its first line', async () => {
    await page.locator('.import input[type=file]').first().setInputFiles(write('diary.txt', 'Dear diary'));
    await page.getByRole('alert').getByText('Dear diary').waitFor();
    await review(page, 'import refused');
  });
  checkProblems(alice, second);
});
