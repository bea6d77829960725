// @ts-check
/** All about a chat: the person or the group, its files, and its settings. */

import {isVisual} from '../../timeline/attachments.js';
import {avatar} from '../../widgets/avatar.js';
import {isMuted, loadChats} from '../../state/chats.js';
import {call, fileUrl} from '../../api/connection.js';
import {ask, askText, attempt, dialog, menu, note} from '../../widgets/dialog.js';
import {append, fill, h} from '../../lib/dom.js';
import {face} from '../../widgets/avatar-editor.js';
import {fileTrouble} from '../../widgets/file-error.js';
import {icon, qrCode} from '../../widgets/icons.js';
import {nameElement, nameText, plainName} from '../../widgets/name.js';
import {peoplePicker} from '../new-chat.js';
import {t} from '../../i18n/texts.js';
import {duration, full, short, size} from '../../i18n/format.js';
import {openViewer} from '../../widgets/viewer.js';

/** Messages that are searched for files at once. */
const FILES = 400;
/** Choices for disappearing messages. */
const TIMERS = /** @type {const} */ ([
  ['off', 'timer.off'],
  ['1h', 'timer.hour'],
  ['1d', 'timer.day'],
  ['7d', 'timer.week'],
  ['4w', 'timer.month'],
]);
const SECONDS = {3600: '1h', 86400: '1d', 604800: '7d', 2419200: '4w'};

/** @typedef {import('../../state/chats.js').Chat} Chat */
/** @typedef {import('../../api/types.js').Member} Member */

/** @param {import('../../widgets/icons.js').IconName} name @param {string} label @param {() => any} run @param {boolean} [dangerous] */
const row = (name, label, run, dangerous) =>
  h(
    `button.choice${dangerous ? '.danger' : ''}`,
    {type: 'button', onclick: () => void attempt(async () => run())},
    icon(name),
    label,
  );

/** Lists the files of a chat, the newest first. @param {Chat} chat */
function files(chat) {
  const box = h('div', {});
  const more = async (/** @type {number | undefined} */ before) => {
    const page = {with: chat.key, limit: FILES, before, offline: true, mark_read: false};
    const {messages} = await call('history', page).catch(() => ({messages: []}));
    const found = messages
      .toReversed()
      .flatMap((/** @type {import('../../api/types.js').Message} */ message) =>
        (message.files ?? []).map((file) => ({message, file})),
      );
    const visual = found.filter((/** @type {any} */ {file}) => isVisual(file));
    const rest = found.filter((/** @type {any} */ {file}) => !isVisual(file) && !file.once);
    append(box, [
      visual.length > 0 &&
        h(
          'div.gallery',
          {},
          visual.map((/** @type {any} */ {message, file}) =>
            h(
              'button',
              {'type': 'button', 'aria-label': file.name, 'onclick': () => void openViewer(message, file.number)},
              h('img', {src: fileUrl(message.local, file.number, 'preview'), alt: '', loading: 'lazy'}),
            ),
          ),
        ),
      rest.map((/** @type {any} */ {message, file}) => {
        const trouble = fileTrouble(message, file);
        return [
          h(
            'a.choice',
            {href: fileUrl(message.local, file.number, 'download'), download: file.name, onclick: trouble.save},
            icon(file.voice ? 'microphone' : 'file'),
            h('bdi', {}, file.name),
            h('small', {}, `${size(file.size)} · ${short(message.sent)}`),
          ),
          trouble.element,
        ];
      }),
    ]);
    if (messages.length < FILES) {
      if (box.childElementCount === 0) box.append(h('p.quiet', {}, t('files.none')));
      return;
    }
    const button = h(
      'button.choice',
      {
        type: 'button',
        onclick: () => {
          button.remove();
          void more(messages[0].local);
        },
      },
      icon('down'),
      t('more'),
    );
    box.append(button);
  };
  return h(
    'details',
    {ontoggle: () => box.childElementCount === 0 && void more(undefined)},
    h('summary', {}, t('files')),
    box,
  );
}

/** Lists the messages of a chat that are pinned, or marked. @param {Chat} chat @param {'pinned' | 'starred'} which @param {(key: string, local: number) => void} open */
async function marked(chat, which, open) {
  const {messages} = await call('history', {
    with: chat.key,
    [which]: true,
    limit: 100,
    offline: true,
    mark_read: false,
  }).catch(() => ({messages: []}));
  if (messages.length === 0) return null;
  return h(
    'details',
    {},
    h('summary', {}, t(which)),
    messages.map((/** @type {import('../../api/types.js').Message} */ message) =>
      h(
        'button.choice',
        {type: 'button', onclick: () => open(chat.key, message.local)},
        icon(which === 'pinned' ? 'pin' : 'star'),
        h('bdi', {}, message.text?.slice(0, 120) || message.files?.[0]?.name),
        h('small', {}, short(message.sent)),
      ),
    ),
  );
}

