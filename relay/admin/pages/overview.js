/** The alerts and the figures of the relay. */

import {call, session} from '../api.js';
import {byId, h, withCode} from '../dom.js';
import {formatSize, formatTime} from '../format.js';
import {firstSteps} from './first-steps.js';

/** @param {() => Promise<void>} openPeople */
export async function overviewPage(openPeople) {
  const [statistics, alarms] = await Promise.all([call('GET /statistics'), call('GET /alarms')]);
  session.hasDirectory = Boolean(statistics.directory);
  session.hasMail = Boolean(statistics.mail);
  byId('title').textContent = statistics.domain;
  document.title = `${statistics.domain} · Posthouse relay`;
  const figures = Object.entries({
    'accounts': statistics.accounts,
    'active since yesterday': statistics.active_day,
    'active in 7 days': statistics.active_week,
    'active in 30 days': statistics.active_month,
    'devices': statistics.devices,
    'connected now': statistics.connected ?? 'unknown',
    'chats': statistics.rooms,
    'queued messages': statistics.waiting ?? 'unknown',
    'files': formatSize(statistics.files_bytes),
    'free disk space': formatSize(statistics.free_bytes),
    'last backup': formatTime(statistics.last_backup),
    'version': statistics.version,
  }).map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value)));
  return [
    alarms.length === 0 && h('p', {class: 'fine'}, 'No problems found.'),
    alarms.map(({what, fix}) => h('p', {class: 'alarm'}, h('b', {}, withCode(what)), h('br'), withCode(fix))),
    await firstSteps(statistics, openPeople),
    h('dl', {class: 'numbers'}, figures),
  ];
}
