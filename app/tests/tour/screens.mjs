/**
 * The screens of the tour, in their order. To add a screen, add its name and its steps.
 *
 * A step is the target of a click, or an action on a target. A target is the key of a control's text, a selector, or
 * `SELECTOR with TEXT`. A step waits for its target, so end with `see` if the content comes later. Dialogs and menus
 * are closed after each screen, and everything else stays as the screen has left it. A name that ends in "(desktop)",
 * "(phone)" or "(Chromium)" is left out elsewhere.
 */

const see = (target) => ({target, action: 'see'});
const menu = (target) => ({target, action: 'menu'});
const point = (target) => ({target, action: 'point'});
const type = (target, value) => ({target, action: 'type', value});
/** Gives a file to the file input inside the target. */
const give = (target, name, text) => ({target, action: 'give', value: {name, text}});

/** Sets attributes of the root element. */
const root = (value) => ({action: 'root', value});

const DIALOG = see('.dialog-body > :first-child');
const MENU = see('[role=menuitem]');
const OWN_MESSAGE = menu('.message.own with Who waters');
const EXPORT = '24/12/2025, 18:00 - Anna: Merry Christmas\n24/12/2025, 18:01 - Bob: And to you\n';

const settings = (page, ...steps) => ['settings', page, see('.settings-page > div > *'), ...steps];
const row = (title) => `.chat-row .chat-name with ${title}`;
/** Opens a chat from any place. */
const chat = (title) => ({target: row(title), action: 'open'});

/** What Anna sees, who has colleagues, chats and groups. */
export const MEMBER = {
  'list': [see(row('Garden')), see('.chat-row.request')],
  'activity': ['.activity-button', see('.activity .unread')],
  'own menu': ['.own-button', MENU],
  'contact link': ['.own-button', 'contact-link', see('.qr-code')],
  'chat menu': [menu(row('Garden')), MENU],
  'mute menu': [menu(row('Garden')), 'mute', see('.menu-note')],
  'clear chat': [menu(row('Garden')), 'chats.clear', DIALOG],
  'search': ['.search-button', type('.search-fields > input', 'garden'), see('.message-result')],
  'sender of a search': ['.search-button', '.search-sender', see('.choice with László')],
  'new chat': ['.new-button', see('directory.groups')],
  'new group': ['.new-button', 'group.new', 'teams.choose', see('.choice with Sales')],
  'broadcast lists': ['.new-button', 'lists', see('.members')],
  'pasted invite link': [
    '.new-button',
    type('.new-chat input', `https://a.example/link#join/ann@a.example/${'A'.repeat(64)}`),
    see('join.link'),
  ],
  'listed groups': ['.new-button', 'directory.groups', see('.choice with Choir')],
  'scanner': ['.new-button', 'scan', see('scan.type')],

  'settings': ['settings', see('[role=tab]')],
  'profile': settings('profile'),
  'toast': settings('profile', 'save', see('.toast')),
  'accounts': settings('accounts'),
  'sign out': settings('accounts', 'sign-out', see('.caution')),
  'delete account': settings('accounts', 'account.delete', see('words')),
  'devices': settings('devices'),
  'rename device': settings('devices', 'device.rename', see('device.name')),
  'link a device': settings('devices', 'device.link', see('.offer-copy')),
  'enter a link code': settings(
    'devices',
    'device.link',
    see('.offer-copy'),
    'offer.enter-code',
    see('device.link.code'),
  ),
  'privacy': settings('privacy'),
  'notifications': settings('notifications'),
  'calls': settings('calls'),
  'test call (Chromium)': settings('calls', 'call.test', see('.test-call video')),
  'appearance': settings('appearance'),
  'keyboard (desktop)': settings('keys'),
  'backup': settings('backup'),
  'imports': settings('import'),
  'import': settings('import', give('.import', 'WhatsApp Chat with Bob.txt', EXPORT), see('.import form')),
  'relay': settings('relay.own'),
  'audit': settings('relay.own', 'audit', see('.audit')),
  'move account': settings('relay.own', 'move', see('.first-run [role=status] with .')),
  'follow account': settings('relay.own', 'move.follow', see('.first-run form')),
  'about': settings('about.title'),

  'request': ['.chat-row.request', see('request.accept')],

  'direct chat': [chat('László'), see('.picture img'), see('.voice')],
  'viewer': ['.picture', see('.stage img')],
  'attach menu': ['attach', MENU],
  'new poll': ['attach', 'poll.new', DIALOG],
  'emoji': ['emoji', see('.emoji-cells button')],
  'recording (Chromium)': ['voice.record', see('.recorder')],
  'discarded recording (Chromium)': ['voice.discard', see('voice.record')],
  'draft': [menu('.message with The view'), 'reply', give('.composer', 'Seeds.txt', 'Beans'), see('.picked-file')],
  'person': ['.picked-file button', '.context button', '.head .title', see('safety')],
  'person, end': [see('block')],
  'files': ['details.files', see('.file-list .choice')],
  'safety number': ['safety', see('.safety-number')],
  'nickname': ['contact.name', DIALOG],
  'report': ['report', DIALOG],
  'block': ['block', DIALOG],

  'group chat': [chat('Garden'), see('.poll'), see('.pinned-bar'), see('.reaction')],
  'group chat, start': [see('.message.own with Who waters')],
  'address menu': ['.text a with shop@', MENU],
  'message menu': [OWN_MESSAGE, MENU],
  'reactions (desktop)': [point('.message.own'), 'react', see('.quick')],
  'text of a message (phone)': [OWN_MESSAGE, 'message.select.text', see('.selectable')],
  'receipts': [OWN_MESSAGE, 'receipts', see('.receipt')],
  'forward': [OWN_MESSAGE, 'forward', see('.choice')],
  'delete message': [OWN_MESSAGE, 'delete', DIALOG],
  'mentions': [type('.composer textarea', '@'), see('.suggestions button')],
  'selection': [type('.composer textarea', ''), OWN_MESSAGE, 'select', see('.selection-bar')],
  'thread': ['.selection-bar > :first-child', '.replies', see('.thread .message')],
  'attach menu of a thread (phone)': ['attach.thread', MENU],
  'draft in a thread': [
    type('.thread textarea', 'I can'),
    chat('László'),
    chat('Garden'),
    see('.thread-drafts button'),
  ],
  'group': [chat('Garden'), '.head .title', see('rules')],
  'members': [see('.member .colleague')],
  'mentions of a group': [see('section.mentions select')],
  'group, end': [see('group.leave')],
  'history for newcomers': [see('.newcomers select')],
  'member menu': ['.member with László', MENU],
  'ban': ['.member with László', 'group.ban', DIALOG],
  'add members': ['details.add', DIALOG],
  'invite link': ['details.invite', 'link.new', see('.qr-code')],
  'invite links': ['details.invite', see('.choice')],
  'permissions': ['rules', DIALOG],
  'teams': ['teams.choose', see('.choice with Sales')],
  'list in the directory': ['listing', DIALOG],
  'leave group': ['group.leave', DIALOG],
  'call menu (phone)': [chat('László'), 'call', MENU],
  'call (Chromium)': [chat('László'), {action: 'call'}, see('.call video')],
  'minimised call (Chromium)': [see('.call-bar'), see('.call-line')],
  'devices of a call (Chromium)': ['call.return', 'call.devices', see('.call-devices')],
  'ended call (Chromium)': ['.call-bar .refuse', see('.call-line')],
  'dark, right to left': [root({'data-theme': 'dark', 'dir': 'rtl'}), chat('Garden'), see('.poll')],
};

