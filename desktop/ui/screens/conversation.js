// @ts-check
/** An open chat: its head, its messages, and the place to write. */

import {avatar} from '../widgets/avatar.js';
import {askPresence, chats, findChat, me, online, read, typingIn} from '../state/chats.js';
import {call, on} from '../api/connection.js';
import {ask, attempt, dialog, menu, note} from '../widgets/dialog.js';
import {announce, fill, h} from '../lib/dom.js';
import {composer} from '../composer/composer.js';
import {FREQUENT, emojiPicker} from '../widgets/emoji-picker.js';
import {icon} from '../widgets/icons.js';
import {messageList} from '../timeline/message-list.js';
import {nameElement, nameText, senderOf} from '../widgets/name.js';
import {t} from '../i18n/texts.js';
import {full, short} from '../i18n/format.js';

/** @typedef {import('../api/types.js').Message} Message */
/** @typedef {import('../state/chats.js').Chat} Chat */

/**
 * Returns what is said about a chat below its name.
 * @param {Chat} chat
 */
function subtitle(chat) {
  const writing = typingIn(chat);
  if (writing.length > 0)
    return chat.kind === 'direct'
      ? t('chat.typing')
      : t('chat.typing.who', {n: writing.length, name: writing.join(', ')});
  if (!online) return t('chat.offline');
  if (chat.kind !== 'direct') return t('group.members', {n: chat.members});
  if (chat.isHere) return t('chat.online');
  if (chat.lastSeen) return t('chat.seen', {time: short(chat.lastSeen)});
  return chat.shown.address ? '' : (chat.alias ?? '');
}

/** @param {Chat} chat */
function trouble(chat) {
  const texts = {
    left: t('chat.left'),
    removed: t('chat.removed'),
    waiting: t('chat.waiting'),
    broken: chat.reason ?? t('chat.broken'),
  };
  return chat.state in texts ? texts[/** @type {keyof typeof texts} */ (chat.state)] : null;
}

/** Shows who has received and read a message. @param {Message} message */
async function showReceipts(message) {
  const people = h('ul.people', {}, h('li.quiet', {}, '…'));
  dialog(t('receipts'), h('p.quiet', {}, full(message.sent)), people);
  await attempt(async () => {
    const receipts = await call('receipts', {message: message.local, offline: true});
    const texts = {sent: t('state.sent'), delivered: t('state.delivered'), read: t('state.read')};
    fill(
      people,
      receipts.people.map((/** @type {any} */ person) =>
        h(
          'li',
          {},
          avatar(person.alias ?? '?', person.alias ?? '?', 'small'),
          h('bdi', {}, person.alias),
          h('span.quiet', {}, texts[/** @type {keyof typeof texts} */ (person.state)]),
        ),
      ),
    );
    if (!receipts.exchanged) people.prepend(h('li.quiet', {}, t('receipts.off')));
  });
}

/** Chooses a chat for a message. @param {Message} message */
function forward(message) {
  const search = /** @type {HTMLInputElement} */ (
    h('input', {'type': 'search', 'placeholder': t('search'), 'aria-label': t('search'), 'autofocus': true})
  );
  const list = h('div.choices', {});
  const show = () => {
    const word = search.value.toLowerCase();
    const found = chats.filter((chat) => `${chat.title} ${chat.key}`.toLowerCase().includes(word)).slice(0, 30);
    fill(
      list,
      found.map((chat) =>
        h(
          'button.choice',
          {
            type: 'button',
            onclick: () => {
              box.close();
              void attempt(() =>
                call('forward', {message: message.local, to: chat.key, timeout_ms: 1}).then(() =>
                  note(t('forwarded.to', {name: chat.title})),
                ),
              );
            },
          },
          avatar(chat.key, chat.shown.name, 'small'),
          nameElement(chat.shown),
        ),
      ),
    );
  };
  search.oninput = show;
  const box = dialog(t('forward'), search, list);
  show();
}