/** @param {Chat} chat @param {() => void} again */
async function settings(chat, again) {
  const {seconds} = await call('disappear', {with: chat.key, timeout_ms: 1}).catch(() => ({seconds: null}));
  const current = seconds ? (SECONDS[/** @type {keyof typeof SECONDS} */ (seconds)] ?? `${seconds}s`) : 'off';
  const timer = /** @type {HTMLSelectElement} */ (
    h(
      'select',
      {
        onchange: async () => {
          if (!(await attempt(() => call('disappear', {with: chat.key, after: timer.value, timeout_ms: 1}))))
            timer.value = current;
        },
      },
      TIMERS.map(([value, label]) => h('option', {value}, t(label))),
    )
  );
  // Other programs offer more choices.
  if (current.endsWith('s')) timer.append(h('option', {value: current}, duration(seconds)));
  timer.value = current;
  return [
    h('label.setting', {}, icon('clock'), h('span', {}, t('timer')), timer),
    row(isMuted(chat) ? 'bell' : 'bell-off', isMuted(chat) ? t('unmute') : t('mute'), async () => {
      await call('mute', {with: chat.key, ...(isMuted(chat) && {until: 'off'})});
      await loadChats();
      again();
    }),
    row('archive', chat.archived ? t('unarchive') : t('archive'), async () => {
      await call('archive', {with: chat.key, off: chat.archived});
      await loadChats();
      again();
    }),
    row('eye', t('mark.unread'), () => call('unread', {with: chat.key}).then(loadChats)),
  ];
}

/** Shows the safety number of a person. @param {string} alias */
async function verify(alias) {
  const found = await call('verify', {alias});
  const box = dialog(t('safety'), [
    h('p', {}, t('safety.about', {name: alias})),
    found.changed && h('p.trouble', {}, t('safety.changed')),
    h(
      'p.safety-number',
      {dir: 'ltr'},
      found.number.split(' ').map((/** @type {string} */ group) => h('span', {}, group)),
    ),
    h(
      'div.actions',
      {},
      found.proof === 'verified'
        ? h('span.proof', {}, icon('check'), t('safety.verified'))
        : h(
            'button.button.main',
            {
              type: 'button',
              onclick: () =>
                void attempt(async () => {
                  await call('verify', {alias, same: true});
                  box.close();
                  note(t('safety.verified'));
                }),
            },
            t('safety.same'),
          ),
    ),
  ]);
}

/** Sends a report about a person to the operator of the own relay, or copies it. @param {string} alias */
function report(alias) {
  const why = /** @type {HTMLInputElement} */ (h('input', {autofocus: true, autocomplete: 'off', dir: 'auto'}));
  const buttons = [true, false].map(
    (send) =>
      /** @type {HTMLButtonElement} */ (
        h(
          `button.button${send ? '.main' : ''}`,
          {type: 'button', onclick: () => void finish(send)},
          t(send ? 'report.send' : 'report.copy'),
        )
      ),
  );
  const finish = async (/** @type {boolean} */ send) => {
    for (const button of buttons) button.disabled = true;
    await attempt(async () => {
      const written = await call('report', {alias, why: why.value.trim() || undefined, send});
      if (!send) await navigator.clipboard.writeText(JSON.stringify(written, null, 2));
      box.close();
      note(t(send ? 'report.sent' : 'report.copied'));
    });
    for (const button of buttons) button.disabled = false;
  };
  const box = dialog(
    t('report'),
    h('p', {}, t('report.about')),
    h('label.field', {}, h('span', {}, t('report.why')), why),
    h('div.actions', {}, buttons.toReversed()),
  );
}

/** @typedef {{again: () => void, close: () => void, open: (key: string, local?: number) => void}} Panel */

/** @param {Chat} chat @param {Panel} panel */
async function person(chat, {again, close, open}) {
  const alias = /** @type {string} */ (chat.alias);
  const [{people}, profile] = await Promise.all([
    call('contact_list', {}),
    call('profile_show', {alias}).catch(() => ({})),
  ]);
  /** @type {import('../../api/types.js').Person | undefined} */
  const known = people.find((/** @type {any} */ one) => one.alias === alias);
  return [
    face(
      {key: alias, name: chat.shown.name, picture: profile.picture},
      h('h2', {}, h('bdi', {}, chat.shown.name)),
      h('p.quiet', {dir: 'ltr'}, alias),
      profile.status && h('p', {dir: 'auto'}, profile.status),
      known?.note && h('p.quiet', {dir: 'auto'}, known.note),
    ),
    row('lock', t('safety'), () => verify(alias)),
    row('edit', t('contact.name'), async () => {
      const name = await askText({
        title: t('contact.name'),
        label: t('contact.name.about'),
        value: known?.name ?? '',
        action: t('save'),
      });
      if (name === null) return;
      await call('contact_name', {alias, name});
      await loadChats();
      again();
    }),
    row('file', t('contact.note'), async () => {
      const text = await askText({
        title: t('contact.note'),
        label: t('contact.note.about'),
        value: known?.note ?? '',
        action: t('save'),
      });
      if (text !== null) await call('contact_note', {alias, note: text}).then(again);
    }),
    await settings(chat, again),
    await marked(chat, 'pinned', open),
    await marked(chat, 'starred', open),
    files(chat),
    row('warning', t('report'), () => report(alias)),
    row(
      'close',
      t('block'),
      async () => {
        if (
          !(await ask({
            title: t('block.question', {name: chat.title}),
            text: t('block.about'),
            action: t('block'),
            dangerous: true,
          }))
        )
          return;
        await call('block', {alias});
        await loadChats();
        close();
      },
      true,
    ),
  ];
}

