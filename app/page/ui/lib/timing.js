/** Timers. */

/**
 * Returns a function that calls `run` once it has not been called for `delay` milliseconds.
 * Its `flush` calls `run` at once, and its `cancel` drops a pending call.
 * @param {() => unknown} run
 * @param {number} delay
 * @param {number} [maxDelay] Maximum time from the first call until `run`, if calls keep coming.
 */
export function debounce(run, delay, maxDelay = Infinity) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  let latest = Infinity;
  const schedule = () => {
    clearTimeout(timer);
    latest = Math.min(latest, Date.now() + maxDelay);
    timer = setTimeout(schedule.flush, Math.min(delay, latest - Date.now()));
  };
  schedule.cancel = () => {
    clearTimeout(timer);
    latest = Infinity;
  };
  schedule.flush = () => {
    schedule.cancel();
    run();
  };
  return schedule;
}

/** @param {number} delay Milliseconds. */
export const sleep = (delay) => new Promise((resolve) => setTimeout(resolve, delay));
