/** People with a running desktop program and a browser window each. */

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {mkdirSync} from 'node:fs';
import {join} from 'node:path';
import {createInterface} from 'node:readline';
import axe from 'axe-core';
import {chromium} from 'playwright-core';
import './cleanup.mjs';

export const setup = JSON.parse(process.env.SETUP);
const relays = new Map(setup.relays);
/** The `client` and `desktop` programs of the people who do not use those of `setup`, by name. */
export const programs = new Map();
const programsOf = (name) => programs.get(name) ?? setup;
const answers = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** Chromium reads only the last `--disable-features`, so the second part repeats those of Playwright. */
const DISABLED_FEATURES = [
  // Hidden pages that each window would load. They cost more time than the page under test.
  'SpareRendererForSitePerProcess',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxPopup',
  // Network traffic of the browser itself, and what disturbs automation.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'BlockOriginHeaderModificationOnRedirect',
  'DestroyProfileOnBrowserClose',
  'DialMediaRouteProvider',
  'GlobalMediaControls',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'Translate',
];

/** Chromium contacts nobody by itself, and runs as root only without its sandbox. */
export const ARGS = [
  `--disable-features=${DISABLED_FEATURES.join(',')}`,
  '--disable-gpu',
  '--disable-smooth-scrolling',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
  '--use-fake-ui-for-media-stream',
  '--use-fake-device-for-media-stream',
  ...(process.getuid() === 0 ? ['--no-sandbox'] : []),
];

/** Starts a Chromium, with further arguments. */
export const launchBrowser = (executablePath, args = []) =>
  chromium.launch({executablePath, args: [...ARGS, ...args], ignoreDefaultArgs: ['--hide-scrollbars']});

export const browser = await launchBrowser(setup.chromium);

/** Widths of the window in the pictures of a review, pixels. */
const WIDTHS = (process.env.SIZES ?? '400,1200,1920').split(',').map(Number);

/** Sizes of the screen in the pictures of a review with touch, pixels. */
const PHONES = [
  {width: 360, height: 640},
  {width: 430, height: 932},
];
/** Minimum width and height of what a finger presses, pixels. */
const MIN_TARGET = 44;

const PASSPHRASE = 'correct horse';

/** Asks the test for something, such as `stop a.localhost`, and returns its answer. */
export async function ask(request) {
  console.log(`!${request}`);
  return (await answers.next()).value;
}

/** The environment of the programs of one person. */
export function environment(name) {
  const home = join(setup.folder, 'homes', name);
  mkdirSync(home, {recursive: true});
  return {
    ...process.env,
    HOME: home,
    POSTHOUSE_HOME: join(home, 'posthouse'),
    POSTHOUSE_OVERRIDES: setup.overrides,
    XDG_CONFIG_HOME: join(home, 'config'),
    XDG_DATA_HOME: join(home, 'data'),
    DBUS_SESSION_BUS_ADDRESS: '',
    POSTHOUSE_LOG: 'warn',
  };
}

/** Takes a picture of a page if `PICTURES` names a folder. */
export async function picture(page, name) {
  if (process.env.PICTURES)
    await page.screenshot({path: join(process.env.PICTURES, `${name}.png`), animations: 'disabled'});
}

/** Runs a named part of a script. If `STEP` is set, only the parts with that word in their name run. */
export async function step(name, body) {
  if (!name.includes(process.env.STEP ?? '')) return;
  console.log(name);
  await body();
}

/** Resolves with the first result of a question that is not empty. */
export async function until(question) {
  for (const end = Date.now() + 30_000; Date.now() < end; await new Promise((resolve) => setTimeout(resolve, 50))) {
    const answer = await question();
    if (answer) return answer;
  }
  throw new Error(`never true: ${question}`);
}

/** Returns the box of an element. It has none at the moment in which it is drawn anew. */
export const placeOf = (locator) => until(() => locator.boundingBox());