/** @param {Member} member */
const nameOfMember = (member) => member.shown ?? plainName(member.alias ?? member.account);

/** @param {string} room @param {Member} member @param {Element} at @param {() => void} again @param {string} own @param {(key: string) => void} open */
function memberMenu(room, member, at, again, own, open) {
  const change = (/** @type {string} */ method, /** @type {Record<string, any>} */ params = {}) =>
    void attempt(async () => {
      const done = await call(method, {room, member: member.alias ?? member.account, timeout_ms: 8000, ...params});
      if (done.state === 'waiting') note(done.reason ?? t('group.change.waits'));
      again();
    });
  const rules = own === 'owner' || (own === 'admin' && member.role === 'member');
  menu(at, [
    Boolean(member.alias) && {
      label: t('write.to', {name: nameText(nameOfMember(member))}),
      icon: 'send',
      run: () => open(member.alias),
    },
    own === 'owner' &&
      member.role === 'member' && {label: t('role.make.admin'), icon: 'star', run: () => change('room_promote')},
    own === 'owner' &&
      member.role !== 'owner' && {
        label: t('role.make.owner'),
        icon: 'star',
        run: () => change('room_promote', {owner: true}),
      },
    own === 'owner' &&
      member.role !== 'member' && {label: t('role.make.member'), icon: 'person', run: () => change('room_demote')},
    rules && {
      label: t('group.remove'),
      icon: 'close',
      dangerous: true,
      run: () =>
        void attempt(async () => {
          await call('room_remove', {room, members: [member.alias ?? member.account], timeout_ms: 8000});
          again();
        }),
    },
    rules && {label: t('group.ban'), icon: 'warning', dangerous: true, run: () => change('room_ban')},
  ]);
}

/** Shows an invite link, with its QR code. @param {string} room */
async function inviteLink(room) {
  const approve = /** @type {HTMLInputElement} */ (h('input', {type: 'checkbox'}));
  const days = /** @type {HTMLInputElement} */ (h('input', {type: 'number', min: 1, max: 365, value: 7}));
  const links = h('div.choices', {});
  const show = async () => {
    const found = await call('room_links', {room});
    fill(
      links,
      found.links
        .filter((/** @type {any} */ link) => !link.revoked)
        .map((/** @type {any} */ link) =>
          h(
            'button.choice',
            {type: 'button', onclick: () => void attempt(() => showLink(link))},
            icon('link'),
            t('link.used', {n: link.used}),
            link.expires && h('small', {}, t('link.until', {time: full(link.expires)})),
          ),
        ),
    );
  };
  const showLink = async (/** @type {any} */ link) => {
    const code = await call('desktop.qr', {text: link.link});
    const box = dialog(
      t('link'),
      qrCode(code, t('link')),
      h('p.link-text', {dir: 'ltr'}, link.link),
      h('div.actions', {}, [
        h(
          'button.button.danger',
          {
            type: 'button',
            onclick: () =>
              void attempt(async () => {
                await call('room_unlink', {room, link: String(link.id)});
                box.close();
                await show();
              }),
          },
          t('link.revoke'),
        ),
        h(
          'button.button.main',
          {type: 'button', onclick: () => void navigator.clipboard.writeText(link.link).then(() => note(t('copied')))},
          t('copy'),
        ),
      ]),
    );
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void attempt(async () => {
      await showLink(await call('room_link', {room, approve: approve.checked, days: Number(days.value)}));
      await show();
    });
  };
  dialog(
    t('links'),
    links,
    h(
      'form',
      {onsubmit: submit},
      h('label.check', {}, approve, t('link.approve')),
      h('label.field', {}, h('span', {}, t('link.days')), days),
      h('div.actions', {}, h('button.button.main', {}, t('link.new'))),
    ),
  );
  await show();
}

