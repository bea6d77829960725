/** The page on a phone: one column, the back gesture, long press, swipes, the screen's keyboard and edges. */

import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {Person, desktopStep} from './form.mjs';
import {imitateShareSheet} from './share-sheet.mjs';
import {browser, checkProblems, does, keyOf, placeOf, play, review, run, setup, step, until} from './stage.mjs';
import {PHONE, back, boxOf, devtools, doubleTap, layers, longPress, pinch, scrolls, swipe, tap} from './thumb.mjs';

/** Height of the screen keyboard, pixels. */
const KEYBOARD = 330;

/** Draws a picture for each name, and returns their paths. */
async function draw(...names) {
  const page = await browser.newPage({viewport: {width: 900, height: 600}});
  const paths = names.map((name) => join(setup.folder, name));
  for (const [index, path] of paths.entries()) {
    const sky = `linear-gradient(hsl(${205 + index * 120} 60% 70%) 60%, #5b8c4a 0)`;
    await page.setContent(`<html style="height: 100%; background: ${sky}">`);
    writeFileSync(path, await page.screenshot());
  }
  await page.close();
  return paths;
}

await play(async (add) => {
  const [alice, bob] = [add(new Person('alice', 'a.localhost')), add(new Person('bob', 'a.localhost'))];
  const [photos] = await Promise.all([
    draw('meadow.png', 'dusk.png'),
    alice.enrol('Alice Adler'),
    bob.enrol('Bob Berg'),
  ]);
  await bob.befriend(alice);
  await does('bob', 'room', 'create', 'Garden', alice.alias);
  const send = (...args) => does('alice', 'send', bob.alias, ...args);
  const rows = Array.from({length: 12}, (_, row) => `Row ${row + 1} is sown`);
  await run('alice', [...keyOf('alice'), 'send', bob.alias, '--lines', '-'], rows.join('\n'));
  await send('--file', ...photos, '--caption', 'The meadow');
  await send('```\nwater --all\n```');
  await send('Shall we meet at the gate at six? I will bring the seeds and two spades.');
  // A linked device gets the names that the first device knows, and others only with the person's next text.
  await does('bob', 'requests');
  await bob.enter({context: PHONE});

  const {page} = bob;
  const button = (name, within = page) => within.getByRole('button', {name, exact: true});
  const item = (name) => page.getByRole('menuitem', {name, exact: true});
  const row = (name) => page.locator('.chat-row', {has: page.locator('.chat-name', {hasText: name})});
  const bubble = (text) => page.locator('.conversation .bubble', {hasText: text});
  const [list, sheet, field] = [page.locator('.chats'), page.locator('.sheet'), page.getByLabel('Write a message')];
  const [question, quoted] = [bubble('Shall we meet').first(), page.locator('.conversation .context')];
  const title = page.locator('.head .title');
  const hasKeyboard = () => page.evaluate(() => document.activeElement.matches('input, textarea'));
  const fills = async (locator) => assert.deepEqual(await boxOf(locator), {x: 0, y: 0, ...PHONE.viewport});
  const toList = async () => {
    while ((await layers(page)) > 0) await back(page);
  };
  const toChat = async () => {
    await toList();
    await tap(row('Alice'));
    await question.waitFor();
  };

  await step('one column: the list, a chat, its details, and the screens of the list', async () => {
    await row('Alice').getByText('Shall we meet').waitFor();
    await fills(list);
    const floating = await placeOf(button('New chat'));
    assert.ok(floating.x > 300 && floating.y > 740, 'the button for a new chat is not under the thumb');
    await review(page, 'list');
    await toChat();
    await fills(page.locator('.conversation'));
    await tap(title);
    await page.locator('.panel-body .choice').first().waitFor();
    await fills(page.locator('.panel'));
    await review(page, 'details');
    await toList();
    await tap(button('New chat'));
    await fills(page.getByRole('dialog'));
    assert.ok(!(await hasKeyboard()));
    await review(page, 'new chat');
    await tap(button('New group'));
    await page.getByRole('dialog', {name: 'New group'}).waitFor();
    await review(page, 'new group');
    assert.equal(await back(page), 0);
    await tap(button('Search'));
    await page.getByRole('searchbox').fill('meadow');
    await page.getByRole('option', {name: 'The meadow'}).waitFor();
    await review(page, 'search');
  });

  await step('the head of a chat has two lines on a small phone, and cuts nothing', async () => {
    await toChat();
    await title.getByText('Alice Adler').waitFor();
    await page.setViewportSize({width: 360, height: 640});
    const [name, address, state] = await title.evaluate((title) => {
      title.querySelector('.subtitle').textContent = 'typing…';
      return [...title.querySelectorAll('bdi, .subtitle')].map((part) => ({
        ...part.getBoundingClientRect().toJSON(),
        isCut: part.scrollWidth > part.clientWidth,
      }));
    });
    assert.deepEqual([name.isCut, address.isCut, state.isCut], [false, false, false]);
    assert.deepEqual([address.top, state.top], [name.bottom, name.bottom]);
    await page.setViewportSize(PHONE.viewport);
  });

  await step('settings are a list and its pages, without a word about keys', async () => {
    await toList();
    await tap(button('Settings'));
    const tabs = page.getByRole('tab');
    await tabs.first().waitFor();
    await review(page, 'settings');
    const names = await tabs.allTextContents();
    assert.ok(!names.some((name) => /key/i.test(name)), String(names));
    for (const name of names) {
      await tap(page.getByRole('tab', {name}));
      await page.locator('.settings-page > div > *').first().waitFor();
      await review(page, `settings ${name}`);
      assert.equal(await back(page), 1);
    }
    await tap(tabs.first());
    // This is what Android's back button does to a dialog.
    await page.getByRole('dialog').evaluate((dialog) => dialog.requestClose());
    await tabs.first().waitFor();
    assert.equal(await layers(page), 1);
  });

  await step('a long press opens one sheet, and neither selects nor clicks', async () => {
    await toList();
    await longPress(row('Garden'));
    await review(page, 'sheet of a chat');
    await page.touchscreen.tap(200, 150);
    await sheet.waitFor({state: 'detached'});
    assert.equal(await layers(page), 0, 'a touch has gone through to a row');
    await toChat();
    await page.evaluate(() => {
      window.menus = 0;
      document.addEventListener('contextmenu', () => window.menus++);
    });
    // Android adds an event of its own, as this key does.
    await longPress(question, {meanwhile: () => page.keyboard.press('ContextMenu')});
    assert.equal(await page.evaluate(() => window.menus), 1);
    assert.equal(await page.evaluate(() => String(getSelection())), '');
    await review(page, 'sheet of a message');
    await tap(button('👍', sheet));
    await longPress(page.locator('.reaction'), {until: page.locator('.toast', {hasText: 'You'})});
    await longPress(question);
    await swipe(item('Copy'), {down: 120});
    await sheet.waitFor({state: 'detached'});
    assert.equal(await page.locator('.reaction').count(), 1);
    await page.locator('.toast').evaluateAll((all) => all.forEach((toast) => toast.remove()));
    await longPress(question);
    await tap(button('Emoji', sheet));
    await page.locator('.emoji-cells button').first().waitFor();
    assert.ok(!(await hasKeyboard()));
    await review(page, 'emoji');
    assert.equal(await back(page), 1);
  });

  await step('a sheet releases its layer as soon as an item is chosen', async () => {
    await toChat();
    await longPress(question);
    assert.equal(await layers(page), 2);
    // Within one task, so the sheet's `close` event has not fired yet.
    const left = await item('Reply').evaluate((reply) => {
      reply.click();
      return [document.querySelectorAll('.sheet').length, document.documentElement.dataset.layers];
    });
    assert.deepEqual(left, [0, '1']);
    await tap(button('Cancel'));
  });

  await step('a swipe to the right replies, and other swipes do not', async () => {
    await toChat();
    await swipe(question, {right: 40});
    await swipe(question, {right: -120});
    await swipe(question, {right: 120, x: 18});
    await swipe(page.locator('.code-block pre'), {right: 120});
    await scrolls(page.locator('.messages'), () => swipe(question, {right: 30, down: 110}));
    assert.ok(await quoted.isHidden());
    // The list then holds its end in place, so the next swipe finds the message where it was measured.
    await tap(page.locator('.down'));
    await page.locator('.down').waitFor({state: 'hidden'});
    await swipe(question, {right: 120});
    await quoted.getByText('Shall we meet').waitFor();
    assert.ok(await hasKeyboard());
    await tap(button('Cancel'));
    await longPress(question);
    await tap(item('Reply'));
    assert.deepEqual([await layers(page), await hasKeyboard()], [1, true]);
    await field.fill('Six is fine');
    await review(page, 'reply');
    await tap(button('Send'));
    await button('1 reply').waitFor();
    await review(page, 'chat');
  });

  await step('back closes one layer at a time, and buttons and reloads leave no entries', async () => {
    await toChat();
    await tap(button('1 reply'));
    const thread = page.locator('.thread');
    await thread.getByText('Six is fine').waitFor();
    assert.ok(!(await hasKeyboard()));
    await review(page, 'thread');
    await longPress(thread.getByText('Six is fine'));
    await tap(item('Select'));
    await review(page, 'selection');
    await tap(button('Delete'));
    await page.getByRole('dialog', {name: /Delete/}).waitFor();
    await review(page, 'question');
    assert.deepEqual(await page.evaluate(() => [history.state, location.href]), [
      {depth: 4},
      new URL('./', page.url()).href,
    ]);
    const open = [page.getByRole('dialog'), thread.locator('.selection-bar'), thread, page.locator('.conversation')];
    for (const [index] of open.entries()) {
      await back(page);
      const shown = await Promise.all(open.map((layer) => layer.isVisible()));
      assert.deepEqual(
        shown,
        [...open.keys()].map((other) => other > index),
      );
    }
    await toChat();
    await tap(title);
    await tap(button('Close'));
    await tap(button('Chats'));
    assert.equal(await layers(page), 0);
    await toChat();
    await tap(title);
    await button('Close').waitFor();
    await page.reload();
    // The program opens the chat again.
    await question.waitFor();
    assert.equal(await back(page), 0);
    await longPress(row('Garden'));
    await tap(item('Archive'));
    await tap(page.locator('.chat-row.plain'));
    await row('Alice').waitFor({state: 'hidden'});
    assert.equal(await back(page), 0);
    await tap(page.locator('.chat-row.plain'));
    await longPress(row('Garden'));
    await tap(page.getByRole('menuitem', {name: /archive/i}));
    await row('Alice').waitFor();
    assert.equal(await layers(page), 0);
  });

  await step('the keyboard comes on demand, stays for sending, and covers nothing', async () => {
    await toChat();
    assert.ok(!(await hasKeyboard()));
    await tap(field);
    await field.evaluate((input) => input.addEventListener('blur', () => (input.dataset.left = 'yes')));
    await page.keyboard.type('Spade\nRake');
    assert.equal(await field.inputValue(), 'Spade\nRake');
    await tap(button('Send'));
    await bob.sees('Rake');
    assert.equal(await field.getAttribute('data-left'), null);
    const height = PHONE.viewport.height - KEYBOARD;
    const endsAbove = (limit) => {
      const [composer, last] = ['.composer', '.entry:last-child'].map((name) =>
        document.querySelector(name).getBoundingClientRect(),
      );
      return Math.abs(composer.bottom - limit) < 1 && last.bottom <= composer.top && last.bottom > composer.top - 20;
    };
    // Android makes the page smaller.
    await page.setViewportSize({...PHONE.viewport, height});
    await page.waitForFunction(endsAbove, height);
    await page.setViewportSize(PHONE.viewport);
    // The size must last for a frame, as that of a real keyboard does.
    await page.waitForFunction(endsAbove, PHONE.viewport.height);
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    // iOS changes only the visual viewport.
    await page.evaluate((value) => {
      Object.defineProperty(visualViewport, 'height', {value, configurable: true});
      visualViewport.dispatchEvent(new Event('resize'));
    }, height);
    await page.waitForFunction(endsAbove, height);
    await page.evaluate(() => delete visualViewport.height && visualViewport.dispatchEvent(new Event('resize')));
    await page.waitForFunction(endsAbove, PHONE.viewport.height);
  });

  await step('nothing lies under the notch, the corners or the home bar', async () => {
    const setInsets = async (insets) => (await devtools(page)).send('Emulation.setSafeAreaInsetsOverride', {insets});
    const isSafe = async (locator) => {
      const {x, y, width, height} = await boxOf(locator);
      assert.ok(x >= 10 && x + width <= 380 && y >= 47 && y + height <= 810, `${locator} is at ${x}, ${y}`);
    };
    await toChat();
    await setInsets({top: 47, right: 10, bottom: 34, left: 10});
    await isSafe(page.locator('.conversation'));
    await longPress(question);
    await isSafe(item('Delete'));
    await toList();
    await isSafe(button('New chat'));
    await tap(button('Settings'));
    await isSafe(page.locator('.dialog-head'));
    await setInsets({});
  });

  await step('the viewer zooms by double tap and pinch, turns by a swipe, and closes by a swipe down', async () => {
    await toChat();
    await tap(button('Picture meadow.png'));
    const [viewer, frame] = [page.locator('.viewer'), page.locator('.zoom')];
    const widthIs = (width) =>
      page.waitForFunction((width) => document.querySelector('.zoom img')?.width === width, width);
    await widthIs(390);
    await review(page, 'viewer');
    await doubleTap(frame);
    await widthIs(900);
    await swipe(frame, {right: -120});
    await doubleTap(frame);
    await widthIs(390);
    await viewer.getByText('1 of 2').waitFor();
    await swipe(frame, {right: -120});
    await viewer.getByText('2 of 2').waitFor();
    await widthIs(390);
    await pinch(frame, 2);
    await widthIs(780);
    await doubleTap(frame);
    await widthIs(390);
    await swipe(frame, {down: 150});
    await viewer.waitFor({state: 'detached'});
    assert.equal(await layers(page), 1);
  });

  await step('the attach button offers camera, gallery and file', async () => {
    await toChat();
    const offers = {'Take photo': ['image/*', 'environment'], 'Gallery': ['image/*,video/*', null], 'File': ['', null]};
    let chooser;
    for (const [name, expected] of Object.entries(offers)) {
      await tap(button('Add files or a poll'));
      if (!chooser) await review(page, 'attach');
      [chooser] = await Promise.all([page.waitForEvent('filechooser'), tap(item(name))]);
      assert.deepEqual(await chooser.element().evaluate((one) => [one.accept, one.getAttribute('capture')]), expected);
    }
    await chooser.setFiles(photos[0]);
    await page.locator('.picked-face img').waitFor();
    assert.ok(!(await hasKeyboard()));
    await review(page, 'attached');
    await longPress(question);
    await tap(item('Reply'));
    await field.fill('The meadow\nin May');
    await page.setViewportSize({width: 360, height: 640 - KEYBOARD});
    const {y, height} = await placeOf(button('Send'));
    assert.ok(y + height <= 640 - KEYBOARD, 'the keyboard of a small phone covers the field');
    await page.setViewportSize(PHONE.viewport);
    await tap(button('Send'));
    await page.locator('.own .picture').waitFor();
  });

  await step('a tap starts a voice message, and another sends it', async () => {
    await toChat();
    await page.evaluate(() => {
      window.locks = 0;
      navigator.wakeLock.request = async () => (window.locks++, {release: () => window.locks--});
    });
    await tap(page.getByRole('button', {name: /Record/}));
    await page.getByRole('timer').filter({hasNotText: '0:00'}).waitFor();
    assert.ok(await page.evaluate(() => window.locks > 0), 'the screen may turn off');
    await tap(page.getByRole('button', {name: /Stop/}));
    await review(page, 'recorder');
    await tap(button('Send'));
    await page.locator('.own .voice').waitFor();
    await page.waitForFunction(() => window.locks === 0);
    assert.ok(!(await hasKeyboard()));
    await review(page, 'voice');
  });

  await step('a group: its messages, its details and its dialogs fit a thumb', async () => {
    const notes = join(setup.folder, 'Plan for the beds.txt');
    writeFileSync(notes, 'Beans to the north');
    await does('alice', 'send', 'Garden', '--file', notes);
    await does('alice', 'poll', 'Garden', 'What do we plant?', 'Tomatoes', 'Beans');
    await does('alice', 'send', 'Garden', `@${bob.alias} see https://a.example/seeds`);
    await toList();
    await tap(button('Groups'));
    await tap(row('Garden'));
    await tap(page.getByRole('button', {name: /Beans/}).last());
    await longPress(bubble('seeds').getByRole('link'));
    await tap(item('Pin for everyone'));
    await page.locator('.pinned-bar').waitFor();
    await review(page, 'group');
    await field.fill('@');
    await page.locator('.suggestions button').first().waitFor();
    await review(page, 'suggestions');
    await field.fill('');
    await longPress(bubble('seeds'));
    await tap(item('Forward'));
    await fills(page.getByRole('dialog', {name: 'Forward'}));
    await review(page, 'forward');
    await back(page);
    await tap(button('Add files or a poll'));
    await tap(item('Poll'));
    await page.getByLabel('Question').waitFor();
    await review(page, 'poll');
    await back(page);
    await tap(title);
    await page.locator('.member').last().scrollIntoViewIfNeeded();
    await review(page, 'details of a group');
    await back(page);
    await longPress(bubble('seeds'));
    await tap(page.getByRole('menuitem', {name: /Message .Alice/}));
    await question.waitFor();
    assert.equal(await back(page), 0);
    await tap(button('All'));
  });

  await step('with touch, a link and a part of a text are copied, and messages are shared', async () => {
    await toChat();
    await send('The list is at https://a.example/list');
    const shared = await imitateShareSheet(page);
    await longPress(bubble('The list is at').getByRole('link'));
    await review(page, 'sheet of a link');
    await tap(item('Copy link'));
    await page.locator('.toast', {hasText: 'Copied'}).waitFor();
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'https://a.example/list');
    await page.locator('.toast').evaluateAll((all) => all.forEach((toast) => toast.remove()));
    await longPress(question);
    await tap(item('Select text'));
    const text = page.getByRole('dialog', {name: 'Select text'}).getByText('Shall we meet');
    await boxOf(text);
    await text.dblclick({position: {x: 12, y: 10}});
    assert.equal(await page.evaluate(() => String(getSelection()).trim()), 'Shall');
    await review(page, 'select text');
    await back(page);
    await longPress(question);
    await tap(item('Share…'));
    assert.match((await shared.next()).text, /^Shall we meet.*spades\.$/);
    await longPress(button('Picture dusk.png'));
    await tap(item('Share…'));
    assert.deepEqual(
      (await shared.next()).files.map(({name}) => name),
      ['meadow.png', 'dusk.png'],
    );
    await shared.remove();
  });

  await step('with touch, an app on iOS saves through the share sheet, after another tap if need be', async () => {
    const path = join(setup.folder, 'seeds.csv');
    writeFileSync(path, 'beans,12');
    await toChat();
    await send('--file', path);
    const shared = await imitateShareSheet(page, {isIosApp: true});
    const expected = [{name: 'seeds.csv', bytes: [...readFileSync(path)]}];
    const card = page.locator('.file-card', {hasText: 'seeds.csv'});
    await tap(card);
    assert.deepEqual((await shared.next()).files, expected);
    await shared.expireTap();
    await tap(card);
    await page.getByRole('dialog', {name: 'Ready to share'}).waitFor();
    await review(page, 'ready to share');
    await tap(button('Share…'));
    assert.deepEqual((await shared.next()).files, expected);
    await shared.remove();
  });

  await step('a covered chat is read only when it is uncovered', async () => {
    const unread = () =>
      page.evaluate(async (chat) => {
        const {readHistory} = (await import('./bundle.js')).load('/api/history.js');
        return (await readHistory({with: chat, limit: 100})).filter(({unread}) => unread).map(({text}) => text);
      }, alice.alias);
    const setHidden = (value) =>
      page.evaluate((value) => {
        Object.defineProperty(document, 'hidden', {value, configurable: true});
        document.dispatchEvent(new Event('visibilitychange'));
      }, value);
    const choose = async (message, name) => {
      await longPress(bubble(message).last());
      await tap(item(name));
    };
    await toChat();
    await send('Who has a rake?');
    await choose('Who has a rake?', 'Reply');
    await field.fill('I have one');
    await tap(button('Send'));
    await bubble('I have one').waitFor();
    const covers = {
      'details': [() => tap(title), '.panel'],
      'thread': [() => choose('I have one', 'View thread'), '.thread'],
      'sheet': [() => tap(button('Add files or a poll')), '.sheet'],
      'dialog': [() => choose('I have one', 'Forward'), '.dialog'],
      'hidden page': [() => setHidden(true), 'body', () => setHidden(false)],
    };
    for (const [name, [cover, selector, uncover = () => back(page)]] of Object.entries(covers)) {
      await cover();
      await page.locator(selector).waitFor();
      await send(`Behind the ${name}`);
      await bubble(`Behind the ${name}`).waitFor({state: 'attached'});
      assert.deepEqual(await unread(), [`Behind the ${name}`]);
      await uncover();
      await until(async () => (await unread()).length === 0);
    }

    console.log('more than fits the screen is shown from its beginning');
    await tap(title);
    await page.locator('.panel').waitFor();
    const lines = Array.from({length: 30}, (_, line) => `Bed ${line + 1} is dug`);
    await run('alice', [...keyOf('alice'), 'send', bob.alias, '--lines', '-'], lines.join('\n'));
    await bubble(lines.at(-1)).waitFor({state: 'attached'});
    await back(page);
    await page.locator('.entry:has(.unread-line)', {hasText: lines[0]}).waitFor();
    await until(async () => !(await unread()).includes(lines[0]));
    assert.ok((await unread()).includes(lines.at(-1)));
    await review(page, 'uncovered');
    await tap(page.locator('.down'));
    await until(async () => (await unread()).length === 0);
  });

  await step('a read message has another mark than a delivered one', async () => {
    await toList();
    await tap(row('Alice'));
    await field.fill('Did you see this?');
    await tap(button('Send'));
    const mark = (name) => bubble('Did you see this?').getByLabel(name, {exact: true}).locator('path');
    const shapeAfter = async (command, name) => {
      await until(async () => (await does('alice', ...command)) && (await mark(name).count()) > 0);
      return mark(name).getAttribute('d');
    };
    // `history` fetches a message, and `inbox` reads it.
    const delivered = await shapeAfter(['history', bob.alias], 'Delivered');
    assert.notEqual(await shapeAfter(['inbox'], 'Read'), delivered);
    await review(page, 'read');
  });

  await step('several accounts cost no width', async () => {
    await toList();
    await tap(page.locator('.own-button'));
    await tap(page.getByRole('menuitem', {name: /Add/}));
    await page.locator('.first-run').waitFor();
    await review(page, 'first run');
    await tap(page.locator('.account-button').first());
    assert.equal((await boxOf(list)).width, PHONE.viewport.width);
    await review(page, 'accounts');
  });

  await desktopStep('the window on a tablet can close itself', 'the system closes the app', async () => {
    const tablet = await bob.context.newPage();
    // A new window has no earlier entry in its history.
    await tablet.evaluate((address) => location.replace(address), await bob.again(alice.alias));
    await tap(tablet.locator('.head .title'));
    await button('Close', tablet).waitFor();
    await Promise.all([tablet.waitForEvent('close'), tablet.evaluate(() => void setTimeout(close))]);
  });

  checkProblems(bob);
});
