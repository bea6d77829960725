/** Ends the script when its test closes the standard input, and its programs when the script ends. */

import {subscribe} from 'node:diagnostics_channel';

const children = [];
subscribe('child_process', ({process: child}) => children.push(child));

process.stdin.on('end', () => process.exit(1));
process.on('exit', () => {
  for (const child of children.filter((it) => it.pid && it.exitCode === null && it.signalCode === null)) {
    try {
      process.kill(-child.pid, 'SIGKILL');
    } catch {
      // It has no process group of its own.
      child.kill('SIGKILL');
    }
  }
});
