// @ts-check
/**
 * The page for administrators. It uses the same API as `posthouse-relay` and other programs (`openapi.json`).
 * All addresses are relative, so that a proxy can serve the page below a path.
 * The token stays in the memory of this tab. Text always becomes a text node, never HTML.
 */

/** @typedef {{alias: string, created: number, devices: number, waiting: number, rooms: number, files_bytes: number, files_quota?: number, active?: number, suspended?: {reason?: string}, deleted?: {by: string}}} Account */
/** @typedef {{id: string, note?: string, uses_left: number, created: number, expires: number}} Invite */
/** @typedef {{what: string, fix: string}} Alarm */
/** @typedef {{domain: string, state: {is: string}, rule?: {rule: string}, backlog: {items: number, oldest_ms?: number}[], last_error?: string}} Peer */
/** @typedef {{at: number, who: string, request: string, detail?: string, done: boolean, unfinished: boolean}} LogEntry */
/** @typedef {Node | string | number | null | undefined | false} Child */
/** What a page shows. @typedef {Promise<(Child | Child[])[]>} Content */

/** Accounts that are shown at once. */
const ACCOUNTS = 100;
const GIB = 2 ** 30;

const page = /** @type {HTMLElement} */ (document.getElementById('page'));
const pages = /** @type {HTMLElement} */ (document.getElementById('pages'));
const title = /** @type {HTMLElement} */ (document.getElementById('title'));
const reader = /** @type {HTMLElement} */ (document.getElementById('reader'));
let token = '';
/** Whether the token may change anything. If not, the page offers no change. */
let mayWrite = false;
/** Counts the pages that were opened, so that a late answer does not replace a newer page. */
let turn = 0;

/**
 * Creates an element. A property that begins with `on` is a listener.
 * @param {string} tag
 * @param {Record<string, any>} props
 * @param {...(Child | Child[])} children
 */
function h(tag, props = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(props)) {
    if (name.startsWith('on')) element.addEventListener(name.slice(2), value);
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? '' : String(value));
  }
  for (const child of children.flat()) {
    if (child !== null && child !== undefined && child !== false)
      element.append(child instanceof Node ? child : String(child));
  }
  return element;
}

/**
 * Sends a request and returns its answer.
 * @param {string} method
 * @param {string} path
 * @param {any} [body]
 * @returns {Promise<any>}
 */
async function call(method, path, body) {
  const response = await fetch(`api${path}`, {
    method,
    headers: {authorization: `Bearer ${token}`, ...(body === undefined ? {} : {'content-type': 'application/json'})},
    body: body === undefined ? undefined : JSON.stringify(body),
  });
  // A proxy answers in its own way while the relay is down.
  const answer = await response.json().catch(() => {
    throw new Error(`The relay does not answer (status ${response.status}). Try again in a moment.`);
  });
  if (response.status === 401) signIn(answer.error);
  if (!response.ok) throw new Error(answer.error);
  return answer;
}

const time = (/** @type {number | undefined} */ ms) =>
  ms ? new Date(ms).toLocaleString([], {dateStyle: 'medium', timeStyle: 'short'}) : 'never';
const day = (/** @type {number | undefined} */ ms) =>
  ms ? new Date(ms).toLocaleDateString([], {dateStyle: 'medium', timeZone: 'UTC'}) : 'never';

