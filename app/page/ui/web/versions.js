/** Installs the service worker, which keeps the files of the app, and offers its later versions. */

import {t} from '../i18n/texts.js';
import {reload} from '../lib/reload.js';
import {scriptUrl} from '../lib/script-url.js';
import {isOwnWorker} from '../lib/site.js';
import {showInstead} from '../screens/instead.js';
import {isBusy, leavingRefused} from '../state/accounts.js';
import {toast} from '../widgets/toast.js';
import {storeUnsent} from './leaving.js';
import {retryButton} from './refusals.js';

/** Marks in `sessionStorage` the reload after an installation. */
const RELOADED = 'installed';
/** Maximum time that the next version gets to take over, milliseconds. It waits for files that are being read. */
const ACTIVATION_TIME = 10_000;

/** Resolves with whether the service worker has served this page. If not, it is installed, and the page reloads. */
export async function checkInstalled() {
  const hasReloaded = sessionStorage.getItem(RELOADED) !== null;
  sessionStorage.removeItem(RELOADED);
  if (isOwnWorker(navigator.serviceWorker.controller)) return true;
  showInstead(t('start.loading'), t('start.loading.about'));
  // A browser that bypasses service workers would reload for ever.
  if (!hasReloaded && (await register('./').catch(() => null))) {
    sessionStorage.setItem(RELOADED, '');
    // From now on all files come from one checked version, with our headers.
    reload();
  } else {
    showInstead(t('start.failed'), t('start.failed.about'), retryButton());
  }
  return false;
}

/**
 * Resolves when the service worker is active for a scope. Rejects if it cannot be installed.
 * @param {string} scope
 */
export async function register(scope) {
  const registration = await navigator.serviceWorker.register(scriptUrl('service-worker.js'), {scope});
  const worker = registration.active ?? registration.waiting ?? registration.installing;
  while (worker?.state !== 'activated') {
    if (!worker || worker.state === 'redundant') throw new Error(t('start.failed'));
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, {once: true}));
  }
  return registration;
}

/**
 * Offers a version that waits, and looks for one whenever the app is shown again.
 * @param {Promise<unknown>} moved Ends the offers. An update would change the files of the tab that runs the app now.
 */
export async function followUpdates(moved) {
  const registration = await navigator.serviceWorker.ready;
  let hasMoved = false;
  void moved.then(() => (hasMoved = true));
  const offer = () => {
    if (registration.waiting && !hasMoved)
      toast(t('update.ready'), {label: t('update'), run: () => update(registration)});
  };
  const watch = () => registration.installing?.addEventListener('statechange', offer);
  registration.addEventListener('updatefound', watch);
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) return;
    offer();
    // It fails without a network.
    registration.update().catch(() => undefined);
  });
  watch();
  offer();
}

/** @param {ServiceWorkerRegistration} registration */
async function update(registration) {
  if (isBusy()) return leavingRefused.emit();
  await storeUnsent();
  if (!registration.waiting) return reload();
  navigator.serviceWorker.addEventListener('controllerchange', reload);
  registration.waiting.postMessage('activate');
  setTimeout(reload, ACTIVATION_TIME);
}
