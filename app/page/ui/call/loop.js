/** A call from this page to itself through the user's relay, with the same links as any other call. */

/** @import {LinkPlan} from '../state/calls.js' */
/** @import {Tracks} from './link.js' */

import {Link} from './link.js';

export class Loop {
  hasFailed = false;
  #links;

  /**
   * @param {LinkPlan['ice_servers']} servers
   * @param {() => void} onChange
   */
  constructor(servers, onChange) {
    /** @type {LinkPlan[]} */
    const plans = [0, 1].map((number) => ({
      number,
      offers: number === 0,
      relay_only: true,
      ice_servers: servers,
      description: null,
      candidates: [],
    }));
    /** @type {(from: number, change: (plan: LinkPlan) => unknown) => void} */
    const deliver = (from, change) => {
      change(plans[1 - from]);
      this.#links[1 - from].follow(plans[1 - from]);
    };
    /** @type {import('./link.js').Signalling} */
    const signalling = {
      describe: (from, description) => deliver(from, (plan) => (plan.description = description)),
      addCandidates: (from, candidates) => deliver(from, (plan) => plan.candidates.push(...candidates)),
      reconnect: () => (this.hasFailed = true),
    };
    this.#links = plans.map((plan) => new Link(plan, signalling, onChange));
  }

  /** What comes back from the relay. It is `null` while there is no connection. */
  get tracks() {
    return this.#links[1].isConnected ? this.#links[1].tracks : null;
  }

  /** @param {Tracks} tracks */
  send(tracks) {
    const status = {muted: false, paused: false, camera: Boolean(tracks.camera), screen: false, epoch: 0, hears: []};
    this.#links[0].send({tracks: {...tracks}, peers: 1, status});
  }

  close() {
    for (const link of this.#links) link.close();
  }
}
