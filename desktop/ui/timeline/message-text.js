/** The text of a message: with links and mentions, as a poll, or as large emoji. */

/** @import {MessageView, Poll} from '#api' */
/** @import {MessageActions} from './message-actions.js' */

import {t} from '../i18n/texts.js';
import {classes, fill, h} from '../lib/dom.js';
import {me} from '../state/account.js';
import {tally} from '../state/messages.js';
import {isOnlyEmoji, tokenize} from '../state/rich-text.js';
import {linkButton, plainButton} from '../widgets/controls.js';

/** Maximum length of a text that is shown without a click, characters. */
export const COLLAPSED_LENGTH = 3000;

/**
 * @param {MessageView} message
 * @param {MessageActions} actions
 */
export function messageText(message, actions) {
  const {content, text, poll, reason} = message;
  if (content === 'deleted') return h('p.text.quiet', {}, t('message.deleted'));
  if (content === 'unsupported') return h('p.text.quiet', {}, t('message.unknown'));
  if (content === 'undecryptable')
    return h('p.text.quiet', {}, t('message.unreadable'), reason && h('small', {}, reason));
  if (poll) return pollElement(poll, (option) => actions.vote(message, option));
  if (!text) return null;
  return isOnlyEmoji(text) ? h('p.text.large', {}, text.trim()) : collapsible(text, actions);
}

/**
 * @param {string} text
 * @param {MessageActions} actions
 */
function collapsible(text, actions) {
  const isLong = text.length > COLLAPSED_LENGTH;
  const body = h('p.text', {dir: 'auto'}, withLinks(isLong ? `${text.slice(0, COLLAPSED_LENGTH)}…` : text, actions));
  if (!isLong) return body;
  const expand = linkButton(t('message.more'), () => {
    fill(body, withLinks(text, actions));
    expand.remove();
  });
  return [body, expand];
}

/**
 * @param {string} whole
 * @param {MessageActions} actions
 */
function withLinks(whole, actions) {
  return tokenize(whole).map(({kind, text}) => {
    if (kind === 'url') return h('a', {href: text, target: '_blank', rel: 'noopener noreferrer'}, text);
    if (kind === 'invite') return linkButton(text, () => actions.join(text));
    if (kind === 'text') return text;
    const alias = text.slice(1);
    return plainButton(classes({mention: true, me: alias === me.alias}), () => actions.openChat(alias), {}, text);
  });
}

/**
 * @param {Poll} poll
 * @param {(option: number) => unknown} vote
 */
function pollElement({question, answers}, vote) {
  const most = Math.max(1, ...answers.map(({voters}) => voters.length));
  const buttons = answers.map(({number, text, voters}) => {
    const {count, names, isOwn} = tally(voters, me.account);
    const props = {'aria-pressed': String(isOwn), 'style': {'--share': `${(count / most) * 100}%`}, 'title': names};
    return plainButton(classes({answer: true, own: isOwn}), () => vote(number), props, [
      h('bdi', {}, text),
      h('span.count', {'aria-label': t('poll.votes', {n: count})}, count),
    ]);
  });
  return h('div.poll', {}, h('p.text', {dir: 'auto'}, h('strong', {}, question)), buttons);
}
