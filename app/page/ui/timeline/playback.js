/** The one sound that plays. It belongs to the window and not to a message's element, so it outlasts the chat. */

/** @import {Attachment, MessageView} from '#api' */

import {callQuietly, connectionClosed, on} from '../api/connection.js';
import {fileUrl} from '../api/files.js';
import {readHistory} from '../api/history.js';
import {h} from '../lib/dom.js';
import {Signal} from '../lib/signal.js';
import {chats} from '../state/account.js';
import {isAudio} from '../state/files.js';
import {FileError} from '../widgets/file-error.js';

/** Speeds of voice messages, per cent. Music keeps its own. */
const SPEEDS = [100, 150, 200];
/** Maximum number of sounds whose position is kept while another one plays. */
const MAX_POSITIONS = 100;

/** @typedef {{message: MessageView, file: Attachment}} Sound */

/**
 * Identifies a sound, whichever version of its message it has.
 * @param {Sound} sound
 */
export const keyOf = ({message, file}) => `${message.local}/${file.number}`;

class Playback {
  audio = h('audio');
  /**
   * The sound that plays or is paused.
   * @type {Sound | null}
   */
  current = null;
  speed = SPEEDS[0];
  /** Says that the sound, its state, its position or the speed has changed. */
  changed = new Signal();
  /**
   * Where the user has left other sounds, seconds.
   * @type {Map<string, number>}
   */
  #positions = new Map();

  constructor() {
    const {audio} = this;
    for (const type of ['play', 'pause', 'timeupdate', 'durationchange'])
      audio.addEventListener(type, () => this.changed.emit());
    audio.addEventListener('playing', () => this.#error?.clear());
    audio.addEventListener('ended', () => this.#playNext());
    audio.addEventListener('error', () => {
      audio.pause();
      void this.#error?.diagnose();
    });
    document.addEventListener('play', pauseOthers, {capture: true});
    connectionClosed.subscribe(() => this.stop());
    on('marked', ({message}) => message.deleted && this.#stopIfAmong([message.local]));
    on('disappeared', ({messages}) => this.#stopIfAmong(messages));
    // No event names the messages that the user deletes, or that go with their chat.
    chats.changed.subscribe(() => this.#stopIfGone());
  }

  /** @param {Sound} sound */
  isCurrent(sound) {
    return this.current !== null && keyOf(this.current) === keyOf(sound);
  }

  /**
   * Returns whether a sound plays, and its position and length in seconds.
   * @param {Sound} sound
   */
  stateOf(sound) {
    const stated = (sound.file.duration_ms ?? 0) / 1000;
    if (!this.isCurrent(sound)) {
      return {isPlaying: false, position: this.#positions.get(keyOf(sound)) ?? 0, length: stated};
    }
    const {paused, currentTime, duration} = this.audio;
    return {isPlaying: !paused, position: currentTime, length: stated || (Number.isFinite(duration) ? duration : 0)};
  }

  /**
   * Plays a sound in the place of any other, or pauses it.
   * @param {Sound} sound
   */
  toggle(sound) {
    if (this.stateOf(sound).isPlaying) return this.audio.pause();
    if (!this.isCurrent(sound) || this.audio.error) this.#load(sound);
    // A failure also fires an `error` event.
    this.audio.play().catch(() => undefined);
  }

  /**
   * @param {Sound} sound
   * @param {number} position Seconds.
   */
  seek(sound, position) {
    if (this.isCurrent(sound)) this.audio.currentTime = position;
    else this.#keepPosition(sound, position);
    this.changed.emit();
  }

  /** Changes to the next speed, which the program remembers. */
  nextSpeed() {
    this.useSpeed(SPEEDS[(SPEEDS.indexOf(this.speed) + 1) % SPEEDS.length]);
    callQuietly('desktop.settings', {voice_speed: this.speed});
  }

  /** @param {number} speed Per cent. */
  useSpeed(speed) {
    if (SPEEDS.includes(speed)) this.speed = speed;
    this.audio.playbackRate = this.current?.file.voice ? this.speed / 100 : 1;
    this.changed.emit();
  }

  stop() {
    this.current = null;
    this.audio.removeAttribute('src');
    this.audio.load();
    this.changed.emit();
  }

  get #error() {
    return this.current && new FileError(this.current.message, this.current.file);
  }

  /** @param {Sound} sound */
  #load(sound) {
    if (this.current && !this.audio.ended) this.#keepPosition(this.current, this.audio.currentTime);
    this.current = sound;
    this.audio.src = fileUrl(sound.message, sound.file);
    this.audio.currentTime = this.#positions.get(keyOf(sound)) ?? 0;
    this.#positions.delete(keyOf(sound));
    this.useSpeed(this.speed);
  }

  /**
   * @param {Sound} sound
   * @param {number} position
   */
  #keepPosition(sound, position) {
    this.#positions.set(keyOf(sound), position);
    if (this.#positions.size > MAX_POSITIONS) this.#positions.delete([...this.#positions.keys()][0]);
  }

  /** Goes on if a voice message directly follows the one that has ended. */
  async #playNext() {
    const ended = this.current;
    const [message] = (ended?.file.voice && (await readOne(ended.message, {after: ended.message.local}))) || [];
    if (this.current !== ended || !this.audio.ended) return;
    const file = message?.files?.find((file) => file.voice && isAudio(file));
    if (!message || message.deleted || !file) return this.stop();
    this.toggle({message, file});
    const chat = chats.find(message.chat ?? '');
    if (chat && message.unread) await chats.markRead(chat, [message]);
  }

  /** @param {number[]} locals */
  #stopIfAmong(locals) {
    if (this.current && locals.includes(this.current.message.local)) this.stop();
  }

  async #stopIfGone() {
    if (!this.current) return;
    const {message} = this.current;
    const [found] = await readOne(message, {from: message.local});
    if (found?.local !== message.local || found.deleted) this.#stopIfAmong([message.local]);
  }
}

/**
 * Pauses all but the player that has started. The viewer and the recorder have their own. A call is no player.
 * @param {Event} event
 */
function pauseOthers({target}) {
  if (target instanceof HTMLMediaElement && target.srcObject) return;
  for (const tag of /** @type {const} */ (['audio', 'video']))
    for (const player of document.querySelectorAll(tag)) if (player !== target && !player.srcObject) player.pause();
}

/**
 * Reads one message of the chat of another. A chat that cannot be read has none.
 * @param {MessageView} message
 * @param {{after?: number, from?: number}} start
 */
const readOne = (message, start) => readHistory({with: message.chat ?? '', ...start, limit: 1}).catch(() => []);

export const playback = new Playback();