/** @param {Chat} chat @param {Panel} panel */
async function group(chat, {again, close, open}) {
  const room = chat.key;
  const [details, {applicants}] = await Promise.all([
    call('room_show', {room, offline: true}),
    call('room_applicants', {room, offline: true}).catch(() => ({applicants: []})),
  ]);
  const people = /** @type {Member[]} */ (details.people);
  const own = people.find((member) => member.own)?.role ?? 'member';
  const ranks = ['member', 'admin', 'owner'];
  const may = (/** @type {string} */ what) => ranks.indexOf(own) >= ranks.indexOf(details.rules?.[what] ?? 'admin');
  const roles = {admin: t('role.admin'), owner: t('role.owner'), member: ''};
  const change = may('change')
    ? (/** @type {string | undefined} */ picture) => call('room_picture', {room, picture})
    : undefined;
  return [
    face(
      {key: room, name: chat.title, picture: details.picture, change},
      h('h2', {}, h('bdi', {}, chat.title)),
      details.description && h('p', {dir: 'auto'}, details.description),
    ),
    may('change') &&
      row('edit', t('group.rename'), async () => {
        const name = await askText({
          title: t('group.rename'),
          label: t('group.name'),
          value: chat.title,
          action: t('save'),
        });
        if (name) await call('room_rename', {room, name, timeout_ms: 4000}).then(loadChats).then(again);
      }),
    may('change') &&
      row('file', t('group.describe'), async () => {
        const description = await askText({
          title: t('group.describe'),
          label: t('group.description'),
          value: details.description,
          action: t('save'),
        });
        if (description !== null) await call('room_describe', {room, description, timeout_ms: 4000}).then(again);
      }),
    may('add') &&
      row('add', t('group.add'), () => {
        const picker = peoplePicker(people.map(({alias}) => alias));
        const box = dialog(
          t('group.add'),
          picker.element,
          h(
            'div.actions',
            {},
            h(
              'button.button.main',
              {
                type: 'button',
                onclick: () =>
                  void attempt(async () => {
                    await call('room_add', {room, members: picker.people(), timeout_ms: 8000});
                    box.close();
                    again();
                  }),
              },
              t('group.add'),
            ),
          ),
        );
      }),
    may('add') && row('link', t('links'), () => inviteLink(room)),
    applicants.length > 0 &&
      h(
        'section',
        {},
        h('h3', {}, t('applicants')),
        applicants.map((/** @type {any} */ {alias}) =>
          h('div.choice', {}, avatar(alias, alias, 'small'), h('bdi', {}, alias), [
            h(
              'button.button',
              {
                type: 'button',
                onclick: () => void attempt(() => call('room_refuse', {room, members: [alias]}).then(again)),
              },
              t('refuse'),
            ),
            h(
              'button.button.main',
              {
                type: 'button',
                onclick: () =>
                  void attempt(() => call('room_admit', {room, members: [alias], timeout_ms: 8000}).then(again)),
              },
              t('admit'),
            ),
          ]),
        ),
      ),
    h(
      'section',
      {},
      h('h3', {}, t('group.members', {n: people.length})),
      people.map((member) => {
        const shown = member.own ? plainName(t('you')) : nameOfMember(member);
        const button = h(
          'button.choice',
          {type: 'button', disabled: member.own},
          avatar(member.alias ?? member.account, shown.name, 'small'),
          nameElement(shown),
          h('small', {}, roles[member.role]),
        );
        button.onclick = () => memberMenu(room, member, button, again, own, open);
        return button;
      }),
    ),
    await settings(chat, again),
    await marked(chat, 'pinned', open),
    await marked(chat, 'starred', open),
    files(chat),
    row(
      'close',
      t('group.leave'),
      async () => {
        if (
          !(await ask({
            title: t('group.leave.question', {name: chat.title}),
            action: t('group.leave'),
            dangerous: true,
          }))
        )
          return;
        await call('room_leave', {room, timeout_ms: 4000});
        await loadChats();
        close();
      },
      true,
    ),
  ];
}

/**
 * Creates the panel beside a chat.
 * @param {Chat} chat
 * @param {{close: () => void, open: (key: string, local?: number) => void}} app
 */
export function detailsPanel(chat, {close, open}) {
  const body = h('div.panel-body', {}, h('p.quiet', {}, '…'));
  const show = async () => {
    const panel = {again: () => void show(), close, open};
    const content = await attempt(() => (chat.kind === 'direct' ? person(chat, panel) : group(chat, panel)));
    if (content) fill(body, content);
  };
  void show();
  return h(
    'aside.panel',
    {'aria-label': t('details')},
    h(
      'header.panel-head',
      {},
      h('h2', {}, t('details')),
      h('button.icon-button', {'type': 'button', 'aria-label': t('close'), 'onclick': close}, icon('close')),
    ),
    body,
  );
}
