/** Faults of a call that only the statuses of the peers reveal. */

/** @import {Status} from './status.js' */

/** Time for which a fault must last, milliseconds. Each join and each commit causes a short one. */
const GRACE = 10_000;

/** Finds the faults that last. */
export class Troubles {
  /** Whether a peer knows a later epoch of the room. This device may then be missing a removal. */
  isBehind = false;
  /**
   * Pairs of devices that this one hears, but that do not hear each other.
   * @type {[string, string][]}
   */
  apart = [];
  /**
   * When each current fault was first seen.
   * @type {Map<string, number>}
   */
  #since = new Map();

  /**
   * @param {Map<string, Status>} statuses Those of the connected peers, by device.
   * @param {number} epoch
   * @param {number} now Milliseconds.
   */
  review(statuses, epoch, now) {
    const earlier = this.#since;
    this.#since = new Map();
    const lasts = (/** @type {string} */ fault) => {
      const since = earlier.get(fault) ?? now;
      this.#since.set(fault, since);
      return now - since >= GRACE;
    };
    const peers = [...statuses];
    this.isBehind = peers.some(([, status]) => status.epoch > epoch) && lasts(`epoch ${epoch}`);
    this.apart = [];
    for (const [index, [one, {hears}]] of peers.entries()) {
      for (const [other, status] of peers.slice(index + 1)) {
        const isApart = !hears.includes(other) || !status.hears.includes(one);
        if (isApart && lasts(`${one} ${other}`)) this.apart.push([one, other]);
      }
    }
  }
}