const PASSPHRASE = 'correct horse battery';

/** What somebody sees who starts the app for the first time. `invitation` is personal, and `openInvitation` is not. */
export const newcomer = ({invitation, openInvitation}) => ({
  'welcome': [see('register')],
  'link this device': ['link.this', see('offer.paste')],
  'show a link code': ['link.show-code', see('address')],
  'recover': ['.step-back', see('offer.paste'), '.step-back', 'recover', see('words')],
  'find a relay': ['.step-back', 'register', see('find-relay.domain')],
  'no relay': ['find-relay.none', see('.relay-options')],
  'name': ['relay-help.invited', type('invite.paste', openInvitation), 'next', type('profile.name', '王伟')],
  'address': ['register.change', see('address.new')],
  'invited': ['.step-back', type('invite.paste', invitation), 'next', see('.new-address with Nora')],
  'passphrase': ['join', type('passphrase.new', PASSPHRASE), type('passphrase.again', PASSPHRASE)],
  'no chats': ['.actions .main', see('.first-chats .choice with Choir')],
  'recovery phrase': ['.phrase-reminder', see('.words')],
  'check of the phrase': ['.phrase-reminder', 'words.noted', see('[data-word]')],
  'app lock': settings('privacy', see('passphrase.remove')),
  'change passphrase': settings('privacy', 'passphrase.change', see('passphrase.current')),
  'remove passphrase': settings('privacy', 'passphrase.remove', see('passphrase.current')),
  // Locking reloads the page. A step with a text's key awaits a module, and a page that is ending may never answer.
  'locked': [...settings('privacy', 'lock'), see('[data-ready=locked] .first-run'), see('unlock')],
  'second account': [
    type('passphrase', PASSPHRASE),
    'unlock',
    '.own-button',
    'accounts.add',
    see('.invitation'),
    see('.account-button'),
  ],
  'account menu': [menu('.account-button'), MENU],
});

/** Dialogs that need the web app, a recovery, a move or a failed import, by their module and a part of their line. */
export const LEFT_OUT = [
  // The tour opens these three on a phone, but counts on the desktop.
  ['/composer/composer.js', 'this.#attachButton, sources)'],
  ['/timeline/message-dialogs.js', "t('message.select.text')"],
  ['/screens/call/in-chat.js', 'openMenu(both'],
  // These need a caller, or a missing microphone. `call.mjs` and `call-faults.mjs` review them.
  ['/screens/call/incoming.js', 'showModal(dialog)'],
  ['/call/phone.js', 'call.start.failed'],
  // This needs more people than the tour has. `full-group.mjs` reviews it.
  ['/widgets/people-list.js', 'openDialog(title'],
  ['/web/share.js', "t('share')"],
  ['/screens/first-run/recover.js', "t('recover.backup')"],
  ['/screens/first-run/move.js', "t('move.done')"],
  ['/screens/import/dialog.js', "t('import.stopped')"],
];
