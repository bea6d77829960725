import assert from 'node:assert/strict';
import {resolveObjectURL} from 'node:buffer';
import {test} from 'node:test';
import {setImmediate as settle} from 'node:timers/promises';
import {Signal} from '../../ui/lib/signal.js';
import {AttachedFiles, MAX_FILES} from '../../ui/state/attached-files.js';
import {Draft} from '../../ui/state/draft.js';
import {DraftStore} from '../../ui/state/drafts.js';
import {chat, message} from './fixtures.mjs';

const file = (name, type = 'text/plain') => new File(['content'], name, {type});
const names = (files) => files.map(({label}) => label.name);

/** The uploads of the program. */
class FakeStore {
  uploads = new Map();
  isFull = false;
  #count = 0;

  list = async () => [...this.uploads.values()];
  read = async (id) => this.uploads.get(id).content;
  forget = (id) => this.uploads.delete(id);
  setOptions = (_, options) => this.uploads.forEach((upload) => (upload.options = {...options}));

  async store(content, {chat, name, isRecording}) {
    if (this.isFull) throw new Error('full');
    const id = String(this.#count++);
    this.uploads.set(id, {id, chat, name, content, media_type: content.type, is_recording: isRecording, options: {}});
    return id;
  }

  async append(id, piece) {
    if (this.isFull) throw new Error('full');
    this.uploads.get(id).content = new Blob([await this.read(id), piece]);
  }
}

const draftOf = (text, store = new FakeStore()) => Object.assign(new Draft(new AttachedFiles(store, 'bob')), {text});

/** Returns a function that loads a page, and the chat that all these pages share. */
function program() {
  const [store, bob] = [new FakeStore(), chat('bob')];
  const saveDraft = async (_, draft, draft_reply_to) => !bob.isUnknown && Object.assign(bob, {draft, draft_reply_to});
  const results = {
    draft: () => ({text: bob.draft, reply_to: bob.draft_reply_to}),
    thread: () => ({messages: [1, 2].map((local) => message(local, {actions: ['reply']}))}),
  };
  const loadPage = async () => {
    const chats = {find: () => bob, fetch: async () => bob, saveDraft, changed: new Signal()};
    const drafts = new DraftStore(async (method) => results[method](), store, chats);
    await drafts.load();
    const draft = drafts.open(bob);
    await settle();
    return {drafts, draft, chats};
  };
  return {bob, loadPage};
}

test('an edit covers the text, the quote and the files, and is never stored as the draft', () => {
  const draft = draftOf('unfinished');
  draft.replyTo(message(3));
  draft.files.add([file('a')]);
  draft.edit(message(1));
  draft.edit(message(2));
  assert.deepEqual([draft.text, draft.written], ['text 2', 'unfinished']);
  const {edited, files, quote} = draft.take();
  assert.deepEqual([edited.local, files, quote], [2, [], null]);
  assert.deepEqual([draft.text, draft.quote.local, names(draft.files.items)], ['unfinished', 3, ['a']]);
});

test('an answer in a thread is stored with the draft, and stays out of the field of its page', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft} = await loadPage();
  draft.update(() => draft.answers.set(1, {text: 'Yes, at six', quote: message(2)}));
  drafts.open(bob);
  const {draft: later} = await loadPage();
  assert.deepEqual([draft.text, draft.quote, later.text, later.quote.local], ['', null, 'Yes, at six', 2]);
  draft.text = 'Yes';
  const sent = draft.take();
  bob.draft = '';
  draft.finish(sent);
  assert.equal(bob.draft, 'Yes, at six');
  draft.update(() => (draft.text = 'For all'));
  assert.deepEqual([bob.draft, bob.draft_reply_to], ['For all\nYes, at six', undefined]);
  draft.update(() => draft.answers.clear());
  assert.equal(bob.draft, 'For all');
});

test('a draft that is being written to the vault is not replaced by the older one there', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft, chats} = await loadPage();
  chats.saveDraft = () => new Promise(() => undefined);
  draft.update(() => (draft.text = 'Hello'));
  drafts.open(bob);
  await settle();
  assert.equal(draft.text, 'Hello');
});

test('a text that the vault refuses stays in the draft', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft} = await loadPage();
  Object.assign(bob, {isUnknown: true, draft: ''});
  draft.update(() => (draft.text = 'Hello'));
  await settle();
  drafts.open(bob);
  await settle();
  assert.deepEqual([bob.draft, draft.text], ['', 'Hello']);
});