/** @param {number | null | undefined} bytes */
function size(bytes) {
  if (bytes === null || bytes === undefined) return 'unknown';
  const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
  const unit = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${(bytes / 2 ** (10 * unit)).toLocaleString([], {maximumFractionDigits: 1})} ${units[unit]}`;
}

/**
 * Returns a text of the relay, with what stands between backticks as code.
 * @param {string} text
 */
const withCode = (text) => text.split(/`([^`]+)`/).map((part, at) => (at % 2 === 0 ? part : h('code', {}, part)));

/** @param {unknown} error */
const trouble = (error) =>
  h('p', {class: 'trouble', role: 'alert'}, withCode(error instanceof Error ? error.message : String(error)));

/**
 * Runs the action of a button, and shows why it failed. Meanwhile the button is disabled, and with it the Enter key of its form.
 * @param {HTMLButtonElement} pressed
 * @param {() => Promise<any>} action
 */
async function act(pressed, action) {
  pressed.disabled = true;
  page.querySelector('.trouble')?.remove();
  try {
    await action();
  } catch (error) {
    // After a refused token, the question for another one says why.
    if (!page.querySelector('.trouble')) page.prepend(trouble(error));
    page.querySelector('.trouble')?.scrollIntoView({block: 'nearest'});
  }
  pressed.disabled = false;
}

/**
 * Ignores the second click of a double click. The relay can answer so fast that it hits the button of the next page.
 * @param {MouseEvent} event
 */
function onlyFirstClick(event) {
  if (event.detail < 2 || !(event.target instanceof HTMLButtonElement)) return;
  event.preventDefault();
  event.stopPropagation();
}

/**
 * @param {string} text
 * @param {() => Promise<any>} action
 * @param {string} [kind]
 */
function button(text, action, kind) {
  const element = /** @type {HTMLButtonElement} */ (
    h('button', {type: 'button', class: kind, onclick: () => act(element, action)}, text)
  );
  return element;
}

/**
 * Creates a form. `run` gets what was typed.
 * @param {Record<string, {label: string, [attribute: string]: any}>} fields
 * @param {string} action
 * @param {(values: Record<string, string>) => Promise<any>} run
 */
function form(fields, action, run) {
  const inputs = Object.entries(fields).map(([name, {label, ...props}]) =>
    h('label', {}, label, h('input', {name, autocomplete: 'off', ...props})),
  );
  const send = /** @type {HTMLButtonElement} */ (h('button', {class: 'main'}, action));
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const values = /** @type {Record<string, string>} */ (
      Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)))
    );
    await act(send, () => run(values));
  };
  return h('form', {onsubmit: submit}, inputs, send);
}

/**
 * Creates a table. On a narrow screen each row is a card, and each cell has its head beside it.
 * @param {(string | [string])[]} heads A head in a list stands over numbers. Cells after the last head hold buttons that change something.
 * @param {Child[][]} rows
 */
function table(heads, rows) {
  const kinds = heads.map((head) => (Array.isArray(head) ? 'number' : undefined));
  const cell = (/** @type {Child} */ content, /** @type {number} */ at) =>
    at < heads.length
      ? h('td', {'class': kinds[at], 'data-head': String(heads[at])}, content)
      : mayWrite && h('td', {class: 'actions'}, content);
  return h(
    'table',
    {},
    h(
      'thead',
      {},
      h(
        'tr',
        {},
        heads.map((head, at) => h('th', {class: kinds[at], scope: 'col'}, String(head))),
        mayWrite && rows[0].length > heads.length && h('td'),
      ),
    ),
    h(
      'tbody',
      {},
      rows.map((row) => h('tr', {}, row.map(cell))),
    ),
  );
}

/** Shows how the relay is. @returns {Content} */
async function overview() {
  const [numbers, alarms] = /** @type {[any, Alarm[]]} */ (
    await Promise.all([call('GET', '/statistics'), call('GET', '/alarms')])
  );
  title.textContent = numbers.domain;
  document.title = `${numbers.domain} · Posthouse relay`;
  /** @type {[string, Child][]} */
  const shown = [
    ['people', numbers.accounts],
    ['active since yesterday', numbers.active_day],
    ['active in 7 days', numbers.active_week],
    ['active in 30 days', numbers.active_month],
    ['devices', numbers.devices],
    ['connected now', numbers.connected],
    ['rooms', numbers.rooms],
    ['waiting messages', numbers.waiting],
    ['files', size(numbers.files_bytes)],
    ['free on the disk', size(numbers.free_bytes)],
    ['last backup', time(numbers.last_backup)],
    ['version', numbers.version],
  ];
  return [
    alarms.length === 0
      ? h('p', {class: 'fine'}, 'Everything is in order.')
      : alarms.map(({what, fix}) => h('p', {class: 'alarm'}, h('b', {}, withCode(what)), h('br'), withCode(fix))),
    h(
      'dl',
      {class: 'numbers'},
      shown.map(([name, value]) => h('div', {}, h('dt', {}, name), h('dd', {}, value))),
    ),
  ].flat();
}

