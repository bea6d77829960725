import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {setup} from './stage.mjs';

/** Starts a relay that takes people only by invitation. Returns its URL and the link of an invitation. */
export async function startClosedRelay(cast, variables = {}) {
  const [data, file] = [join(setup.folder, 'closed'), join(setup.folder, 'closed.json')];
  const settings = {POSTHOUSE_DOMAIN: 'c.localhost', POSTHOUSE_DATA: data, POSTHOUSE_REGISTRATION: 'invite'};
  const env = {...process.env, ...settings, ...variables, POSTHOUSE_LOG_LEVEL: 'error'};
  const listen = ['--listen', '127.0.0.1:0', '--peer-listen', '127.0.0.1:0'];
  const args = ['serve', ...listen, '--overrides', setup.overrides, '--ready-file', file];
  const relay = spawn(setup.relay, args, {env, stdio: ['ignore', 'pipe', 'inherit']});
  const ended = once(relay, 'exit');
  cast({name: 'relay', problems: [], end: () => (relay.kill('SIGKILL'), ended)});
  await Promise.race([once(relay.stdout, 'data'), ended]);
  const url = JSON.parse(readFileSync(file, 'utf8')).http;
  const {token} = JSON.parse(execFileSync(setup.relay, ['invite', '--json'], {env, encoding: 'utf8'}));
  return {url, link: `${url}/join#c.localhost/${token}`};
}
