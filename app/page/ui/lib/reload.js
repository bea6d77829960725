/** Reloads the page. */

/** Time after which a page that is still there was kept by its user, milliseconds. */
const RELOAD_TIME = 10_000;

/** A step in the history cancels a reload, and each layer that closes takes one. So the reload is repeated then. */
export function reload() {
  addEventListener('popstate', reload, {signal: AbortSignal.timeout(RELOAD_TIME)});
  location.reload();
}
