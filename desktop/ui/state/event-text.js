/** Events in a room, in the user's language. */

/** @import {MessageView} from '#api' */

import {locale, t} from '../i18n/texts.js';

/** @typedef {{ownAccount: string, nameOfAccount(account: string): string}} People */

/**
 * Describes an event. One without a translation keeps the program's English text.
 * @param {MessageView} message
 * @param {People} people
 */
export function eventText({news, text}, people) {
  if (!news) return text ?? '';
  const actor = 'by' in news ? news.by : null;
  const by = actor ? people.nameOfAccount(actor) : t('event.somebody');
  const you = actor === people.ownAccount ? '.you' : '';
  const list = (/** @type {string[]} */ accounts) =>
    new Intl.ListFormat(locale).format(
      accounts.map((account) => (account === people.ownAccount ? t('event.you') : people.nameOfAccount(account))),
    );
  switch (news.news) {
    case 'added':
    case 'removed':
    case 'banned':
    case 'unbanned':
      return t(`event.${news.news}${you}`, {by, who: list(news.accounts)});
    case 'left':
      if (news.accounts.includes(people.ownAccount)) return t('event.left.you');
      return t('event.left', {n: news.accounts.length, who: list(news.accounts)});
    case 'role':
      return t(`event.${news.role}`, {who: list([news.account])});
    case 'policy':
    case 'described':
      return t(`event.${news.news}${you}`, {by});
    case 'named':
      return t(`event.named${you}`, {by, name: news.name});
    case 'timer':
      return t(news.seconds ? 'event.timer' : 'event.timer.off');
    case 'pinned':
      return t(`event.${news.pinned ? 'pinned' : 'unpinned'}${you}`, {by});
    default:
      return text ?? '';
  }
}