/** Lists the accounts. @param {string} [search] @param {string} [after] @returns {Content} */
async function people(search = '', after = '') {
  /** @type {Account[]} */
  const found = await call(
    'GET',
    `/accounts?limit=${ACCOUNTS}&search=${encodeURIComponent(search)}&after=${encodeURIComponent(after)}`,
  );
  const again = () => show(() => people(search, after));
  const change = (/** @type {string} */ method, /** @type {string} */ target, /** @type {any} */ body = undefined) =>
    call(method, target, body).then(again);
  const rows = found.map((account) => {
    const path = `/accounts/${encodeURIComponent(account.alias)}`;
    const suspend = async () => {
      const reason = prompt(
        `Suspend ${account.alias}? Their devices cannot connect until you restore the account. The reason, which they can read:`,
      );
      if (reason !== null) await change('PUT', `${path}/suspension`, {reason});
    };
    const remove = async () => {
      const typed = prompt(
        `Delete ${account.alias} and everything that the relay stores for them? This cannot be undone. Type the address to delete it:`,
      );
      if (typed === null) return;
      if (typed.trim().toLowerCase() !== account.alias)
        throw new Error(`Nothing was deleted: you typed "${typed}", and the address is ${account.alias}.`);
      await change('DELETE', path);
    };
    const limit = async () => {
      const typed = prompt(
        `GiB of files that ${account.alias} may keep. Leave it empty for the relay's default:`,
        account.files_quota === undefined ? '' : String(account.files_quota / GIB),
      );
      if (typed === null) return;
      const value = Number(typed.replace(',', '.'));
      if (!Number.isFinite(value) || value < 0) throw new Error(`"${typed}" is no number.`);
      await change('PUT', `${path}/quota`, {files_quota: typed.trim() === '' ? null : Math.round(value * GIB)});
    };
    const state = account.deleted
      ? `deleted by the ${account.deleted.by}`
      : account.suspended
        ? `suspended${account.suspended.reason ? `: ${account.suspended.reason}` : ''}`
        : '';
    const actions = account.deleted
      ? []
      : [
          account.suspended
            ? button('Restore', () => change('DELETE', `${path}/suspension`))
            : button('Suspend', suspend),
          button('Files', limit),
          button('Delete', remove, 'danger'),
        ];
    const files =
      account.files_quota === undefined
        ? size(account.files_bytes)
        : `${size(account.files_bytes)} of ${size(account.files_quota)}`;
    return [
      h('span', {}, account.alias, state && h('span', {class: 'quiet'}, ` (${state})`)),
      account.devices,
      account.waiting,
      files,
      day(account.active),
      h('span', {}, actions),
    ];
  });
  const last = found.at(-1);
  return [
    form({search: {label: 'Name', value: search, type: 'search'}}, 'Search', async ({search}) =>
      show(() => people(search)),
    ),
    rows.length === 0
      ? h('p', {}, 'There is nobody of this name.')
      : table(['address', ['devices'], ['waiting'], ['files'], 'last seen'], rows),
    last &&
      found.length === ACCOUNTS &&
      button('More', async () => show(() => people(search, last.alias.split('@')[0]))),
  ];
}

/** Shows the link of a new invite. @param {string} link */
function newLink(link) {
  const copy = button('Copy', async () => {
    await navigator.clipboard.writeText(link);
    copy.textContent = 'Copied';
  });
  // Browsers offer the clipboard only with TLS or on loopback.
  return h(
    'p',
    {class: 'made'},
    'Send this link to the new person. It is shown only once:',
    h('code', {}, link),
    isSecureContext && copy,
  );
}

/** Lists the invites, and makes new ones. @param {{link: string}} [made] @returns {Content} */
async function invites(made) {
  /** @type {Invite[]} */
  const found = await call('GET', '/invites');
  const create = async (/** @type {Record<string, string>} */ {uses, days, note}) => {
    const invite = await call('POST', '/invites', {uses: Number(uses), expires_days: Number(days), note});
    await show(() => invites(invite));
  };
  const rows = found.map(({id, note, uses_left, expires}) => [
    h('span', {}, note, note && ' ', h('span', {class: 'quiet'}, id)),
    uses_left,
    time(expires),
    button('Withdraw', async () => {
      await call('DELETE', `/invites/${id}`);
      await show(invites);
    }),
  ]);
  return [
    mayWrite &&
      form(
        {
          note: {label: 'For whom'},
          uses: {label: 'People', type: 'number', min: 1, value: 1},
          days: {label: 'Days', type: 'number', min: 1, max: 3650, value: 7},
        },
        'Invite',
        create,
      ),
    made && newLink(made.link),
    rows.length === 0 ? h('p', {}, 'No invitation is open.') : table(['invitation', ['people left'], 'expires'], rows),
  ];
}