/** Fails if the page itself scrolls, or a dialog or panel scrolls sideways. */
async function checkFit(page, name) {
  const overflowing = await page.evaluate(() => {
    const {documentElement: root} = document;
    const isWider = (element) => element.scrollWidth > element.clientWidth + 1;
    const boxes = [
      root,
      ...document.querySelectorAll('dialog[open], .dialog-body, .panel-body, .settings-page, .messages'),
    ];
    const lists = [...document.querySelectorAll('.choices')];
    boxes.push(...lists.filter((list) => getComputedStyle(list).overflowX !== 'visible'));
    const found = boxes.filter(isWider).concat(root.scrollHeight > root.clientHeight ? [root] : []);
    return found.map((element) => element.className || element.tagName);
  });
  assert.deepEqual(overflowing, [], `${name}: too large at ${page.viewportSize().width} px`);
}

/** Fails on each serious or critical finding of axe-core. */
async function checkAccessibility(page, name) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const findings = await page.evaluate(async () => {
    // Colours count when their transitions are over.
    for (const animation of document.getAnimations())
      if (animation.effect.getComputedTiming().endTime !== Infinity) animation.finish();
    // These are slow, and find nothing worse than moderate.
    const rules = {'region': {enabled: false}, 'landmark-unique': {enabled: false}};
    const {violations} = await window.axe.run({resultTypes: ['violations'], preload: false, rules});
    return violations
      .filter(({impact}) => ['serious', 'critical'].includes(impact))
      .flatMap(({id, nodes}) => nodes.map(({target, failureSummary}) => `${id}: ${target}: ${failureSummary}`));
  });
  assert.deepEqual(findings, [], `${name}: ${findings.join('\n')}`);
}

/** Fails if a control is too small for a finger. Its label and `::after` count; links in running text are exempt. */
async function checkTargets(page, name) {
  const small = await page.evaluate((min) => {
    const controls = 'a[href], button, input, select, textarea, summary, [role=button], [role=option]';
    const isLarge = (element) => {
      const [box, after] = [element.getBoundingClientRect(), getComputedStyle(element, '::after')];
      const extent = (side) => Math.max(box[side], (after.position === 'absolute' && parseFloat(after[side])) || 0);
      return extent('width') > min - 0.5 && extent('height') > min - 0.5;
    };
    return [...document.querySelectorAll(controls)]
      .filter((element) => element.checkVisibility({visibilityProperty: true}))
      .filter((element) => getComputedStyle(element).pointerEvents !== 'none' && !element.matches('.text *, p a'))
      .filter((element) => !element.matches('[role=option][aria-disabled=true]'))
      .filter((element) => ![element, ...(element.labels ?? [])].some(isLarge))
      .map((element) => `${element.localName}.${element.className} ${element.ariaLabel ?? element.textContent}`);
  }, MIN_TARGET);
  assert.deepEqual(small, [], `${name}: too small for a finger: ${small.join('\n')}`);
}

/** Checks the screen of a page. With `PICTURES` it does so at each size, light and dark, and takes pictures. */
export async function review(page, name) {
  await checkFit(page, name);
  await checkAccessibility(page, name);
  const isTouch = await page.evaluate(() => matchMedia('(pointer: coarse)').matches);
  if (isTouch) await checkTargets(page, name);
  if (!process.env.PICTURES) return;
  const size = page.viewportSize();
  const sizes = isTouch ? PHONES : WIDTHS.map((width) => ({width, height: width > 1200 ? 1080 : 800}));
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({colorScheme});
    for (const {width, height} of sizes) {
      await page.setViewportSize({width, height});
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
      await picture(page, `${name.replaceAll(' ', '-')}-${width}-${colorScheme}`);
      await checkFit(page, name);
      if (isTouch) await checkTargets(page, name);
    }
    await page.setViewportSize(size);
    if (colorScheme === 'dark') await checkAccessibility(page, `${name}, dark`);
  }
}

