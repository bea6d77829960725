/**
 * released-draft.mjs URL CHAT FILE: saves a draft with a file, for `tests/released/make.sh`. No command can do that.
 *
 * URL is what `posthouse-desktop --no-window` has printed.
 */

import dns from 'node:dns';
import {on, once} from 'node:events';
import {readFile} from 'node:fs/promises';
import {basename} from 'node:path';

const [address, chat, path] = process.argv.slice(2);
const {host, origin, hash} = new URL(address);
const content = await readFile(path);

// Unlike browsers, not every system resolves `posthouse.localhost`.
const {lookup} = dns;
dns.lookup = (_, ...rest) => lookup('127.0.0.1', ...rest);

const socket = new WebSocket(`ws://${host}/socket`, {headers: {origin}});
await once(socket, 'open');
const messages = on(socket, 'message', {close: ['close']});
socket.send(JSON.stringify({ticket: hash.slice(1)}));

/** Calls a method, and returns its result. */
async function call(method, params) {
  socket.send(JSON.stringify({jsonrpc: '2.0', id: method, method, params}));
  for (;;) {
    const {done, value} = await messages.next();
    if (done) throw new Error(`the socket was closed during ${method}`);
    const {id, result, error} = JSON.parse(value[0].data);
    if (id !== method) continue;
    if (error) throw new Error(`${method} failed: ${error.message}`);
    return result;
  }
}

const {phase} = await call('desktop.status', {});
if (phase !== 'open') await call('setup.unlock', {passphrase: process.env.POSTHOUSE_PASSPHRASE});
const file = {file: 'file', name: basename(path), media_type: 'text/plain', size: content.length, is_recording: false};
const changes = [
  {change: 'write', text: 'not sent yet'},
  {change: 'attach', ...file},
];
await call('desktop.change_draft', {chat, changes});
await call('desktop.append_draft_file', {file: 'file', bytes: content.toString('base64')});
socket.close();
