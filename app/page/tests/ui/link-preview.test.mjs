/** The preview of the link in a draft. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Draft} from '../../ui/state/draft.js';
import {DraftPreview} from '../../ui/state/link-preview.js';

const ROSES = 'https://a.example/roses';

/** Returns a draft whose loads end when the test says so. */
function draft(message = new Draft({take: () => ({files: []}), restore() {}})) {
  const loads = [];
  const state = new DraftPreview(message, (text) => new Promise((resolve) => loads.push(() => resolve({url: text}))));
  const type = (text) => {
    const updated = state.update(text);
    loads.at(-1)?.();
    return updated;
  };
  return {state, loads, type, message};
}

test('a link is loaded once, and a text without one never', async () => {
  const {state, loads, type} = draft();
  for (const text of ['Look', ROSES, `${ROSES} is nice`]) await type(text);
  assert.deepEqual([loads.length, state.preview], [1, {url: ROSES}]);
  state.check(`${ROSES}/red`);
  assert.equal(state.preview, null);
});

test('a preview that arrives after its link has gone is dropped', async () => {
  for (const end of [(state) => state.check('no link'), (state) => state.take()]) {
    const {state, loads} = draft();
    const updated = state.update(ROSES);
    end(state);
    loads[0]();
    await updated;
    assert.equal(state.preview, null);
  }
});

test('a removed preview stays away until the next message', async () => {
  const first = draft();
  await first.type(ROSES);
  first.state.dismiss();
  // The user comes back from another chat, and the first attempt to send fails.
  const {state, type, message} = draft(first.message);
  for (const end of ['restore', 'finish']) {
    await type(`${ROSES} again`);
    assert.equal(state.take(), null);
    message[end](message.take());
  }
  await type(ROSES);
  assert.deepEqual(state.take(), {url: ROSES});
});
