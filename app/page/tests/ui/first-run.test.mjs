import assert from 'node:assert/strict';
import {test} from 'node:test';
import {
  addressFault,
  invitationFault,
  invitedDomain,
  isWeak,
  recoveryWords,
  wordsFault,
} from '../../ui/state/first-run.js';

const LINK = 'https://chat.a.example/join#A.example/ab_-9';

test('an invitation is read as people copy it', () => {
  for (const copied of [LINK, `<${LINK}>`, ` "${LINK}",\n`, `(${LINK}).`])
    assert.equal(invitedDomain(copied), 'a.example');
  assert.deepEqual(
    [LINK, ' ab_-9 ', ' ', 'https://a.example/join', 'posthouse:join/alice@a.example/AAAA'].map(invitationFault),
    [undefined, undefined, 'invite.empty', 'invite.bad', 'invite.group'],
  );
});

test('an address gets the advice that fits its fault', () => {
  assert.deepEqual(
    [' Alice@a.example ', '@alice@a.example', 'Alice Adler@a.example', 'jörg@a.example', 'alice', ''].map((text) =>
      addressFault(text),
    ),
    [undefined, undefined, 'address.spaces', 'address.letters', 'address.bad', 'address.bad'],
  );
  assert.deepEqual(
    ['Alice', 'alice@a.example', 'alice@b.example', ''].map((text) => addressFault(text, 'a.example')),
    [undefined, undefined, 'address.only-name', 'address.no-name'],
  );
});

test('the words are found in a numbered note, and counted', () => {
  assert.deepEqual(recoveryWords('1. Rose,\n2) tulip'), ['rose', 'tulip']);
  assert.deepEqual(
    [23, 24].map((count) => wordsFault('rose '.repeat(count))),
    ['words.count', undefined],
  );
});

test('a passphrase is weak if it is short, monotonous or well known', () => {
  const weak = ['a', 'Tr0ub4dor', 'aaaaaaaaaaaaaaaa', '123456789012345', 'Password1234!', 'qwertyuiop123'];
  assert.deepEqual([...weak, 'correct horse', 'x7#Kq9!mZ2$vLp'].filter(isWeak), weak);
});