/** Runs `posthouse` for a person, and returns its JSON lines. */
export async function run(name, args, input = '') {
  const child = spawn(programsOf(name).client, ['--json', ...args], {
    env: environment(name),
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  child.stdin.end(input);
  const lines = [];
  for await (const line of createInterface({input: child.stdout})) lines.push(JSON.parse(line));
  return lines;
}

/** Returns the options with which a person's vault is opened without a passphrase. */
export const keyOf = (name) => ['--key-file', join(setup.folder, `${name}.key`)];

/** Runs `posthouse` for a person until it succeeds: what the command names may still be on its way. */
export async function does(name, ...args) {
  for (const end = Date.now() + 60_000; ;) {
    const lines = await run(name, [...keyOf(name), '--timeout', '60', ...args]);
    const error = lines.find((line) => line.error)?.error;
    if (!error) return lines;
    if (Date.now() > end) throw new Error(`${name} cannot ${args.join(' ')}: ${error.message}`);
    await run(name, [...keyOf(name), 'inbox']);
  }
}

/** A person with a window. */
export class Person {
  /** The only host that the page asks, beside the relays of a web app. */
  host = 'posthouse.localhost';
  browser = browser;

  constructor(name, relay) {
    this.name = name;
    this.relay = relays.get(relay);
    this.alias = `${name}@${relay}`;
    this.problems = [];
  }

  /** Starts the program without a page. */
  async launch(options = {}, home = this.name) {
    this.env = {...environment(home), ...options.env};
    this.program = spawn(programsOf(this.name).desktop, ['--no-window', ...(options.args ?? [])], {
      env: this.env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const [address] = await new Promise((resolve, reject) => {
      createInterface({input: this.program.stdout}).once('line', (line) => resolve([line]));
      this.program.once('exit', (code) => reject(new Error(`the program ended with ${code}`)));
    });
    this.address = address;
    return this;
  }

  /** Starts the program and opens the page. */
  async start(options = {}, home = this.name) {
    await this.launch(options, home);
    if (!options.context && this.context) return this;
    this.context = await this.browser.newContext({
      viewport: {width: 1200, height: 800},
      locale: options.locale ?? 'en-GB',
      colorScheme: options.colors ?? 'light',
      permissions: ['microphone', 'clipboard-read', 'clipboard-write'],
      ...options.context,
    });
    this.page = await this.open();
    return this;
  }

  /** Registers with the command line, which is quicker than `register`. */
  async enrol(name) {
    const lines = await does(this.name, 'register', this.alias, '--relay', this.relay);
    this.words = lines.find((line) => line.recovery_code).recovery_code.split(' ');
    if (name) await does(this.name, 'profile', 'set', '--name', name);
    return this;
  }

  /** Makes somebody a contact, with the command line. */
  async befriend(other) {
    await does(other.name, 'send', this.alias, `Hello from ${other.name}`);
    await does(this.name, 'accept', other.alias);
  }

  /** Opens the window of a person who has enrolled. */
  async enter(options = {}) {
    await this.start({...options, args: [...keyOf(this.name), ...(options.args ?? [])]});
    await this.page.locator('html[data-ready=open]').waitFor();
    return this;
  }

  /** Asks the running program for a new address, which shows a chat if one is given. */
  async again(...chat) {
    const child = spawn(setup.desktop, ['--no-window', ...chat], {env: this.env, stdio: ['ignore', 'pipe', 'inherit']});
    for await (const line of createInterface({input: child.stdout})) return line;
    throw new Error('the running program returned no address');
  }

  /** Opens a window with the address of the program. */
  async open(address = this.address) {
    const page = await this.context.newPage();
    page.setDefaultTimeout(20_000);
    page.on('pageerror', (error) => this.problems.push(String(error.stack ?? error)));
    page.on('console', (message) => {
      // A picture that is not there yet is reported as an error of the network.
      if (['error', 'warning'].includes(message.type()))
        this.problems.push(`${message.text()} ${message.location().url}`);
    });
    page.on('request', (request) => {
      const {hostname, protocol} = new URL(request.url());
      if (
        ![this.host, this.host === 'localhost' && '127.0.0.1'].includes(hostname) &&
        !['blob:', 'data:', 'file:'].includes(protocol)
      )
        this.problems.push(`the page asks ${request.url()}`);
    });
    await page.goto(address);
    return page;
  }

  /** Registers in the window, and saves the recovery phrase. `show` is called at each step. */
  async register(name = '', show = async () => undefined) {
    await this.findRelay();
    await this.join(name);
    await this.protect(() => show('register'));
    await this.noteWords(show);
  }

  /** Leads from the first screen to the form of a relay, without an invitation. */
  async findRelay(url = this.relay) {
    await this.page.getByRole('button', {name: 'Create an account'}).click();
    await this.page.getByLabel('Domain of your relay').fill(url);
    await this.page.getByRole('button', {name: 'Next'}).click();
  }

  /** Submits that form with this person's address. */
  async join(name = '') {
    const {page} = this;
    await page.getByRole('button', {name: 'Change', exact: true}).click();
    await page.getByLabel('Your new address').fill(this.alias.split('@')[0]);
    await page.getByLabel('Your name').fill(name);
    await page.getByRole('button', {name: 'Join'}).click();
  }

  /** Saves the recovery phrase, from its reminder. */
  async noteWords(show = async () => undefined) {
    const {page} = this;
    await page.getByRole('button', {name: 'Save your recovery phrase'}).click();
    await page.locator('.words li').nth(23).waitFor();
    const words = await page.locator('.words li').allTextContents();
    await show('words');
    await page.getByRole('button', {name: 'I have saved it'}).click();
    for (const field of await page.locator('[data-word]').all())
      await field.fill(words[Number(await field.getAttribute('data-word'))]);
    await page.getByRole('button', {name: 'Done'}).click();
    await page.locator('.phrase').waitFor({state: 'detached'});
    // It would lie over what the script does next.
    await page.locator('.toast').evaluateAll((all) => all.forEach((toast) => toast.remove()));
    this.words = words;
  }

  /** There is no keyring here, so a new vault needs a passphrase. `show` is called before it is submitted. */
  async protect(show = async () => undefined) {
    await this.page.getByLabel('Choose a passphrase').fill(PASSPHRASE);
    await this.page.getByLabel('Confirm passphrase').fill(PASSPHRASE);
    await show();
    await this.page.getByRole('button', {name: 'Next'}).click();
  }

  /** Closes the vault, and opens it again. */
  async reopenVault() {
    await this.settings('Privacy');
    await this.page.getByRole('button', {name: 'Lock Posthouse'}).click();
    await this.page.getByLabel('Passphrase').fill(PASSPHRASE);
    await this.page.keyboard.press('Enter');
  }

  /** Makes the list of chats reachable. In a window it always is. */
  async toList() {}

  /** Returns to the chat that was open before `toList`. In a window it has stayed open. */
  async returnTo() {}

  /** Opens the details of the open chat. */
  async openDetails() {
    await this.page.getByRole('button', {name: 'Details'}).click();
  }

  /** Makes the chat visible while its details are open. In a window they are side by side. */
  async uncoverChat() {}

  /** Returns to the details after `uncoverChat`. */
  async returnToDetails() {}

  /** Waits for a part of the list of chats. `open` is the title of the open chat, if it is needed afterwards. */
  async seesInList(part, open = undefined) {
    await this.toList();
    await part.waitFor();
    if (open) await this.returnTo(open);
  }

  /** Waits until the open chat counts as read. */
  async hasRead() {
    await this.page.locator('.chat-row.selected:not(.unread)').waitFor();
  }

  /** Waits for a part of the chat while a panel is open. */
  async seesBeside(part) {
    await part.waitFor();
  }

  /** Returns the messages of a chat that this device has. */
  history(chat) {
    return run(this.name, [...keyOf(this.name), 'history', chat, '--offline']);
  }

  /** Returns a group as this device knows it. */
  async room(name) {
    return (await run(this.name, [...keyOf(this.name), 'room', 'show', name])).find(({people}) => people);
  }

  /** Sends a text from this device, but not through the page. It may fail. */
  async post(to, text) {
    await run(this.name, [...keyOf(this.name), 'send', to, text]);
  }

  /** Closes the dialog, menu or viewer on top. */
  async dismiss() {
    await this.page.keyboard.press('Escape');
  }

  /** Opens a page of the settings. */
  async settings(name) {
    await this.toList();
    await this.page.getByRole('button', {name: 'Settings'}).click();
    await this.page.getByRole('tab', {name}).click();
  }

  /** Searches all chats. */
  async search(text) {
    await this.page.keyboard.press('Control+k');
    await this.page.getByRole('searchbox').fill(text);
  }

  /** Begins a chat with an address. */
  async write(alias) {
    await this.toList();
    await this.page.getByRole('button', {name: 'New chat'}).first().click();
    await this.page.getByLabel('Name, address or invite link').fill(alias);
    await this.page.keyboard.press('Enter');
  }

  async say(text) {
    await this.page.getByLabel('Write a message').fill(text);
    await this.submit();
    await this.sees(text);
  }

  /** Sends what a field has: by default the one with the focus. */
  async submit(field = this.page.keyboard) {
    await field.press('Enter');
  }

  /** Begins to edit the last own message. */
  async editLast() {
    await this.page.getByLabel('Write a message').press('ArrowUp');
  }

  /** Writes until somebody else sees it. Nobody is told while a message is on its way. */
  async writes(other) {
    const seen = other.page
      .locator('.subtitle', {hasText: 'typing…'})
      .waitFor()
      .then(() => true);
    while (!(await Promise.race([seen, this.page.waitForTimeout(500)])))
      await this.page.getByLabel('Write a message').pressSequentially('a');
  }

  /** Waits for a text in the open chat. */
  async sees(text) {
    await this.page.locator('.entries').getByText(text, {exact: false}).first().waitFor();
  }

  /** Opens the menu of a message or of a chat. */
  async openMenu(element) {
    await element.click({button: 'right', position: {x: 5, y: 5}});
  }

  /** Chooses an item in the menu of a message. */
  async act(text, item) {
    await this.openMenu(this.page.locator('.message', {hasText: text}).last());
    await this.page.getByRole('menuitem', {name: item}).click();
  }

  /** Reacts to a message in the quickest way. */
  async react(message, emoji) {
    await message.hover();
    await message.getByRole('button', {name: 'React'}).click();
    await this.page.getByRole('button', {name: emoji}).click();
  }

  /** Opens a chat of the list. */
  async choose(title) {
    await this.toList();
    await this.page.locator('.chat-row', {has: this.page.locator('.chat-name', {hasText: title})}).click();
  }

  async end() {
    await this.context?.close();
    // A script may have ended it already.
    if (!this.program || this.program.signalCode) return;
    this.program.kill('SIGTERM');
    await new Promise((resolve) => (this.program.exitCode === null ? this.program.once('exit', resolve) : resolve()));
  }
}

/** Fails if a page has reported anything. */
export function checkProblems(...people) {
  const problems = people.flatMap(({name, problems}) => problems.map((problem) => `${name}: ${problem}`));
  if (problems.length > 0) throw new Error(problems.join('\n'));
}

/** Runs a script, and ends everything that it has started. */
export async function play(script) {
  const people = [];
  try {
    await script((person) => {
      people.push(person);
      return person;
    });
  } catch (error) {
    console.log(error);
    for (const [at, {page, problems}] of people.entries()) {
      console.log(people[at].name, problems.slice(0, 5));
      // The screenshot is deleted with the test's folder, so the log of a CI run has nothing but this text.
      if (page) console.log((await page.innerText('body', {timeout: 2000}).catch(String)).slice(0, 2000));
      await page
        ?.screenshot({path: join(process.env.PICTURES ?? setup.folder, `failed-${people[at].name}.png`)})
        .catch(() => undefined);
    }
    process.exitCode = 1;
  }
  await Promise.all(people.map((person) => person.end().catch(() => undefined)));
  await browser.close();
  process.exit();
}
