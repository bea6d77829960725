/** What the user can do with a message. The service says which actions a message allows. */

/** @import {MessageView, MessageAction} from '#api' */
/** @import {Chat} from '../state/chats.js' */
/** @import {Anchor} from '../widgets/menu.js' */

import {NO_WAIT, call} from '../api/connection.js';
import {t} from '../i18n/texts.js';
import {h} from '../lib/dom.js';
import {me} from '../state/account.js';
import {allows} from '../state/chats.js';
import {recentEmoji} from '../state/emoji.js';
import {checkboxField, plainButton} from '../widgets/controls.js';
import {confirmDialog} from '../widgets/dialog.js';
import {openEmojiPicker} from '../widgets/emoji-picker.js';
import {icon} from '../widgets/icons.js';
import {openMenu} from '../widgets/menu.js';
import {attempt} from '../widgets/toast.js';

/** Number of emoji in the menu of a message. */
const QUICK_REACTIONS = 6;

/**
 * What the actions need from the screen around the timeline.
 * @typedef {object} Host
 * @property {(message: MessageView) => void} reply
 * @property {(message: MessageView) => void} edit
 * @property {(local: number) => unknown} jumpTo
 * @property {(key: string) => void} openChat
 * @property {(link: string) => unknown} join
 * @property {() => void} onChanged A message has changed.
 * @property {() => void} onSent A message has moved to the end.
 * @property {() => Element} defaultAnchor For a popover that has no element to appear at.
 */

export class MessageActions {
  #chat;
  #host;

  /**
   * @param {Chat} chat
   * @param {Host} host
   */
  constructor(chat, host) {
    this.#chat = chat;
    this.#host = host;
    this.jumpTo = host.jumpTo;
    this.openChat = host.openChat;
    this.join = host.join;
  }

  /**
   * @param {MessageView} message
   * @param {Anchor} anchor
   */
  openMenu(message, anchor) {
    const can = (/** @type {MessageAction} */ action) => allows(this.#chat, message, action);
    const copy = () => navigator.clipboard.writeText(message.text ?? '');
    const forward = async () => (await import('./message-dialogs.js')).openForwardDialog(message);
    const {pinned, starred} = message;
    openMenu(
      anchor,
      [
        can('reply') && {label: t('reply'), icon: 'reply', shortcut: 'R', run: () => this.reply(message)},
        Boolean(message.text) && {label: t('copy'), icon: 'copy', run: copy},
        can('forward') && {label: t('forward'), icon: 'forward', run: forward},
        can('edit') && {label: t('edit'), icon: 'edit', shortcut: '↑', run: () => this.#host.edit(message)},
        can('pin') && {label: t(pinned ? 'unpin' : 'pin'), icon: 'pin', run: () => this.#togglePin(message)},
        can('star') && {label: t(starred ? 'unstar' : 'star'), icon: 'star', run: () => this.#toggleStar(message)},
        can('receipts') && {label: t('receipts'), icon: 'info', run: () => this.showReceipts(message)},
        {label: t('delete'), icon: 'trash', dangerous: true, run: () => this.#delete(message)},
      ],
      can('react') && this.#quickReactions(message, anchor),
    );
  }

  /** @param {MessageView} message */
  reply(message) {
    if (allows(this.#chat, message, 'reply')) this.#host.reply(message);
  }

  /**
   * @param {MessageView} message
   * @param {string} reaction
   */
  toggleReaction({local, reactions}, reaction) {
    const isOwn = reactions.some((other) => other.reaction === reaction && other.account === me.account);
    return this.#change(call('react', {message: local, reaction, take_back: isOwn, timeout_ms: NO_WAIT}));
  }

  /**
   * @param {MessageView} message
   * @param {number} option From 1.
   */
  vote({local}, option) {
    return this.#change(call('vote', {message: local, option, timeout_ms: NO_WAIT}));
  }

  /** @param {MessageView} message */
  retry({local}) {
    return attempt(() => call('retry', {message: local, timeout_ms: NO_WAIT}).then(this.#host.onSent));
  }

  /** @param {MessageView} message */
  async showReceipts(message) {
    const {openReceiptsDialog} = await import('./message-dialogs.js');
    await openReceiptsDialog(message);
  }

  /**
   * @param {MessageView} message
   * @param {Anchor} anchor
   */
  #quickReactions(message, anchor) {
    const react = (/** @type {string} */ emoji) => this.toggleReaction(message, emoji);
    const pick = () => openEmojiPicker(anchor instanceof Element ? anchor : this.#host.defaultAnchor(), react);
    const closingMenu = (/** @type {() => unknown} */ action) => () => {
      bar.parentElement?.hidePopover();
      action();
    };
    /** @type {HTMLElement} */
    const bar = h('div.quick', {'role': 'group', 'aria-label': t('react')}, [
      recentEmoji(QUICK_REACTIONS).map((emoji) =>
        plainButton(
          '',
          closingMenu(() => react(emoji)),
          {'aria-label': emoji},
          emoji,
        ),
      ),
      plainButton('', closingMenu(pick), {'aria-label': t('emoji')}, icon('add')),
    ]);
    return bar;
  }

  /** @param {MessageView} message */
  #togglePin({local, pinned}) {
    return this.#change(call('pin', {message: local, off: pinned, timeout_ms: NO_WAIT}));
  }

  /** @param {MessageView} message */
  #toggleStar({local, starred}) {
    return this.#change(call('star', {message: local, off: starred}));
  }

  /** @param {MessageView} message */
  async #delete(message) {
    const isShared = allows(this.#chat, message, 'delete');
    const forEverybody = h('input', {type: 'checkbox', checked: isShared});
    const isConfirmed = await confirmDialog({
      title: t('delete.question'),
      text: isShared ? undefined : t('delete.here'),
      details: isShared && checkboxField(t('delete.everybody'), forEverybody),
      action: t('delete'),
      dangerous: true,
    });
    if (!isConfirmed) return;
    await this.#change(call('delete', {message: message.local, here: !forEverybody.checked, timeout_ms: NO_WAIT}));
  }

  /** @param {Promise<unknown>} request */
  #change(request) {
    return attempt(() => request.then(this.#host.onChanged));
  }
}
