/** The small features of the composer, the menu of a message, the chat list and the settings, in one window. */

import assert from 'node:assert/strict';
import {Person, desktopStep} from './form.mjs';
import {checkProblems, does, play, step} from './stage.mjs';

const BOB = 'bob@a.localhost';

async function composer(alice) {
  const {page} = alice;
  const input = page.getByLabel('Write a message');
  // The rows of the chat list are options too, and show the draft.
  const suggestion = (name) => page.locator('.suggestions').getByRole('option', {name});
  await input.fill('Look @bo');
  await suggestion(BOB).waitFor();
  await input.press('Tab');
  await input.pressSequentially(':tulip');
  await suggestion('tulip').click();
  await page.getByRole('button', {name: 'Emoji'}).click();
  await page.getByRole('searchbox').fill('sunflower');
  await page.getByRole('button', {name: 'sunflower'}).click();
  assert.equal(await input.inputValue(), `Look @${BOB} 🌷🌻`);

  await alice.choose(BOB);
  await alice.seesInList(page.locator('.chat-row', {hasText: 'Draft: Look'}));
  await alice.choose('Garden');
  await alice.submit(input);
  const sent = page.locator('.message', {has: page.locator('.mention', {hasText: BOB})});
  await sent.getByLabel(/^(Sent|Delivered)$/).waitFor();

  await input.fill('unfinished');
  await alice.act('Look', 'Edit');
  await input.press('Escape');
  assert.equal(await input.inputValue(), 'unfinished');

  await input.fill('x'.repeat(50_000));
  await page.getByText('is too long for a message').waitFor();
  await alice.submit(input);
  await page.getByRole('button', {name: 'Send as a file'}).click();
  await page.getByRole('button', {name: 'Remove \u2068text.txt'}).click();
  await page.getByRole('button', {name: 'Record a voice message'}).click();
  await page.getByRole('button', {name: 'Discard recording'}).click();
  await page.getByRole('button', {name: 'Undo'}).waitFor();
  await input.waitFor();
}

async function messageMenu(alice) {
  const {page} = alice;
  await alice.act('Look', 'Message info');
  await page.getByRole('dialog').getByText(BOB).waitFor();
  await alice.dismiss();
  await alice.act('Look', 'Pin for everyone');
  await alice.sees('You pinned a message');
  await alice.act('Look', 'Forward');
  await page.getByRole('checkbox', {name: BOB}).check();
  await page.getByRole('dialog').getByRole('button', {name: 'Forward'}).click();
  await alice.seesInList(page.locator('.chat-row', {hasText: BOB}).first().getByText('You: Look'));
  await alice.choose(BOB);
  await alice.sees('Forwarded');
  await alice.act('Hello Alice', 'Star');
  await page.locator('.message', {hasText: 'Hello Alice'}).locator('.meta .icon').waitFor();
}

async function chatList(alice) {
  const {page} = alice;
  await alice.openDetails();
  await page.getByText('Starred').click();
  await page.locator('.panel').getByRole('button', {name: 'Hello Alice'}).click();
  await page.locator('.found', {hasText: 'Hello Alice'}).waitFor();
  await alice.returnToDetails();
  await page.getByRole('button', {name: 'Mark as unread'}).click();
  await page.waitForFunction(() => document.title === '(1) Posthouse');
  await page.getByRole('button', {name: 'Mute'}).click();
  await page.getByRole('menuitem', {name: 'Always'}).click();
  await page.getByRole('button', {name: 'Unmute'}).waitFor();
  assert.equal(await page.title(), 'Posthouse');
  await page.getByRole('button', {name: 'Archive'}).click();
  await alice.toList();
  const [archive, all] = ['1 archived chat', 'All chats'].map((name) => page.getByRole('option', {name}));
  await archive.waitFor();
  await desktopStep('keys open the archive', 'keys', async () => {
    await alice.choose('Garden');
    // The field takes the focus when the messages are there.
    await page.locator('.composer textarea:focus').waitFor();
    await page.getByRole('listbox', {name: 'Chats'}).press('End');
    await page.keyboard.press('Enter');
    await all.click();
  });
  await archive.click();
  await all.waitFor();
  await alice.choose(BOB);
  await alice.hasRead();
}

/** The page follows what another program has changed. */
async function changesElsewhere({page}) {
  await does('alice', 'unread', 'Garden');
  await page.waitForFunction(() => document.title === '(1) Posthouse');
}

async function settings(alice) {
  const {page} = alice;
  await alice.settings('Appearance');
  await page.getByLabel('Theme').selectOption('Dark');
  await page.locator('html[data-theme=dark]').waitFor();
  await page.getByLabel('Language').selectOption('Deutsch');
  await page.locator('html[lang=de][data-ready=open]').waitFor();
}

await play(async (cast) => {
  const alice = cast(new Person('alice', 'a.localhost'));
  await Promise.all(
    ['alice', 'bob'].map((name) => does(name, 'register', `${name}@a.localhost`, '--relay', alice.relay)),
  );
  await does('bob', 'send', alice.alias, 'Hello Alice');
  await does('alice', 'accept', BOB);
  await does('alice', 'room', 'create', 'Garden', BOB);
  await alice.enter();
  await alice.choose('Garden');
  for (const part of [composer, messageMenu, chatList, changesElsewhere, settings])
    await step(part.name, () => part(alice));
  checkProblems(alice);
});
