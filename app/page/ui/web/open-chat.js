/** Brings the open chat back after a reload, which ends the program. Its key names a person, so the vault keeps it. */

import {call, callQuietly} from '../api/connection.js';
import {chats} from '../state/account.js';

const name = 'window.open-chat';

/** @param {import('../screens/shell.js').Shell} shell */
export async function keepOpenChat(shell) {
  let stored = (await call('local_value', {name})).value ?? '';
  const store = (/** @type {string} */ key) => {
    if (key !== stored) callQuietly('local_value', {name, value: (stored = key)});
  };
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  // A start from the icon shows the list.
  const isReload = navigation?.type === 'reload' || Reflect.get(document, 'wasDiscarded');
  if (isReload && stored && !chats.openKey) shell.openChat(stored);
  else store(chats.openKey);
  shell.chatShown.subscribe(store);
}
