/**
 * Starts the page, and shows the first run or the chats.
 *
 * The folders are layers. Each imports only from those below it:
 *
 *     web/                   what only the web app has: its start, notifications, updates
 *     screens/               what fills the window
 *     timeline/, composer/   the two halves of an open chat
 *     call/                  the sound, the pictures and the connections of a call
 *     widgets/               elements that several screens use
 *     state/                 what the screens show, without the DOM
 *     api/, i18n/            the program's methods and events; texts and formats
 *     lib/                   helpers that know nothing of Posthouse
 */

import {codeOf} from './api/call-error.js';
import {call, connect, connectionClosed, on, reportView, restarted, session} from './api/connection.js';
import {openSocket} from './api/socket.js';
import {t} from './i18n/texts.js';
import {followDays} from './lib/days.js';
import {closestTo} from './lib/dom.js';
import {isWeb} from './lib/form.js';
import {hideInputMethodKeys} from './lib/input-method.js';
import {reload} from './lib/reload.js';
import {accountRail, onAccountKey} from './screens/account-rail.js';
import {endCalls, showCalls} from './screens/call/calls.js';
import {showInstead} from './screens/instead.js';
import {NewsBanner, openWantedNews} from './screens/news-banner.js';
import {applyLanguage, applySettings} from './screens/settings/apply.js';
import {Shell} from './screens/shell.js';
import {isBrowserSupported} from './screens/start-failure.js';
import {supportThumbs} from './screens/thumbs.js';
import {followAccount, wordsWanted} from './state/account.js';
import {addAccount, followAccounts, isBusy, leavingAccount, leavingRefused} from './state/accounts.js';
import {isInCall} from './state/calls.js';
import {erasure, takeOutcome} from './state/erasure.js';
import {errorText} from './state/error-text.js';
import {forgetInvitation, invitationIn, keepInvitation, keptInvitation} from './state/invitation.js';
import {followRequesters} from './state/requesters.js';
import {button} from './widgets/controls.js';
import {attempt, toast} from './widgets/toast.js';

// `loader.js` shows the screen for this and any other error of the start.
if (!isBrowserSupported()) throw new Error('the browser is too old');

// To check it, Edge may send what is typed to Microsoft.
document.body.spellcheck = !navigator.userAgent.includes('Edg/');

/** Codes of the notices that are shown to the user. */
const SHOWN_NOTICES = ['account-changed', 'relay-contradicted', 'clock-off'];
/** Time that the last calls get before the window closes, milliseconds. */
const CLOSE_DELAY = 100;

const root = /** @type {HTMLElement} */ (document.getElementById('app'));
const web = isWeb ? await import('./web/start.js') : null;
let isVaultOpen = false;
/** Whether this page has shown chats. It can do so only once. */
let hasShownChats = false;
/** @type {Shell | undefined} */
let shell;
/** @type {import('./screens/first-run/first-run.js').FirstRun | undefined} */
let firstRun;
const newsBanner = new NewsBanner(() => shell);

/**
 * Shows the screen for the state of the vault.
 * @returns {Promise<void>}
 */
async function showPhase() {
  const [status] = await Promise.all([call('desktop.status'), accountsLoaded]);
  // The recovery phrase of a new account waits in its vault. If that does not open, the next status says why.
  if (status.phase === 'words') return call('setup.words_later').then(showPhase, showPhase);
  await applySettings(status.settings);
  if (!document.querySelector('.account-rail')) root.before(accountRail());
  // Both the step that has opened the vault and the event `vault-opened` lead here.
  if (isVaultOpen && status.phase === 'open') return;
  if (hasShownChats && status.phase === 'open') return reload();
  root.classList.remove('in-chat');
  isVaultOpen = status.phase === 'open';
  if (isVaultOpen) {
    await showChats();
  } else {
    const {FirstRun} = await import('./screens/first-run/first-run.js');
    firstRun ??= new FirstRun(root, showPhase);
    await firstRun.show(status);
  }
  document.documentElement.dataset.ready = status.phase;
}

async function showChats() {
  try {
    await followAccount();
  } catch (error) {
    return showUnreadable(error);
  }
  followRequesters();
  shell = new Shell(root);
  shell.chatShown.subscribe(() => newsBanner.review());
  showCalls();
  hasShownChats = true;
  // Runs after the frame that shows the list.
  requestAnimationFrame(() => setTimeout(() => performance.mark('shown')));
  offerInvitation();
  if (session.show) await shell.openTarget(session.show);
  await openWantedNews(shell);
  await web?.extendShell(shell);
  shell?.openWaitingLink();
}

/** Offers another account to somebody who has opened an invitation although they have one. */
function offerInvitation() {
  const invitation = keptInvitation();
  if (!invitation) return;
  forgetInvitation();
  const run = () => {
    keepInvitation(invitation);
    return attempt(addAccount);
  };
  toast(t('invite.other'), {label: t('accounts.add'), run});
}

