/** The layers of the page and the browser's history. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {LayerStack} from '../../ui/lib/layer-stack.js';

/** A stack on a history that moves only in `settle`, as a browser's moves later. It begins at its last entry. */
function stage(entries = [null]) {
  let [index, steps] = [entries.length - 1, 0];
  const history = {
    get state() {
      return entries[index];
    },
    get length() {
      return entries.length;
    },
    pushState(state) {
      assert.equal(steps, 0, 'an entry is added while the history moves');
      entries.splice(++index, Infinity, state);
    },
    go: (delta) => (steps += delta),
  };
  const stack = new LayerStack(history);
  const closed = [];
  /** Returns the place in the history. */
  const settle = async () => {
    await null;
    if (steps === 0 || !(index + steps in entries)) return index;
    [index, steps] = [index + steps, 0];
    stack.onMoved();
    return settle();
  };
  return {closed, settle, go: history.go, open: (name) => stack.add(() => closed.push(name))};
}

test('layers close from the top, as many as the user steps back', async () => {
  const {open, go, settle, closed} = stage();
  ['chat', 'details', 'dialog'].forEach(open);
  assert.equal(await settle(), 3);
  go(-1);
  await settle();
  assert.deepEqual(closed, ['dialog']);
  go(-2);
  assert.equal(await settle(), 0);
  assert.deepEqual(closed, ['dialog', 'details', 'chat']);
});

test('a layer that opens while the entry of another is taken away stays open', async () => {
  const {open, settle, closed} = stage();
  const removeMenu = open('menu');
  await settle();
  removeMenu();
  await null;
  open('dialog');
  assert.equal(await settle(), 1);
  assert.deepEqual(closed, []);
});

test('entries without a layer are left, after a reload and after a step forward', async () => {
  const {go, settle} = stage([null, {depth: 1}, {depth: 2}]);
  assert.equal(await settle(), 0);
  go(1);
  assert.equal(await settle(), 0);
});

test('layers work in a history whose first entries were dropped', async () => {
  const {open, settle} = stage([{depth: 2}]);
  await settle();
  open('chat');
  assert.equal(await settle(), 1);
});
