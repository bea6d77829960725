/** Typing notifications, received and sent. */

/** Interval at which a notification is repeated while the user types, milliseconds. */
const REPEAT_INTERVAL = 3000;

/** Who is typing in which room. A notification expires unless it is repeated. */
export class Typists {
  /**
   * By room, then by account.
   * @type {Map<string, Map<string, {name: string, timer: ReturnType<typeof setTimeout>}>>}
   */
  #rooms = new Map();
  #onChange;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  /** @param {string[]} rooms */
  namesIn(rooms) {
    return rooms.flatMap((room) => [...(this.#rooms.get(room)?.values() ?? [])].map(({name}) => name));
  }

  /**
   * @param {string} room
   * @param {string} account
   * @param {string} name
   * @param {number} duration Milliseconds.
   */
  start(room, account, name, duration) {
    this.#remove(room, account);
    const timer = setTimeout(() => this.stop(room, account), duration);
    this.#rooms.set(room, (this.#rooms.get(room) ?? new Map()).set(account, {name, timer}));
    this.#onChange();
  }

  /**
   * @param {string} room
   * @param {string} account
   */
  stop(room, account) {
    if (this.#remove(room, account)) this.#onChange();
  }

  /**
   * @param {string} room
   * @param {string} account
   */
  #remove(room, account) {
    const typists = this.#rooms.get(room);
    clearTimeout(typists?.get(account)?.timer);
    return typists?.delete(account);
  }
}

/** Decides when others are told that the user is typing. */
export class TypingThrottle {
  /** @type {number | null} */
  #lastSent = null;

  /**
   * Returns the notification that is due after a change of the text, if any.
   * @param {string} text
   * @param {number} now Milliseconds.
   * @returns {'typing' | 'stopped' | null}
   */
  next(text, now) {
    if (text === '') {
      const wasTyping = this.#lastSent !== null;
      this.reset();
      return wasTyping ? 'stopped' : null;
    }
    if (this.#lastSent !== null && now - this.#lastSent < REPEAT_INTERVAL) return null;
    this.#lastSent = now;
    return 'typing';
  }

  /** Starts again. A sent message ends the notification for its readers. */
  reset() {
    this.#lastSent = null;
  }
}
