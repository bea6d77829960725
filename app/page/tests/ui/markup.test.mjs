/** In these texts, ‹ and › enclose the selection. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {isInFence, newLine, toggleStyle} from '../../ui/state/markup.js';

function edited(shown, editOf) {
  const value = shown.replace(/[‹›]/g, '');
  const field = {value, selectionStart: shown.indexOf('‹'), selectionEnd: shown.indexOf('›') - 1};
  const {start, end, text, select: [from, to] = [text.length, text.length]} = editOf(field);
  return `${value.slice(0, start)}${text.slice(0, from)}‹${text.slice(from, to)}›${text.slice(to)}${value.slice(end)}`;
}

const toggled = (shown, style) => edited(shown, (field) => toggleStyle(field, style));

test('a style is added, and the same shortcut removes it', () => {
  for (const [style, plain, styled] of [
    ['bold', 'a ‹red rose›!', 'a *‹red rose›*!'],
    ['bold', 'a ‹›', 'a *‹›*'],
    ['bold', '_‹rose›_', '*_‹rose›_*'],
    ['italic', '*‹rose›*', '*_‹rose›_*'],
    ['struck', '`‹ls›`', '~`‹ls›`~'],
    ['spoiler', 'it was ‹Bob›', 'it was ||‹Bob›||'],
    ['code', 'un‹safe›', 'un`‹safe›`'],
    ['code', 'Run\n‹  a\nb›', 'Run\n```\n‹  a\nb›\n```'],
    ['bold', '‹- one\n\n2. two›', '‹- *one*\n\n2. *two*›'],
  ]) {
    assert.equal(toggled(plain, style), styled);
    assert.equal(toggled(styled, style), plain);
  }
});

test('marks go around whole words and inside white space, where they count', () => {
  assert.equal(toggled('a‹ rose ›b', 'bold'), 'a *‹rose›* b');
  assert.equal(toggled('Grö‹›ße', 'italic'), '_‹Größe›_');
  assert.equal(toggled('r‹os›e', 'bold'), '*‹rose›*');
  assert.equal(toggled('‹*rose*›', 'bold'), '‹rose›');
});

test('a shortcut before the closing mark ends the style', () => {
  assert.equal(toggled('*red rose‹›*', 'bold'), '*red rose*‹›');
  assert.equal(toggled('*rose ‹›*', 'bold'), '*rose* ‹›');
});

test('a link selects the part that is missing', () => {
  assert.equal(toggled('the ‹plan›', 'link'), 'the [plan](‹https://›)');
  assert.equal(toggled('‹https://a.example›', 'link'), '[‹›](https://a.example)');
  assert.equal(toggled('the [‹plan›](https://a.example).', 'link'), 'the ‹plan›.');
});

test('a new line continues a list or a quote, and an empty item ends it', () => {
  for (const [before, after] of [
    ['- one‹›', '- one\n- ‹›'],
    ['  9) nine‹›', '  9) nine\n  10) ‹›'],
    ['> said‹›', '> said\n> ‹›'],
    ['- one\n- ‹›', '- one\n\n‹›'],
    ['*bold*‹›', '*bold*\n‹›'],
    ['```\n- a‹›', '```\n- a\n‹›'],
  ])
    assert.equal(edited(before, newLine), after);
});

test('a fence is open from the start of a line to the next one', () => {
  const texts = ['```', 'a\n```rust\nb', '```\na\n```', '```a```', '```a\nb```', 'use ``` for code'];
  assert.deepEqual(texts.map(isInFence), [true, true, false, false, false, false]);
});
