// @ts-check
/** Starts the page, and decides what stands in the window. */

import {applySettings} from './screens/settings/apply.js';
import {avatar} from './widgets/avatar.js';
import {chatList} from './screens/chat-list.js';
import {chatWith, chats, findChat, followChats, hasUnseenWords, loadChats, online, unreadChats} from './state/chats.js';
import {call, connect, emit, on, tell, wanted} from './api/connection.js';
import {conversation} from './screens/conversation.js';
import {ask, attempt, note} from './widgets/dialog.js';
import {fill, h} from './lib/dom.js';
import {icon} from './widgets/icons.js';
import {openSearch} from './screens/search.js';
import {chooseLanguage, t} from './i18n/texts.js';

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

/** @type {ReturnType<typeof conversation> | null} */
let open = null;
/** @type {ReturnType<typeof chatList> | null} */
let list = null;
/** Whether the page shows chats. */
let isOpen = false;
/** @type {typeof import('./screens/first-run/first-run.js') | null} */
let firstRun = null;

const main = h('div.place', {});
const side = h('div.side', {hidden: true});

function closePanel() {
  side.hidden = true;
  side.replaceChildren();
}

/** @param {import('./state/chats.js').Chat} chat */
async function showDetails(chat) {
  if (!side.hidden) {
    closePanel();
    return;
  }
  side.hidden = false;
  const {detailsPanel} = await import('./screens/details/panel.js');
  if (!side.hidden && open?.key === chat.key) fill(side, detailsPanel(chat, {close: closePanel, open: openChat}));
}

function showNothing() {
  open?.close();
  open = null;
  closePanel();
  root.classList.remove('in-chat');
  list?.select('');
  fill(
    main,
    h(
      'div.nothing',
      {},
      h('img', {src: '/icon.svg', alt: ''}),
      h('p', {}, chats.length > 0 ? t('chat.choose') : t('chat.first')),
      chats.length === 0 && h('button.button.main', {type: 'button', onclick: begin}, t('chat.new')),
    ),
  );
}

/**
 * Opens a chat, and jumps to a message.
 * @param {string} key
 * @param {number} [local]
 */
function openChat(key, local) {
  if (open?.key === key) {
    if (local) void open.jump(local);
    return;
  }
  const chat = findChat(key) ?? (key.includes('@') ? chatWith(key) : undefined);
  if (!chat) {
    void loadChats().then(() => findChat(key) && openChat(key, local));
    return;
  }
  open?.close();
  closePanel();
  open = conversation(chat, {
    back: showNothing,
    details: (about) => void showDetails(about),
    search: (inChat) => openSearch({open: openChat, write: openChat}, inChat),
    open: openChat,
    join: (link) => void join(link),
  });
  fill(main, open.element);
  root.classList.add('in-chat');
  list?.select(key);
  void attempt(() => open?.open(local) ?? Promise.resolve());
}

/** @param {import('./api/types.js').ContactRequest} request */
function openRequest(request) {
  const {alias} = request;
  open?.close();
  open = null;
  closePanel();
  root.classList.add('in-chat');
  list?.select(`request ${request.room}`);
  const answer = (/** @type {string} */ method) =>
    void attempt(async () => {
      await call(method, {alias, timeout_ms: 8000});
      await loadChats();
      // The person may be in another chat by now.
      if (!view.isConnected) return;
      if (method === 'accept') openChat(request.kind === 'direct' ? alias : request.room);
      else showNothing();
    });
  const view = h('main.nothing', {}, [
    avatar(alias, alias, 'huge'),
    h('h2', {}, h('bdi', {}, alias)),
    h('p', {}, request.kind === 'direct' ? t('request.about') : t('request.group')),
    !request.verified && h('p.trouble', {}, t('request.unverified')),
    h('div.actions', {}, [
      h('button.button.danger', {type: 'button', onclick: () => answer('block')}, t('block')),
      h('button.button', {type: 'button', onclick: () => answer('reject')}, t('request.reject')),
      h('button.button.main', {type: 'button', onclick: () => answer('accept')}, t('request.accept')),
    ]),
  ]);
  fill(main, view);
}

// What is not there at the start is loaded when somebody opens it.
const begin = async () => (await import('./screens/new-chat.js')).newChat({write: openChat, open: openChat});
/** @param {string} link */
const join = async (link) => (await import('./screens/new-chat.js')).join(link, openChat);
const openSettings = async () => (await import('./screens/settings/settings.js')).openSettings();
const search = () => openSearch({open: openChat, write: openChat});

/** Shows a chat or an invite link that the program was started with. @param {string} show */
async function show(show) {
  if (!show.startsWith('posthouse:join/')) {
    if (show) openChat(show);
    return;
  }
  if (await ask({title: t('join.question'), text: show, action: t('join')})) await join(show);
}

