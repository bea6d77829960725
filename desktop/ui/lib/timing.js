/** Timers. */

/**
 * Returns a function that calls `run` once it has not been called for `delay` milliseconds.
 * Its `flush` calls `run` at once, and its `cancel` drops a pending call.
 * @param {() => unknown} run
 * @param {number} delay
 */
export function debounce(run, delay) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  const schedule = () => {
    clearTimeout(timer);
    timer = setTimeout(run, delay);
  };
  schedule.cancel = () => clearTimeout(timer);
  schedule.flush = () => {
    clearTimeout(timer);
    run();
  };
  return schedule;
}

/** @param {number} delay Milliseconds. */
export const sleep = (delay) => new Promise((resolve) => setTimeout(resolve, delay));
