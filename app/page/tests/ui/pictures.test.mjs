/** The shapes of pictures in the timeline, and their zoom in the viewer. */

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {albumRows, frameOf} from '../../ui/state/thumbnails.js';
import {Zoom} from '../../ui/state/zoom.js';

const size = (width, height) => ({width, height});
const FRAME = size(1000, 600);
const place = ({x, y, width, height}) => [x, y, width, height].map(Math.round);

test('a photo keeps its shape, and a small picture its size', () => {
  assert.deepEqual(frameOf(size(4000, 3000)), size(352, 264));
  assert.deepEqual(frameOf(size(1170, 2532)), size(177, 384));
  assert.deepEqual(frameOf(size(120, 80)), size(120, 80));
  assert.deepEqual(frameOf(size(32, 32)), size(56, 56));
  assert.deepEqual(frameOf({}), size(352, 264));
});

test('an extreme shape is cropped', () => {
  assert.deepEqual(frameOf(size(900, 7000)), size(288, 384));
  assert.deepEqual(frameOf(size(100, 7000)), size(100, 384));
  assert.deepEqual(frameOf(size(16_000, 1000)), size(352, 88));
  assert.deepEqual(frameOf(size(5000, 1)), size(352, 56));
});

test('an album keeps its order, and its rows differ by at most one picture', () => {
  const lengths = (length) => albumRows(Array.from({length})).map((row) => row.length);
  assert.deepEqual([2, 3, 4, 5, 7].map(lengths), [[2], [1, 2], [2, 2], [2, 3], [2, 2, 3]]);
  for (let length = 2; length <= 32; length++) {
    const pictures = Array.from({length}, (_, index) => index);
    assert.deepEqual(albumRows(pictures).flat(), pictures);
    assert.ok(Math.max(...lengths(length)) - Math.min(...lengths(length)) <= 1);
  }
});

test('a picture opens whole and centred, and a long one at its top', () => {
  assert.deepEqual(place(new Zoom(size(4000, 3000), FRAME)), [100, 0, 800, 600]);
  assert.deepEqual(place(new Zoom(size(32, 32), FRAME)), [484, 284, 32, 32]);
  assert.deepEqual(place(new Zoom(size(900, 7000), FRAME)), [50, 0, 900, 7000]);
  assert.deepEqual(place(new Zoom(size(2000, 14_000), FRAME)), [0, 0, 1000, 7000]);
});

test('the point under the pointer stays there, and a second click returns', () => {
  const zoom = new Zoom(size(4000, 3000), FRAME);
  zoom.toggle({x: 300, y: 150});
  assert.deepEqual(place(zoom), [-300, -300, 2400, 1800]);
  zoom.toggle({x: 0, y: 0});
  assert.deepEqual(place(zoom), [100, 0, 800, 600]);
});

test('a picture cannot be lost beyond an edge, or by its size', () => {
  const zoom = new Zoom(size(4000, 3000), FRAME);
  zoom.zoomBy(Infinity);
  zoom.moveBy(Infinity, -Infinity);
  assert.deepEqual(place(zoom), [0, -23_400, 32_000, 24_000]);
  zoom.zoomBy(0);
  assert.deepEqual(place(zoom), [100, 0, 800, 600]);
});

test('a picture follows the size of its frame until it is enlarged', () => {
  const zoom = new Zoom(size(4000, 3000), size(0, 0));
  zoom.resize(size(400, 600));
  assert.deepEqual(place(zoom), [0, 150, 400, 300]);
  zoom.zoomBy(4);
  zoom.resize(FRAME);
  assert.equal(zoom.width, 1600);
});
