import assert from 'node:assert/strict';
import {resolveObjectURL} from 'node:buffer';
import {test} from 'node:test';
import {AttachedFiles} from '../../ui/state/attached-files.js';
import {Draft} from '../../ui/state/draft.js';
import {matchEmoji} from '../../ui/state/emoji.js';
import {Recording} from '../../ui/state/recording.js';
import {Suggestions} from '../../ui/state/suggestions.js';
import {TypingThrottle} from '../../ui/state/typing.js';
import {message} from './fixtures.mjs';

const EMOJI = [
  ['🥀', 'wilted rose', ['wilted_flower'], 3],
  ['🌹', 'rose', ['rose'], 3],
  ['👍', 'thumbs up', ['+1'], 1],
];
const MEMBERS = [
  {alias: 'bob@b.example', name: 'Robert'},
  {alias: 'rosa@b.example', name: 'rosa@b.example'},
];

const file = (name, type = 'text/plain') => new File(['content'], name, {type});
const names = (files) => files.map(({name}) => name);

function draftOf(value) {
  const field = {value};
  return {field, draft: new Draft(field)};
}

test('an edit suspends the text, and is never stored as the draft', () => {
  const {field, draft} = draftOf('unfinished');
  draft.edit(message(1));
  draft.edit(message(2));
  assert.deepEqual([field.value, draft.storedText], ['text 2', 'unfinished']);
  assert.equal(draft.take().target.message.local, 2);
  assert.deepEqual([field.value, draft.target], ['unfinished', null]);
});

test('a reply ends an edit', () => {
  const {field, draft} = draftOf('unfinished');
  draft.edit(message(1));
  draft.replyTo(message(2));
  assert.deepEqual([field.value, draft.target.mode], ['unfinished', 'reply']);
});

test('a message that fails returns before what was written meanwhile', () => {
  const {field, draft} = draftOf(' first ');
  draft.replyTo(message(1));
  draft.files.add([file('a')]);
  const outgoing = draft.take();
  assert.ok(draft.isEmpty);
  field.value = 'second';
  draft.files.add([file('b')]);
  draft.restore(outgoing);
  assert.deepEqual([field.value, names(draft.files.items), draft.target.mode], ['first\nsecond', ['a', 'b'], 'reply']);
});

test('an edit that fails keeps the suspended text', () => {
  const {field, draft} = draftOf('unfinished');
  draft.edit(message(1));
  draft.restore(draft.take());
  assert.deepEqual([field.value, draft.storedText], ['text 1', 'unfinished']);
});

test('the limit of a text counts bytes, and a longer text can become a file', async () => {
  const {field, draft} = draftOf('ä'.repeat(24 * 1024));
  assert.equal(draft.isTooLong, false);
  const text = (field.value += 'a');
  assert.equal(draft.isTooLong, true);
  draft.attachText();
  assert.deepEqual([field.value, await draft.files.items[0].content.text()], ['', text]);
});

test('only pictures have a thumbnail, which is freed with the file', () => {
  const files = new AttachedFiles();
  files.add([file('', 'image/png'), file('drawing.svg', 'image/svg+xml')]);
  const [picture, drawing] = files.items;
  assert.deepEqual([picture.name, drawing.thumbnail], ['Picture', null]);
  assert.ok(resolveObjectURL(picture.thumbnail));
  files.remove(picture);
  assert.deepEqual([resolveObjectURL(picture.thumbnail), files.items], [undefined, [drawing]]);
});

const newSuggestions = () =>
  new Suggestions({emoji: async (query) => matchEmoji(EMOJI, query), members: async () => MEMBERS});

async function suggest(value, selectionStart = value.length) {
  const suggestions = newSuggestions();
  await suggestions.update({value, selectionStart});
  return suggestions;
}

test('a colon suggests emoji, first those whose name begins with the word', async () => {
  assert.deepEqual((await suggest('a :ros')).items, [
    {label: '🌹  rose', text: '🌹', replaces: 4},
    {label: '🥀  wilted rose', text: '🥀', replaces: 4},
  ]);
  assert.equal((await suggest(':+1')).items[0].text, '👍');
});

test('an at sign suggests members by alias or name, for the word at the caret', async () => {
  const {items} = await suggest('@RO and more', 3);
  assert.deepEqual(
    items.map(({text}) => text),
    ['@bob@b.example ', '@rosa@b.example '],
  );
  assert.deepEqual(
    items.map(({label}) => label),
    ['Robert  bob@b.example', 'rosa@b.example'],
  );
});

test('smileys, addresses and finished words get no suggestions', async () => {
  for (const text of [':r', 'bob@b', 'time:rose', ':rose ']) assert.equal((await suggest(text)).isOpen, false, text);
});

test('suggestions for an earlier text are dropped', async () => {
  const suggestions = newSuggestions();
  const field = {value: ':rose', selectionStart: 5};
  const updating = suggestions.update(field);
  field.value = '';
  await updating;
  assert.equal(suggestions.isOpen, false);
});

test('the selection of suggestions wraps around', async () => {
  const suggestions = await suggest(':rose');
  assert.deepEqual(
    [-1, 1, 1].map((step) => (suggestions.move(step), suggestions.selected)),
    [1, 0, 1],
  );
});

test('typing is announced every three seconds, and its end once', () => {
  const throttle = new TypingThrottle();
  const changes = [
    ['a', 0],
    ['ab', 2999],
    ['abc', 3000],
    ['', 3001],
    ['', 3002],
    ['d', 3003],
  ];
  const notifications = changes.map(([text, now]) => throttle.next(text, now));
  assert.deepEqual(notifications, ['typing', null, 'typing', 'stopped', null, 'typing']);
});

test('a recording becomes a WAV file with clipped 16-bit samples', async () => {
  const recording = new Recording(8000);
  recording.add(Float32Array.of(0, 2));
  recording.add(Float32Array.of(-0.5, 0.25));
  assert.deepEqual([recording.seconds, recording.loudness], [4 / 8000, 0.5]);
  const header = '52494646 2c000000 57415645 666d7420 10000000 0100 0100 401f0000 803e0000 0200 1000 64617461 08000000';
  const bytes = Buffer.from(await recording.toWav().arrayBuffer());
  assert.equal(bytes.toString('hex'), `${header} 0000 ff7f 01c0 ff1f`.replaceAll(' ', ''));
});
