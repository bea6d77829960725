/** The banner that takes the place of a notification while the app has the focus. */

/** @import {Events} from '#api' */
/** @import {Shell} from './shell.js' */

import {call, on, session} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {announce, h} from '../lib/dom.js';
import {onSwipe} from '../lib/gestures.js';
import {uncovered} from '../lib/sight.js';
import {isTouch} from '../lib/touch.js';
import {chats} from '../state/account.js';
import {accountTitle, accounts, isBusy, showAccount} from '../state/accounts.js';
import {iconButton, plainButton} from '../widgets/controls.js';

/** Time for which a banner is shown, milliseconds. */
const DURATION = 6000;
/** The item of the session's storage with what to open after the reload that shows another account. */
const WANTED = 'news';

/** @typedef {Events['banner']} News */
/** @typedef {Pick<News, 'profile' | 'kind' | 'chat' | 'message'>} Target */

/** Shows the latest news that the screen does not show already. */
export class NewsBanner {
  /** @type {News | null} */
  #news = null;
  /**
   * It is `null` while the news waits for a dialog to close, which would leave it out of reach.
   * @type {HTMLElement | null}
   */
  #element = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #shell;

  /** @param {() => Shell | undefined} shell There is none while the shown account is locked or new. */
  constructor(shell) {
    this.#shell = shell;
    on('banner', (news) => {
      if (this.#isOnScreen(news)) return;
      const isReplacing = this.#element !== null;
      this.dismiss();
      this.#news = news;
      this.review();
      this.#element?.classList.toggle('replacing', isReplacing);
    });
    uncovered.subscribe(() => this.review());
  }

  /** Call it when the screen has changed. */
  review() {
    const news = this.#news;
    if (!news) return;
    if (this.#isOnScreen(news)) this.dismiss();
    else if (!this.#element && !document.querySelector('dialog[open]')) this.#show(news);
  }

  dismiss() {
    clearTimeout(this.#timer);
    this.#element?.remove();
    this.#element = this.#news = null;
  }

  /** @param {News} news */
  #isOnScreen({profile, chat}) {
    return profile === session.profile && (chat === chats.openKey || (this.#shell()?.showsNews ?? true));
  }

  /** @param {News} news */
  #show(news) {
    const other = accounts.find(({profile}) => profile === news.profile && profile !== session.profile);
    const account = other && t('news.account', {account: accountTitle(other)});
    const element = h('aside.news', {'aria-label': t('news')}, [
      plainButton('names', () => this.#open(news), {}, [
        h('strong', {dir: 'auto'}, news.title),
        h('span', {dir: 'auto'}, news.text),
        account && h('small.quiet', {}, account),
      ]),
      iconButton('close', t('news.dismiss'), () => this.dismiss()),
    ]);
    // The field keeps the focus, and the screen keyboard stays.
    element.addEventListener('mousedown', (event) => event.preventDefault());
    onSwipe(element, (direction) => direction !== 'down' && {element, run: () => this.dismiss()});
    document.body.append((this.#element = element));
    announce([news.title, news.text, account].filter(Boolean).join(', '));
    this.#dismissLater();
  }

  #dismissLater() {
    // On a touch screen, `:hover` stays after a touch.
    const isHeld = () => this.#element?.matches(isTouch() ? ':focus-within' : ':focus-within, :hover');
    this.#timer = setTimeout(() => (isHeld() ? this.#dismissLater() : this.dismiss()), DURATION);
  }

  /** @param {News} news */
  async #open({profile, kind, chat, message}) {
    this.dismiss();
    const shell = this.#shell();
    if (shell && profile === session.profile) return openTarget(shell, {profile, kind, chat, message});
    // The key of a direct chat names a person, so it is not stored outside the vault. The message leads to it.
    const target = {profile, kind, chat: chat.includes('@') ? '' : chat, message};
    if (!isBusy()) sessionStorage.setItem(WANTED, JSON.stringify(target));
    await showAccount(profile);
  }
}

/**
 * Opens the news for which the page has switched to this account, if it has.
 * @param {Shell} shell
 */
export async function openWantedNews(shell) {
  /** @type {Target | null} */
  const target = JSON.parse(sessionStorage.getItem(WANTED) ?? 'null');
  sessionStorage.removeItem(WANTED);
  if (target?.profile !== session.profile) return;
  if (!target.chat && target.message) {
    // The message may have disappeared.
    const thread = await call('thread', {message: target.message}).catch(() => undefined);
    target.chat = thread?.messages[0]?.chat ?? '';
  }
  openTarget(shell, target);
}

/**
 * @param {Shell} shell
 * @param {Target} target
 */
function openTarget(shell, {kind, chat, message}) {
  const request = kind === 'request' && chats.requests.find(({room}) => room === chat);
  if (request) shell.openRequest(request);
  else if (chat && kind !== 'request') shell.openChat(chat, message ?? undefined);
  else shell.closeChat();
}
