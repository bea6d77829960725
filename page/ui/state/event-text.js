/** Events in a room, in the user's language. */

/** @import {ChatNotice, MessageView, ShownName} from '#api' */

import {locale, t} from '../i18n/texts.js';
import {nameText} from './names.js';

/** Units of time with their lengths in seconds, the longest first. */
const UNITS = Object.entries({week: 604_800, day: 86_400, hour: 3600, minute: 60});

/** @typedef {{ownAccount: string}} People */

/**
 * Describes an event. One that this page does not know keeps the program's English text.
 * @param {MessageView} message
 * @param {People} people
 */
export function eventText({news, notice, names = {}, text}, {ownAccount}) {
  if (notice) return noticeText(notice, 'account' in notice ? names[notice.account] : null, ownAccount) ?? text ?? '';
  if (!news) return text ?? '';
  /** @type {(account: string | null) => '.you' | ''} */
  const youIf = (account) => (account === ownAccount ? '.you' : '');
  /** @param {string} account */
  const name = (account) => {
    if (account === ownAccount) return t('event.you');
    return names[account] ? nameText(names[account]) : t('people.unknown');
  };
  const list = (/** @type {string[]} */ accounts) => new Intl.ListFormat(locale()).format(accounts.map(name));
  const actor = 'by' in news ? news.by : null;
  const by = actor && names[actor] ? name(actor) : t('event.somebody');
  const you = youIf(actor);
  switch (news.news) {
    case 'added':
    case 'removed':
    case 'banned':
    case 'unbanned':
      return t(`event.${news.news}${you}`, {by, who: list(news.accounts)});
    case 'left':
      if (news.accounts.includes(ownAccount)) return t('event.left.you');
      return t('event.left', {n: news.accounts.length, who: list(news.accounts)});
    case 'role':
      return t(`event.${news.role}${youIf(news.account)}`, {who: name(news.account)});
    case 'policy':
    case 'described':
      return t(`event.${news.news}${you}`, {by});
    case 'named':
      return t(`event.named${you}`, {by, name: news.name});
    case 'timer':
      return news.seconds
        ? t(`event.timer${you}`, {by, time: spanText(news.seconds)})
        : t(`event.timer.off${you}`, {by});
    case 'pinned':
      return t(`event.${news.pinned ? 'pinned' : 'unpinned'}${you}`, {by});
    case 'returned':
      return t(`event.returned${news.here ? '.here' : youIf(news.account)}`, {who: name(news.account)});
    case 'deleted':
      return t('event.deleted', {who: name(news.account)});
    default:
      return text ?? '';
  }
}

/**
 * Describes a move, a loss or a relay's conduct. Returns `undefined` for a notice that this page does not know.
 * @param {ChatNotice} notice
 * @param {ShownName | null | undefined} shown The name of its account.
 * @param {string} ownAccount
 */
export function noticeText(notice, shown, ownAccount) {
  const you = 'account' in notice && notice.account === ownAccount ? '.you' : '';
  const who = shown ? nameText(shown) : t('people.unknown');
  switch (notice.notice) {
    case 'account-moved':
      return t('notice.account-moved', {from: notice.from, to: notice.to});
    case 'group-moved':
      return t(`notice.group-moved${you}`, {who, hub: notice.hub});
    case 'move-offered':
      return t('notice.move-offered', {who, hub: notice.hub});
    case 'removed-is-back':
    case 'needs-admin':
      return t(`notice.${notice.notice}`, {who});
    case 'readmission':
      return t(`notice.readmit.${notice.by_admin ? 'admin' : 'anyone'}${you}`, {who});
    case 'missing':
      return t(`notice.missing${you}`, {who, n: notice.count});
    case 'withheld':
      return t(`notice.withheld${you}`, {who, relay: notice.relay});
    case 'forked':
      return t(`notice.forked${notice.decided ? '.decided' : ''}${you}`, {who});
    case 'address-twice':
      return t('notice.address-twice', {alias: notice.alias});
    default:
      return undefined;
  }
}

/**
 * Returns a span of time in the longest unit that states it exactly, such as "90 minutes".
 * @param {number} seconds
 */
export function spanText(seconds) {
  const [unit, length] = UNITS.find(([, length]) => seconds % length === 0) ?? ['second', 1];
  return (seconds / length).toLocaleString(locale(), {style: 'unit', unit, unitDisplay: 'long'});
}
