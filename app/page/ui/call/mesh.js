/** The links of a call, one for each peer. They follow the program's snapshot, which alone decides who is in it. */

/** @import {Peer} from '../state/calls.js' */
/** @import {Signalling, Tracks} from './link.js' */
/** @import {Status} from './status.js' */

import {Link} from './link.js';

/** @typedef {{tracks: Tracks, status: Omit<Status, 'hears'>}} Own */

export class Mesh {
  /**
   * By device.
   * @type {Map<string, Link>}
   */
  links = new Map();
  /** @type {Own | undefined} */
  #own;
  #signalling;
  #onChange;

  /**
   * @param {Signalling} signalling
   * @param {() => void} onChange The state of a link, or what arrives over it, has changed.
   */
  constructor(signalling, onChange) {
    this.#signalling = signalling;
    this.#onChange = onChange;
  }

  /** The statuses of the connected peers, by device. */
  get statuses() {
    return new Map(
      [...this.links].flatMap(([device, {isConnected, status}]) => (isConnected && status ? [[device, status]] : [])),
    );
  }

  /**
   * Opens, updates and closes links. One that the snapshot lacks is closed before this returns.
   * @param {Peer[]} peers
   */
  follow(peers) {
    const plans = new Map(peers.map(({device, link}) => [device, link]));
    for (const [device, link] of this.links) {
      if (plans.get(device)?.number === link.number) continue;
      link.close();
      this.links.delete(device);
    }
    for (const [device, plan] of plans) {
      if (!plan) continue;
      const link = this.links.get(device) ?? new Link(plan, this.#signalling, () => this.#onLinkChange());
      this.links.set(device, link);
      link.follow(plan);
    }
    this.#sendAll();
  }

  /**
   * Sets what all links send, now and later.
   * @param {Own} own
   */
  send(own) {
    this.#own = own;
    this.#sendAll();
  }

  /** Replaces the links that are not connected. After a change of network, their candidates are useless. */
  retry() {
    for (const link of this.links.values()) if (!link.isConnected) link.fail();
  }

  #onLinkChange() {
    this.#sendAll();
    this.#onChange();
  }

  #sendAll() {
    if (!this.#own) return;
    const hears = [...this.links].filter(([, link]) => link.isConnected).map(([device]) => device);
    const outgoing = {tracks: {...this.#own.tracks}, peers: this.links.size, status: {...this.#own.status, hears}};
    for (const link of this.links.values()) link.send(outgoing);
  }
}
