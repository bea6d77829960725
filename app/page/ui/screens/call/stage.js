/** Arranges the people and the shared screens of a call. */

/** @import {CallSession} from '../../call/session.js' */
/** @import {Participant} from './people.js' */

import {h} from '../../lib/dom.js';
import {gridFor} from '../../state/call-grid.js';
import {avatar} from '../../widgets/avatar.js';
import {othersIn, selfIn} from './people.js';
import {Tile} from './tile.js';

export class Stage {
  #screens = new Tiles('screen');
  #people = new Tiles('camera');
  #session;

  /** @param {CallSession} session */
  constructor(session) {
    this.#session = session;
    const {chat, name} = session.target;
    const callee = h('div.call-callee', {}, avatar(chat, name.name, 'huge'));
    this.element = h('div.call-stage', {}, this.#screens.element, this.#people.element, callee);
  }

  render() {
    const [self, others] = [selfIn(this.#session), othersIn(this.#session)];
    const sharing = others.filter(({screen}) => screen);
    const layout = sharing.length > 0 ? 'screen' : (['alone', 'pair'][others.length] ?? 'grid');
    this.element.dataset.layout = layout;
    this.#screens.render(sharing);
    // Beside one other person or none, the user's own tile is only worth its room with a picture.
    this.#people.render(others.length > 1 || self.camera ? [self, ...others] : others);
  }

  close() {
    this.#screens.close();
    this.#people.close();
  }
}

/** A grid of tiles. Each keeps its element, because a new one would flicker. */
class Tiles {
  /** @type {Map<string, Tile>} */
  #tiles = new Map();
  #resizes = new ResizeObserver(() => this.#arrange());
  #source;

  /** @param {'camera' | 'screen'} source */
  constructor(source) {
    this.#source = source;
    this.element = h('div.call-tiles', {class: `${source}s`});
    this.#resizes.observe(this.element);
  }

  /** @param {Participant[]} participants */
  render(participants) {
    const count = this.#tiles.size;
    for (const [device, tile] of this.#tiles) {
      if (participants.some((participant) => participant.device === device)) continue;
      tile.close();
      this.#tiles.delete(device);
    }
    for (const participant of participants) {
      const tile = this.#tiles.get(participant.device) ?? new Tile(this.#source);
      if (!tile.element.parentNode) this.element.append(tile.element);
      this.#tiles.set(participant.device, tile);
      tile.render(participant);
    }
    if (this.#tiles.size !== count) this.#arrange();
  }

  close() {
    this.#resizes.disconnect();
    this.render([]);
  }

  #arrange() {
    const {columns, rows} = gridFor(this.#tiles.size, this.element.getBoundingClientRect());
    this.element.style.setProperty('--columns', String(columns));
    this.element.style.setProperty('--rows', String(rows));
  }
}