test('a draft is written again after the vault has ended it for another text', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft} = await loadPage();
  draft.update(() => (draft.text = 'Yes, but'));
  bob.draft = '';
  drafts.rewrite(bob.key);
  assert.equal(bob.draft, 'Yes, but');
});

test('a reply ends an edit', () => {
  const draft = draftOf('unfinished');
  draft.edit(message(1));
  draft.replyTo(message(2));
  assert.deepEqual([draft.text, draft.editing, draft.quote.local], ['unfinished', null, 2]);
});

test('a message that fails returns before what was written meanwhile', () => {
  const draft = draftOf(' first ');
  draft.replyTo(message(1));
  draft.files.add([file('a')]);
  draft.files.setOptions({once: true});
  const outgoing = draft.take();
  assert.deepEqual([draft.isEmpty, draft.files.options], [true, {}]);
  draft.text = 'second';
  draft.files.add([file('b')]);
  draft.restore(outgoing);
  assert.deepEqual([draft.text, names(draft.files.items), draft.quote.local], ['first\nsecond', ['a', 'b'], 1]);
  assert.deepEqual(draft.files.options, {once: true});
});

test('an edit that fails keeps the text that it covers', () => {
  const draft = draftOf('unfinished');
  draft.edit(message(1));
  draft.restore(draft.take());
  assert.deepEqual([draft.text, draft.written], ['text 1', 'unfinished']);
});

test('the limit of a text counts bytes, and a longer text can become a file', async () => {
  const draft = draftOf('ä'.repeat(24 * 1024));
  assert.equal(draft.isTooLong, false);
  const text = (draft.text += 'a');
  assert.equal(draft.isTooLong, true);
  draft.attachText();
  assert.deepEqual([draft.text, await (await draft.files.items[0].content()).text()], ['', text]);
});

test('only pictures have a thumbnail, which is freed with the file and its upload', async () => {
  const store = new FakeStore();
  const {files} = draftOf('', store);
  files.add([file('', 'image/png'), file('drawing.svg', 'image/svg+xml')]);
  const [picture, drawing] = files.items;
  const url = await picture.thumbnail();
  assert.deepEqual([picture.label.name, await drawing.thumbnail()], ['Picture', null]);
  assert.ok(resolveObjectURL(url));
  files.remove(picture);
  await settle();
  assert.deepEqual([resolveObjectURL(url), files.items, store.uploads.size], [undefined, [drawing], 1]);
});

test('a draft takes as many files as a message can have', () => {
  const {files} = draftOf('');
  assert.equal(files.add(new Array(MAX_FILES - 1).fill(file('a'))), true);
  assert.deepEqual([files.add([file('b'), file('c')]), names(files.items).at(-1)], [false, 'b']);
});

test('a recording of which the program has missed a piece is uploaded again, whole', async () => {
  const store = new FakeStore();
  const recording = draftOf('', store).files.record(new Blob(['a']));
  for (const piece of ['b', 'c', 'd']) {
    store.isFull = piece === 'c';
    recording.append(new Blob([piece]));
    await settle();
  }
  const stored = await store.read(await recording.id());
  assert.deepEqual([await stored.text(), store.uploads.size], ['abcd', 1]);
});

test('the next page has the text, the quote, the files, their switches and the recording', async () => {
  const {bob, loadPage} = program();
  const {draft: first} = await loadPage();
  first.text = 'Look';
  first.replyTo(message(2));
  first.files.setOptions({once: true});
  first.files.add([file('a'), file('b')]);
  first.files.record(new Blob(['sound']));
  await settle();
  const {drafts, draft} = await loadPage();
  await drafts.load();
  assert.deepEqual([draft.text, draft.quote.local, names(draft.files.items)], ['Look', 2, ['a', 'b']]);
  assert.deepEqual(
    [draft.files.options, await (await draft.files.recording.content()).text()],
    [{once: true}, 'sound'],
  );
  assert.equal(drafts.summary(bob), 'Voice message · 2 files · Look');
});

test('a text stays in the vault until it is sent', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft} = await loadPage();
  draft.text = 'Look';
  drafts.save(bob.key);
  const outgoing = draft.take();
  assert.deepEqual([bob.draft, drafts.open(bob).text], ['Look', '']);
  draft.finish(outgoing);
  await settle();
  assert.deepEqual([bob.draft, draft.text], ['', '']);
});

test('a draft follows another device, but not over what is being typed', async () => {
  const {bob, loadPage} = program();
  const {drafts, draft} = await loadPage();
  bob.draft = 'from elsewhere';
  assert.equal(drafts.open(bob).text, 'from elsewhere');
  draft.text += ' and here';
  await settle();
  assert.equal(draft.text, 'from elsewhere and here');
});
