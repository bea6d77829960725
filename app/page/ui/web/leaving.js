/** The program ends with the page, so the page first gives it all that is not stored yet. */

import {answersTo} from '../api/connection.js';
import {isTransferring} from '../api/files.js';
import {sleep} from '../lib/timing.js';
import {leavingAccount} from '../state/accounts.js';

/** Time between two looks at the transfers, milliseconds. */
const TRANSFER_POLL = 100;

/** Resolves when the drafts and their files are stored. The page takes no input from now on. */
export async function storeUnsent() {
  document.body.inert = true;
  await answersTo(() => leavingAccount.emit());
  while (isTransferring()) await sleep(TRANSFER_POLL);
}
