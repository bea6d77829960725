/** Timers. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {debounce} from '../../ui/lib/timing.js';

test('calls without a pause delay a debounced function only up to its maximum', ({mock}) => {
  mock.timers.enable({apis: ['setTimeout', 'Date']});
  const times = [];
  const schedule = debounce(() => times.push(Date.now()), 800, 3000);
  for (let key = 0; key < 70; key++) {
    schedule();
    mock.timers.tick(100);
  }
  mock.timers.tick(700);
  assert.deepEqual(times, [3000, 6000, 7700]);
});