/** Shows what people have reported, and the notices to them. @returns {Content} */
async function messages() {
  /** @type {[any[], any[]]} */
  const [reports, notices] = await Promise.all([call('GET', '/reports'), call('GET', '/notices')]);
  const again = () => show(messages);
  const said = reports.map((report) => [
    time(report.created),
    report.by ?? 'deleted',
    report.about ?? report.about_account,
    h(
      'span',
      {},
      report.why ?? '',
      report.messages.map((/** @type {{at: number, text: string}} */ {at, text}) =>
        h('p', {class: 'quiet'}, `${time(at)}: ${text}`),
      ),
    ),
    button('Close', () => call('POST', `/reports/${report.id}/close`).then(again)),
  ]);
  const told = notices.map((notice) => [
    time(notice.created),
    notice.to ?? 'everybody',
    notice.text,
    button('Withdraw', () => call('DELETE', `/notices/${notice.id}`).then(again)),
  ]);
  return [
    h('h2', {}, 'Reports'),
    said.length === 0
      ? h('p', {}, 'Nobody has reported anybody.')
      : table(['time', 'by', 'about', 'reason, and messages that the relay cannot check'], said),
    h('h2', {}, 'Notices'),
    mayWrite &&
      form(
        {text: {label: 'Text', required: true, size: 50, maxlength: 2000}, to: {label: 'To (everybody, if empty)'}},
        'Send',
        ({text, to}) => call('POST', '/notices', {text, to: to.trim() || null}).then(again),
      ),
    told.length > 0 && table(['time', 'to', 'text'], told),
  ];
}

/** Lists the other relays. @returns {Content} */
async function relays() {
  /** @type {Peer[]} */
  const found = await call('GET', '/peers');
  const rule = (/** @type {Peer} */ peer) => {
    const path = `/peers/${encodeURIComponent(peer.domain)}/rule`;
    const set = async () => {
      if (peer.rule) await call('DELETE', path);
      else if (confirm(`Deny ${peer.domain}? No message passes between its users and yours until you allow it again.`))
        await call('PUT', path, {rule: 'deny'});
      await show(relays);
    };
    return button(peer.rule ? `Remove the rule (${peer.rule.rule})` : 'Deny', set);
  };
  const rows = found.map((peer) => [
    peer.domain,
    peer.state.is.replaceAll('-', ' '),
    peer.backlog.reduce((sum, lane) => sum + lane.items, 0),
    peer.last_error,
    rule(peer),
  ]);
  return [
    rows.length === 0
      ? h('p', {}, 'This relay knows no other relay yet.')
      : table(['relay', 'state', ['waiting'], 'last error'], rows),
  ];
}

/** Shows what administrators have changed. @returns {Content} */
async function log() {
  /** @type {LogEntry[]} */
  const found = await call('GET', '/log');
  const rows = found.map(({at, who, request, detail, done, unfinished}) => [
    time(at),
    who,
    h('span', {}, request, detail && h('span', {class: 'quiet'}, ` ${detail}`)),
    done ? 'done' : unfinished ? 'result unknown' : 'refused',
  ]);
  return [
    rows.length === 0 ? h('p', {}, 'Nothing was changed yet.') : table(['time', 'who', 'request', 'result'], rows),
  ];
}

/** @type {Record<string, () => Content>} */
const PAGES = {
  Overview: overview,
  People: () => people(),
  Invitations: () => invites(),
  Messages: messages,
  Relays: relays,
  Log: log,
};

/** @param {() => Content} make */
async function show(make) {
  const own = ++turn;
  try {
    const children = await make();
    if (own === turn) page.replaceChildren(...h('div', {}, ...children).childNodes);
  } catch (error) {
    if (own === turn && token !== '') page.replaceChildren(trouble(error));
  }
}

/** @param {string} name */
async function open(name) {
  for (const entry of pages.children) entry.toggleAttribute('aria-current', entry.textContent === name);
  await show(PAGES[name]);
}

/** Asks for a token. @param {string} [why] */
function signIn(why) {
  token = '';
  turn += 1;
  pages.replaceChildren();
  reader.textContent = '';
  page.replaceChildren(
    h(
      'p',
      {},
      'On the machine of the relay, type: ',
      h('code', {}, 'posthouse-relay tokens create NAME --scope write'),
    ),
    why ? trouble(why) : '',
    form({token: {label: 'Token', type: 'password', required: true, size: 40}}, 'Sign in', async (values) => {
      token = values.token.trim();
      const own = await call('GET', '/token');
      mayWrite = own.scope === 'write';
      reader.textContent = mayWrite ? '' : `${own.name} may only read`;
      pages.replaceChildren(
        ...Object.keys(PAGES).map((name) => h('button', {type: 'button', onclick: () => open(name)}, name)),
        h('button', {type: 'button', onclick: () => signIn()}, 'Sign out'),
      );
      await open('Overview');
    }),
  );
  page.querySelector('input')?.focus();
}

page.addEventListener('click', onlyFirstClick, {capture: true});
signIn();