/** Writes a poll. @param {Chat} chat @param {() => void} sent */
function newPoll(chat, sent) {
  const question = /** @type {HTMLInputElement} */ (h('input', {required: true, autofocus: true, dir: 'auto'}));
  const answers = h('div.fields', {});
  const more = () => {
    const field = h('input', {
      'placeholder': t('poll.answer', {n: answers.children.length + 1}),
      'aria-label': t('poll.answer', {n: answers.children.length + 1}),
      'dir': 'auto',
    });
    field.addEventListener('input', () => {
      if (field === answers.lastElementChild && answers.children.length < 20) more();
    });
    answers.append(field);
  };
  more();
  more();
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    const options = [...answers.children]
      .map((field) => /** @type {HTMLInputElement} */ (field).value.trim())
      .filter(Boolean);
    void attempt(async () => {
      await call('poll', {to: chat.key, question: question.value.trim(), options, timeout_ms: 1});
      box.close();
      sent();
    });
  };
  const box = dialog(
    t('poll.new'),
    h(
      'form',
      {onsubmit: submit},
      h('label.field', {}, h('span', {}, t('poll.question')), question),
      answers,
      h('div.actions', {}, h('button.button.main', {}, t('send'))),
    ),
  );
}

/**
 * Opens a chat.
 * @param {Chat} chat
 * @param {{back: () => void, details: (chat: Chat) => void, search: (chat: Chat) => void, open: (key: string) => void, join: (link: string) => void}} app
 */
