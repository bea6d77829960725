// @ts-check
/** What happened in a room, in the person's language. */

import {me, nameOfAccount} from './chats.js';
import {language, t} from '../i18n/texts.js';

/** @param {string[]} accounts */
const names = (accounts) =>
  new Intl.ListFormat(language).format(
    accounts.map((account) => (account === me?.account ? t('event.you') : nameOfAccount(account))),
  );

/**
 * Describes an event in a room.
 * @param {import('../api/types.js').Message} message
 */
export function eventText({news, text}) {
  if (!news) return text ?? '';
  const isOwn = news.by === me?.account;
  const by = news.by ? nameOfAccount(news.by) : t('event.somebody');
  const who = names(news.accounts ?? (news.account ? [news.account] : []));
  switch (news.news) {
    case 'added':
      return isOwn ? t('event.added.you', {who}) : t('event.added', {by, who});
    case 'removed':
      return isOwn ? t('event.removed.you', {who}) : t('event.removed', {by, who});
    case 'banned':
      return isOwn ? t('event.banned.you', {who}) : t('event.banned', {by, who});
    case 'unbanned':
      return isOwn ? t('event.unbanned.you', {who}) : t('event.unbanned', {by, who});
    case 'left':
      return (news.accounts ?? []).includes(me?.account)
        ? t('event.left.you')
        : t('event.left', {n: news.accounts?.length ?? 1, who});
    case 'role':
      return t(news.role === 'owner' ? 'event.owner' : news.role === 'admin' ? 'event.admin' : 'event.member', {who});
    case 'policy':
      return isOwn ? t('event.policy.you') : t('event.policy', {by});
    case 'named':
      return isOwn ? t('event.named.you', {name: news.name}) : t('event.named', {by, name: news.name});
    case 'described':
      return isOwn ? t('event.described.you') : t('event.described', {by});
    case 'timer':
      return t(news.seconds ? 'event.timer' : 'event.timer.off');
    case 'pinned':
      return isOwn
        ? t(news.pinned ? 'event.pinned.you' : 'event.unpinned.you')
        : t(news.pinned ? 'event.pinned' : 'event.unpinned', {by});
    default:
      return text ?? '';
  }
}
