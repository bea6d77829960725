/** The structure of the page's source. */

import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {test} from 'node:test';
import {fileURLToPath} from 'node:url';

const UI = fileURLToPath(new URL('../../ui', import.meta.url));
/** From the bottom up. A folder imports only from lower layers. */
const LAYERS = [
  ['lib'],
  ['api', 'i18n'],
  ['state'],
  ['widgets'],
  ['call'],
  ['timeline', 'composer'],
  ['screens'],
  ['web'],
  ['main.js', 'loader.js'],
];

const read = (file) => readFileSync(join(UI, file), 'utf8');
const FILES = readdirSync(UI, {recursive: true}).filter((file) => file.endsWith('.js'));

/** Static and dynamic imports, and those of types. */
const IMPORT = /(?:from |import\()'(\.[^']*)'/g;
const EDGES = FILES.flatMap((file) =>
  [...read(file).matchAll(IMPORT)].map(([, path]) => [file, join(dirname(file), path)]),
);

/** Returns all nodes that can be reached from a node. */
function reachable(start, next) {
  const found = new Set(next(start));
  for (const node of found) for (const other of next(node)) found.add(other);
  return found;
}

/** Returns the nodes of a graph that are part of a cycle. */
function inCycles(edges) {
  const next = (node) => edges.filter(([from, to]) => from === node && to !== node).map(([, to]) => to);
  return [...new Set(edges.map(([from]) => from))].filter((node) => reachable(node, next).has(node));
}

test('a folder imports only from lower layers', () => {
  const top = (file) => file.split('/')[0];
  const layer = (file) => LAYERS.findIndex((folders) => folders.includes(top(file)));
  assert.deepEqual(
    FILES.filter((file) => layer(file) < 0),
    [],
  );
  assert.deepEqual(
    EDGES.filter(([from, to]) => top(from) !== top(to) && layer(from) <= layer(to)),
    [],
  );
});

test('no files and no folders import each other', () => {
  assert.deepEqual(inCycles(EDGES), []);
  assert.deepEqual(inCycles(EDGES.map((edge) => edge.map((file) => dirname(file)))), []);
});

test('no file turns off the type check', () => {
  const escape = /@ts-|@(?:param|type|typedef|property|returns) \{[^\n]*\bany\b[^\n]*\}/;
  assert.deepEqual(
    FILES.filter((file) => escape.test(read(file))),
    [],
  );
});