async function showChats() {
  await followChats();
  list = chatList({open: openChat, openRequest});
  const button = (
    /** @type {import('./widgets/icons.js').IconName} */ name,
    /** @type {string} */ label,
    /** @type {() => void} */ run,
  ) => h('button.icon-button', {'type': 'button', 'aria-label': label, 'title': label, 'onclick': run}, icon(name));
  const offline = h('p.offline', {role: 'status', hidden: online}, t('offline'));
  on('online-changed', () => offline.toggleAttribute('hidden', online));
  fill(
    root,
    h('nav.chats', {'aria-label': t('chats')}, [
      h(
        'header.chats-head',
        {},
        h(
          'button.search-button',
          {type: 'button', onclick: search},
          icon('search'),
          h('span', {}, t('search')),
          h('kbd', {}, 'Ctrl K'),
        ),
        button('add', t('chat.new'), begin),
        button('settings', t('settings'), openSettings),
      ),
      offline,
      list.element,
    ]),
    main,
    side,
  );
  showNothing();
  showTitle();
  if (hasUnseenWords)
    note(t('words.unseen'), {
      action: t('words.show'),
      run: () => void attempt(() => call('desktop.show_words_again').then(showPhase)),
    });
  if (firstRun?.chosenName) await call('profile_set', {name: firstRun.chosenName}).catch(() => undefined);
  await show(wanted);
}

function showTitle() {
  const count = unreadChats();
  document.title = count > 0 ? `(${count}) Posthouse` : 'Posthouse';
}

async function showPhase() {
  const status = await call('desktop.status');
  await applySettings(status.settings);
  root.classList.remove('in-chat');
  isOpen = status.phase === 'open';
  if (isOpen) {
    await showChats();
  } else {
    firstRun ??= await import('./screens/first-run/first-run.js');
    firstRun.firstRun(root, status, () => void showPhase());
  }
  document.documentElement.dataset.ready = status.phase;
}

document.addEventListener('keydown', (event) => {
  const isCommand = event.ctrlKey || event.metaKey;
  if (!list || document.querySelector('dialog[open], :popover-open')) return;
  if (isCommand && event.key === 'k') search();
  else if (isCommand && event.key === 'f' && open) openSearch({open: openChat, write: openChat}, findChat(open.key));
  else if (event.altKey && (event.key === 'ArrowDown' || event.key === 'ArrowUp'))
    list.step(event.key === 'ArrowDown' ? 1 : -1);
  else if (event.key === 'Escape' && !side.hidden) closePanel();
  else if (event.key === 'Escape' && open && !event.defaultPrevented) showNothing();
  else if (
    open &&
    !isCommand &&
    !event.altKey &&
    event.key.length === 1 &&
    event.key !== ' ' &&
    document.activeElement === document.body
  )
    open.type(event.key);
  else return;
  event.preventDefault();
});

const tellFocus = () => {
  tell('desktop.focus', {focused: document.hasFocus()});
  if (document.hasFocus()) emit({type: 'window-focused'});
};
addEventListener('focus', tellFocus);
addEventListener('blur', tellFocus);
on('chats-changed', showTitle);
on('show-chat', ({chat}) => openChat(chat));
on('join', ({state, room}) => state === 'joined' && room && void loadChats());
// The window has the data of its own, without the logins of the person.
root.addEventListener('click', (event) => {
  const link = /** @type {Element} */ (event.target).closest('a[target=_blank]');
  if (!link) return;
  event.preventDefault();
  void call('desktop.open_link', {text: link.getAttribute('href')}).then(
    ({opened}) => opened || window.open(/** @type {HTMLAnchorElement} */ (link).href, '_blank', 'noopener,noreferrer'),
  );
});
// Nothing of the chats stays in a page whose vault is closed.
on('vault-closed', () => isOpen && location.reload());
on('vault-opened', () => !isOpen && document.documentElement.dataset.ready && void showPhase());
on('close-window', () => {
  open?.close();
  setTimeout(() => close(), 100);
});
on('notice', ({code, detail}) => ['account-changed', 'relay-contradicted', 'clock-off'].includes(code) && note(detail));
on('program-ended', () =>
  fill(
    root,
    h(
      'main.first-run',
      {},
      h('img.logo', {src: '/icon.svg', alt: ''}),
      h('h1', {}, t('program.gone')),
      h('p', {}, t('program.start')),
    ),
  ),
);
addEventListener('pagehide', () => open?.close());

await Promise.all([chooseLanguage(), connect()]);
tellFocus();
await showPhase();
