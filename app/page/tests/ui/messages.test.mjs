import assert from 'node:assert/strict';
import {test} from 'node:test';
import {gist, tally, transcript} from '../../ui/state/messages.js';
import {FOLDED_LINES, LINE_LENGTH, blocksOf, folded, runs, textOf} from '../../ui/state/rich-text.js';
import {MAX_SELECTED, MessageSelection} from '../../ui/state/selection.js';
import {message, plain} from './fixtures.mjs';

const paragraph = (...spans) => ({kind: 'paragraph', quote: 0, level: 0, spans});
const lines = (length) => Array.from({length}, (_, index) => `line ${index + 1}`);
const fold = (text) => folded(blocksOf(message(1, {text})))?.map(textOf);
const history = (length) => Array.from({length}, (_, index) => message(index + 1));
const locals = ({messages}) => messages.map(({local}) => local);

test('a text is folded only if that hides more than a few lines', () => {
  assert.equal(fold(lines(FOLDED_LINES + 5).join('\n')), undefined);
  assert.deepEqual(fold(lines(FOLDED_LINES + 6).join('\n')), [`${lines(FOLDED_LINES).join('\n')}…`]);
  assert.deepEqual(fold('*'.repeat(48 * 1024)), [`${'*'.repeat(FOLDED_LINES * LINE_LENGTH)}…`]);
});

test('a block counts as a line, even an empty one', () => {
  assert.equal(folded(Array.from({length: 10_000}, () => paragraph())).length, FOLDED_LINES);
});

test('a fold cuts no emoji in two', () => {
  assert.match(fold(`a${'👨‍👩‍👧'.repeat(1000)}`)[0], /^a(?:👨‍👩‍👧)+…$/u);
});

test('a link whose target a fold may hide is no link', () => {
  const [{spans}] = folded([
    paragraph(
      {text: 'https://a.example', link: 'https://a.example'},
      {text: ' and '},
      {text: 'bank.example '.repeat(200), link: 'https://b.example'},
      {text: ' (b.example)'},
    ),
  ]);
  assert.deepEqual(
    spans.flatMap(({link}) => link ?? []),
    ['https://a.example'],
  );
});

test('runs keep the order', () => {
  assert.deepEqual(
    runs([1, 3, 2, 5], (number) => number % 2),
    [[1, 3], [2], [5]],
  );
});

test('people who reacted have their names, else their addresses, and never their accounts', () => {
  const reacted = message(1, {names: {bob: {name: 'Bob', address: null}}});
  const people = [
    {account: 'alice'},
    {account: 'bob'},
    {account: 'carol', alias: 'carol@c.example'},
    {account: 'dave'},
  ];
  assert.deepEqual(tally(reacted, people, 'alice'), {
    count: 4,
    names: 'You, Bob, carol@c.example, Someone',
    isOwn: true,
  });
});

test('the gist of a message tells no spoiler', () => {
  assert.equal(gist(message(1, {text: '||Rosebud||', plain: '▒▒', files: [{name: 'a.png'}]})), '▒▒, a.png');
});

test('one message is copied as it was typed, and several with time and sender', () => {
  const messages = [message(1, {text: '*one*'}), message(2, {text: '', files: [{name: 'a.png'}]})];
  assert.equal(transcript(messages.slice(0, 1)), '*one*');
  assert.match(plain(transcript(messages)), /^\[12:00.*\] bob@b.example: \*one\*\n\[12:00.*\] bob@b.example: a.png$/);
});

test('a range of a selection replaces the range before it, and skips events', () => {
  const [selection, loaded] = [new MessageSelection(), history(9)];
  loaded[5].content = 'event';
  selection.toggle(loaded[0]);
  selection.toggle(loaded[4]);
  selection.extendTo(loaded[7], loaded);
  assert.deepEqual(locals(selection), [1, 5, 7, 8]);
  selection.extendTo(loaded[3], loaded);
  assert.deepEqual(locals(selection), [1, 4, 5]);
});

test('a selection that reaches its maximum has no gap', () => {
  const [selection, loaded] = [new MessageSelection(), history(200)];
  selection.toggle(loaded[199]);
  selection.extendTo(loaded[0], loaded);
  assert.deepEqual(locals(selection), locals({messages: loaded.slice(-MAX_SELECTED)}));
});

test('a selection forgets a message that is gone, and keeps one that is only not loaded', () => {
  const selection = new MessageSelection();
  for (const local of [1, 4, 5, 9]) selection.toggle(message(local));
  selection.update({messages: [message(3), message(5, {text: 'edited'})], hasEarlier: true, hasLater: false});
  assert.deepEqual(
    selection.messages.map(({text}) => text),
    ['text 1', 'edited'],
  );
});
