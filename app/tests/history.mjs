/** A history of any length. */

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {run, setup} from './stage.mjs';

const WORDS = 'the roses grow behind the old wall where nobody looks for a key in winter and the letters wait'.split(
  ' ',
);

/** Fills a vault with messages of different lengths. */
export async function fill(name, own, peer, count, options = []) {
  const lines = [];
  for (let at = 0; at < count; at++) {
    const words = Array.from({length: 1 + ((at * 7919) % 60)}, (_, word) => WORDS[(at + word * 3) % WORDS.length]);
    const text = `${at === 50 ? 'zinnia ' : ''}${words.join(' ')} number${at}`;
    lines.push(
      JSON.stringify({
        local: at + 1,
        sent: 1_700_000_000_000 + at * 60_000,
        direction: at % 3 ? 'in' : 'out',
        peer,
        text,
        state: at % 3 ? 'received' : 'accepted',
        unread: false,
        ...(at % 3 ? {sender: peer} : {sender: own.alias, account: own.account}),
      }),
    );
  }
  const file = join(setup.folder, `${name}.jsonl`);
  writeFileSync(file, lines.join('\n'));
  const [imported] = await run(name, [...options, 'import', file]);
  if (imported.added !== count) throw new Error(`only ${JSON.stringify(imported)} was imported`);
}
