/** Finds out what a push message is about. It runs the app's own module on a view of the vault. */

/** @import {BlockList} from '../modules/view.js' */

import {newGlue} from '../modules/glue.js';
import {keyringKey} from '../modules/keyring.js';
import {readNote, writeNote} from '../modules/notes.js';
import {ownFolder} from '../modules/site.js';
import {View} from '../modules/view.js';

/** The errors of a file that has changed since `getFile()`. */
const CHANGED = ['NotReadableError', 'NotFoundError', 'AbortError'];
/** Maximum number of blocks of a database that are remembered for the next peek: 32 MiB. */
const MAX_REMEMBERED = 8192;

/** @typedef {{integrity: string, find(): Promise<Response | undefined>}} ModuleFile The module that fits the glue. */
/** @typedef {{is_new: boolean, is_uncounted: boolean, rings: boolean}} ChatState */
/** @typedef {{chat: string, title: string, text: string} & ChatState} ChatNews */
/** @typedef {{chats: ChatNews[], settled: string[], is_unexplained: boolean, position: unknown}} News */
/** @typedef {{position?: unknown, blocks: BlockList}} Memory */

/**
 * The real root of the origin's file system. `getDirectory` is replaced afterwards.
 * @type {(() => Promise<FileSystemDirectoryHandle>) | undefined}
 */
let realRoot;
/** @type {WebAssembly.Module | undefined} */
let compiled;

/** One peek at the mailbox of an account. */
export class Peek {
  #profile;
  #began = performance.now();
  #attempts = 0;
  /** @type {View | undefined} */
  #view;
  /** @type {Memory} */
  #memory = {blocks: {}};

  /** @param {string} profile */
  constructor(profile) {
    this.#profile = profile;
  }

  /**
   * @param {ModuleFile} moduleFile
   * @param {AbortSignal} signal
   */
  async run(moduleFile, signal) {
    this.#memory = (await readNote(`peek/${this.#profile}`)) ?? this.#memory;
    const module = await compile(moduleFile);
    return this.#read(module, signal).catch((error) => {
      if (!CHANGED.includes(error.name)) throw error;
      return this.#read(module, signal);
    });
  }

  /**
   * Stores what the next peek needs. The figures are for the browser's tools and for tests.
   * @param {News | Error} outcome News that have been shown, or why there are none.
   */
  async finish(outcome) {
    const hasFailed = outcome instanceof Error;
    const {bytes = 0, logBytes = 0, usedBlocks = {}} = this.#view ?? {};
    const detail = {attempts: this.#attempts, bytes, logBytes, error: hasFailed ? String(outcome) : null};
    // A peek that has run out of time has not come to all blocks. With these, the next one gets further.
    const blocks = hasFailed ? {...this.#memory.blocks} : {};
    for (const [path, used] of Object.entries(usedBlocks))
      blocks[path] = [...new Set([...used, ...(blocks[path] ?? [])])].slice(0, MAX_REMEMBERED);
    await writeNote(`peek/${this.#profile}`, {position: (hasFailed ? this.#memory : outcome).position, blocks});
    performance.clearMeasures('peek');
    performance.measure('peek', {start: this.#began, detail});
  }

  /**
   * @param {WebAssembly.Module} module
   * @param {AbortSignal} signal
   * @returns {Promise<News>}
   */
  async #read(module, signal) {
    // The instance holds keys and texts, so it is not kept for the next push message.
    const {load, PushPeek} = newGlue();
    const [key, view] = await Promise.all([
      keyringKey({mayCreate: false}),
      poolFiles().then((files) => View.open(files, this.#profile, this.#memory.blocks)),
      load({module_or_path: module}),
    ]);
    this.#view = view;
    const peek = PushPeek.prepare(key, this.#profile, JSON.stringify(this.#memory.position) ?? '');
    key.fill(0);
    for (;;) {
      signal.throwIfAborted();
      this.#attempts++;
      Reflect.set(StorageManager.prototype, 'getDirectory', async () => view.folder);
      const [attempt] = await Promise.allSettled([peek.attempt()]);
      if (view.hasMissed) await view.loadMissed();
      else if (attempt.status === 'fulfilled') return JSON.parse(attempt.value);
      else throw attempt.reason;
    }
  }
}

/**
 * Each registration of the service worker is updated on its own, so this one may be older or newer than the app.
 * @param {ModuleFile} moduleFile
 */
async function compile({integrity, find}) {
  if ((await readNote('active')) !== integrity) {
    // If this one is older, the next push message gets the current version.
    /** @type {ServiceWorkerRegistration} */ (Reflect.get(self, 'registration')).update().catch(() => undefined);
    throw new Error('the app runs another version');
  }
  if (compiled) return compiled;
  const response = await find();
  if (!response) throw new Error('the module is not in the cache');
  return (compiled = await WebAssembly.compileStreaming(response));
}

/** Returns the files of SQLite's pool, whose folder `client/runtime` names. */
async function poolFiles() {
  realRoot ??= navigator.storage.getDirectory.bind(navigator.storage);
  let folder = await ownFolder(await realRoot(), {create: false});
  for (const name of ['posthouse', '.opaque']) folder = await folder.getDirectoryHandle(name);
  const files = [];
  for await (const handle of folder.values()) if (handle instanceof FileSystemFileHandle) files.push(handle);
  return Promise.all(files.map((handle) => handle.getFile()));
}