export function conversation(chat, app) {
  const title = h('button.title', {type: 'button', onclick: () => app.details(chat)});
  const head = h('header.head', {}, [
    h('button.icon-button.back', {'type': 'button', 'aria-label': t('chats'), 'onclick': app.back}, icon('back')),
    title,
    h(
      'button.icon-button',
      {
        'type': 'button',
        'aria-label': t('search.here'),
        'title': `${t('search.here')} (Ctrl+F)`,
        'onclick': () => app.search(chat),
      },
      icon('search'),
    ),
    h(
      'button.icon-button',
      {'type': 'button', 'aria-label': t('details'), 'onclick': () => app.details(chat)},
      icon('info'),
    ),
  ]);
  const warning = h('p.chat-trouble', {hidden: true});

  function showHead() {
    element.setAttribute('aria-label', chat.title);
    fill(
      title,
      avatar(chat.key, chat.shown.name),
      h('span.names', {}, h('span.name', {}, nameElement(chat.shown)), h('span.subtitle', {}, subtitle(chat))),
    );
    const why = trouble(chat);
    warning.hidden = !why;
    warning.textContent = why;
    writer.element.hidden = chat.state === 'left' || chat.state === 'removed';
  }

  /** @param {Message} message @param {string} reaction */
  const react = (message, reaction) =>
    attempt(() => {
      const isOwn = (message.reactions ?? []).some(
        (known) => known.reaction === reaction && known.account === me?.account,
      );
      return call('react', {message: message.local, reaction, take_back: isOwn, timeout_ms: 1}).then(list.reload);
    });

  /** @param {Message} message */
  async function remove(message) {
    const isOwn = message.direction === 'out';
    /** @type {boolean} */
    let everybody = isOwn;
    const choice =
      isOwn &&
      h(
        'label.check',
        {},
        h('input', {
          type: 'checkbox',
          checked: true,
          onchange: (/** @type {Event} */ event) => {
            everybody = /** @type {HTMLInputElement} */ (event.target).checked;
          },
        }),
        t('delete.everybody'),
      );
    const text = isOwn ? undefined : t('delete.here');
    if (!(await ask({title: t('delete.question'), text, details: choice, action: t('delete'), dangerous: true})))
      return;
    await attempt(() => call('delete', {message: message.local, here: !everybody, timeout_ms: 1}).then(list.reload));
  }

  /** @type {import('../timeline/message.js').MessageActions} */
  const actions = {
    menu(message, at) {
      const isOwn = message.direction === 'out';
      const canWrite = !trouble(chat) && !message.deleted;
      const quick =
        canWrite &&
        h('div.quick', {'role': 'group', 'aria-label': t('react')}, [
          ...FREQUENT.map((emoji) =>
            h(
              'button',
              {
                'type': 'button',
                'aria-label': emoji,
                'onclick': () => {
                  box.hidePopover();
                  void react(message, emoji);
                },
              },
              emoji,
            ),
          ),
          h(
            'button',
            {
              'type': 'button',
              'aria-label': t('emoji'),
              'onclick': () => {
                box.hidePopover();
                emojiPicker(at instanceof Element ? at : head, (emoji) => void react(message, emoji));
              },
            },
            icon('add'),
          ),
        ]);
      const box = menu(
        at,
        [
          canWrite && {label: t('reply'), icon: 'reply', keys: 'R', run: () => writer.reply(message)},
          message.text && {
            label: t('copy'),
            icon: 'copy',
            run: () => void navigator.clipboard.writeText(message.text ?? ''),
          },
          canWrite && message.text && {label: t('forward'), icon: 'forward', run: () => forward(message)},
          canWrite &&
            isOwn &&
            message.text && {label: t('edit'), icon: 'edit', keys: '↑', run: () => writer.edit(message)},
          canWrite && {
            label: message.pinned ? t('unpin') : t('pin'),
            icon: 'pin',
            run: () =>
              void attempt(() =>
                call('pin', {message: message.local, off: message.pinned, timeout_ms: 1}).then(list.reload),
              ),
          },
          {
            label: message.starred ? t('unstar') : t('star'),
            icon: 'star',
            run: () =>
              void attempt(() => call('star', {message: message.local, off: message.starred}).then(list.reload)),
          },
          isOwn &&
            message.state === 'accepted' && {label: t('receipts'), icon: 'info', run: () => void showReceipts(message)},
          {label: t('delete'), icon: 'trash', dangerous: true, run: () => void remove(message)},
        ],
        quick,
      );
    },
    react: (message, reaction) => void react(message, reaction),
    vote: (message, option) =>
      void attempt(() => call('vote', {message: message.local, option, timeout_ms: 1}).then(list.reload)),
    reply: (message) => writer.reply(message),
    jump: (local) => void list.jump(local),
    receipts: (message) => void showReceipts(message),
    retry: (message) =>
      void attempt(async () => {
        await call('retry', {message: message.local, timeout_ms: 1});
        void list.latest();
        list.reload();
      }),
    join: app.join,
    person: app.open,
  };
  const list = messageList(chat, actions, (locals) => {
    read(chat, locals.length);
    call('mark_read', {locals}).catch(() => undefined);
  });
  const writer = composer(chat, {
    sent: () => {
      void list.latest();
      list.reload();
    },
    lastOwn: list.lastOwn,
    people: async () => {
      if (chat.kind === 'direct') return [];
      const {people} = await call('room_show', {room: chat.key, offline: true});
      return people
        .filter((/** @type {any} */ person) => !person.own && person.alias)
        .map((/** @type {any} */ {alias, name}) => ({alias, name: name ?? alias}));
    },
    poll: () => newPoll(chat, () => void list.latest()),
  });
  const element = h(
    'main.conversation',
    {'aria-label': chat.title},
    head,
    warning,
    list.element,
    writer.element,
    h('div.drop', {'aria-hidden': 'true'}, t('drop')),
  );

  element.addEventListener('dragover', (event) => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    element.classList.add('dragging');
  });
  element.addEventListener('dragleave', ({relatedTarget}) => {
    if (!element.contains(/** @type {Node | null} */ (relatedTarget))) element.classList.remove('dragging');
  });
  element.addEventListener('drop', (event) => {
    event.preventDefault();
    element.classList.remove('dragging');
    writer.add(event.dataTransfer?.files ?? []);
  });
  const ends = [
    on('chats-changed', () => {
      chat = findChat(chat.key) ?? chat;
      showHead();
    }),
    on('online-changed', showHead),
    on('message', (message) => {
      if ((message.peer ?? message.room) === chat.key && message.direction === 'in')
        announce(`${nameText(senderOf(message))}: ${message.text ?? t('file')}`);
    }),
  ];
  showHead();
  askPresence(chat).catch(() => undefined);

  return {
    key: chat.key,
    element,
    /** @param {number} [local] */
    async open(local) {
      if (chat.marked)
        call('unread', {with: chat.key, off: true}).then(
          () => read(chat, 0),
          () => undefined,
        );
      await list.open();
      if (local) await list.jump(local);
      else writer.focus();
    },
    jump: list.jump,
    type: writer.type,
    move: list.move,
    close() {
      writer.close();
      list.close();
      ends.forEach((end) => end());
    },
  };
}