/** Takes the invitation from the link with which the desktop app was opened, if it has one. */
function readStartLink() {
  const invitation = invitationIn(session.show);
  if (invitation === undefined) return;
  keepInvitation(invitation);
  session.show = null;
}

async function showWords() {
  const {saveRecoveryPhrase} = await import('./screens/settings/recovery-phrase.js');
  await saveRecoveryPhrase();
}

async function onVaultClosed() {
  // During a call, the browser would ask whether to reload.
  endCalls();
  if (!isVaultOpen || erasure.isRunning) return;
  // The reload removes all chats from the page's memory.
  if (!isWeb) return reload();
  // Here it would end the program, which alone knows why the vault has closed.
  isVaultOpen = false;
  removeChats();
  const {phase, protection} = await call('desktop.status');
  // After a lock nothing may stay in memory, and a reload after the passphrase would lock the vault again.
  if (phase === 'locked' && protection === 'passphrase') reload();
  else await showPhase();
}

/** The worker of the web app may come back in another phase. */
async function onRestarted() {
  const {ready} = document.documentElement.dataset;
  if (!ready || (await call('desktop.status')).phase === ready) return;
  await (isVaultOpen ? onVaultClosed() : showPhase());
}

function removeChats() {
  endCalls();
  // This ends a recording.
  shell?.closeChat();
  shell = undefined;
  newsBanner.dismiss();
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
}

/** @param {unknown} error */
function showUnreadable(error) {
  // A `listen` of an earlier version has the vault open, and does not know the request.
  const reason = codeOf(error) === 'malformed' ? t('program.outdated') : errorText(error);
  const retry = button(t('message.retry'), reload, 'main');
  showInstead(t('chats.unreadable'), reason, retry);
}

/**
 * Opens a link in the user's own browser. This window has a separate profile, without the user's logins.
 * @param {MouseEvent} event
 */
async function openExternalLink(event) {
  const link = closestTo(event, 'a[target=_blank]');
  if (isWeb || !(link instanceof HTMLAnchorElement)) return;
  event.preventDefault();
  const {opened} = await call('desktop.open_link', {text: link.getAttribute('href') ?? ''});
  if (!opened) open(link.href, '_blank', 'noopener,noreferrer');
}

/** Stores what the user has begun to write, before the page ends. */
function storeUnsent() {
  shell?.close();
}

hideInputMethodKeys();
supportThumbs();
followDays();
document.body.addEventListener('click', openExternalLink);
document.addEventListener('keydown', (event) => shell?.onKey(event));
for (const type of ['focus', 'blur']) addEventListener(type, () => reportView({focused: document.hasFocus()}));
// A new address of the program differs only in its fragment, for which the browser loads nothing.
addEventListener('hashchange', () => location.hash && reload());
addEventListener('beforeunload', (event) => isBusy() && event.preventDefault());
addEventListener('pagehide', storeUnsent);
addEventListener('pagehide', endCalls);
document.addEventListener('keydown', onAccountKey);
leavingAccount.subscribe(storeUnsent);
leavingAccount.subscribe(endCalls);
wordsWanted.subscribe(showWords);
leavingRefused.subscribe(() => toast(t(isInCall() ? 'call.busy' : 'draft.busy')));
// Otherwise the browser opens a file that is dropped beside the chat.
for (const type of /** @type {const} */ (['dragover', 'drop'])) {
  addEventListener(type, (event) => {
    const hasFiles = event.dataTransfer?.types.includes('Files');
    if (hasFiles && !closestTo(event, 'input[type=file]')) event.preventDefault();
  });
}

on('vault-closed', onVaultClosed);
// Any call can be on its way when the vault closes. The screen that wanted its answer is gone then.
addEventListener('unhandledrejection', (event) => {
  if (event.reason?.code === 'vault-closed') event.preventDefault();
});
restarted.subscribe(() => onRestarted().catch(() => undefined));
on('vault-opened', () => !isVaultOpen && document.documentElement.dataset.ready && showPhase());
on('notice', ({code, detail}) => SHOWN_NOTICES.includes(code) && toast(detail));
on('close-window', () => {
  if (isBusy()) return;
  storeUnsent();
  setTimeout(() => close(), CLOSE_DELAY);
});
connectionClosed.subscribe(({end, cause}) => {
  removeChats();
  document.querySelector('.account-rail')?.remove();
  if (web) web.showEnd(end, cause);
  else showInstead(t('program.gone'), t('program.start'));
});

await applyLanguage(null);
await (web ? web.startWebApp() : connect(openSocket));
readStartLink();
reportView({focused: document.hasFocus()});
const accountsLoaded = followAccounts();
await showPhase();
const outcome = takeOutcome();
if (outcome) toast(outcome);
