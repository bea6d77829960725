/** Shows the page's call until it ends: on its screen, or as a bar while the user chats. */

/** @import {CallSession} from '../../call/session.js' */

import {showFailure} from '../../call/phone.js';
import {t} from '../../i18n/texts.js';
import {announce} from '../../lib/dom.js';
import {nameText} from '../../state/names.js';
import {toast} from '../../widgets/toast.js';
import {CallBar} from './bar.js';
import {othersIn, problemsOf, waitingText, warningsOf} from './people.js';
import {CallScreen} from './screen.js';

/** Time between two updates of the duration, milliseconds. */
const CLOCK_INTERVAL = 500;

export class CallView {
  /** @type {CallScreen | CallBar | undefined} */
  #shown;
  /**
   * The names of the others, by device, as a screen reader was last told.
   * @type {Map<string, string>}
   */
  #announced = new Map();
  #announcedWait = '';
  /** @type {string[]} */
  #warnings = [];
  #clock = setInterval(() => this.#shown?.render(), CLOCK_INTERVAL);
  #unsubscribe;

  /** @param {CallSession} session */
  constructor(session) {
    this.session = session;
    this.#unsubscribe = session.changed.subscribe(() => (session.end ? this.#close() : this.#render()));
  }

  expand() {
    if (this.#shown instanceof CallScreen) return;
    this.#shown?.close();
    const screen = (this.#shown = new CallScreen(this.session));
    screen.dialog.addEventListener('close', () => {
      if (this.#shown === screen) this.#shown = new CallBar(this.session, () => this.expand());
    });
  }

  #render() {
    this.#shown?.render();
    this.#warn();
    const before = this.#announced;
    const now = new Map(othersIn(this.session).map(({device, name}) => [device, nameText(name)]));
    const wait = waitingText(this.session);
    const news = [
      ...[...now].filter(([device]) => !before.has(device)).map(([, who]) => t('call.joined', {who})),
      ...[...before].filter(([device]) => !now.has(device)).map(([, who]) => t('call.left', {who})),
      ...(wait === this.#announcedWait ? [] : [wait || t('call.connected')]),
    ].join(' ');
    this.#announced = now;
    this.#announcedWait = wait;
    if (!news) return;
    if (this.#shown instanceof CallScreen) this.#shown.announce(news);
    else announce(news);
  }

  /** The bar has room only for the beginning of one warning, and hides that from screen readers. */
  #warn() {
    const warnings = warningsOf(this.session);
    const added = warnings.filter((text) => !this.#warnings.includes(text));
    this.#warnings = warnings;
    if (added.length > 0 && this.#shown instanceof CallBar) toast(added.join(' '));
  }

  #close() {
    const {end, target, own, connectedAt} = this.session;
    clearInterval(this.#clock);
    this.#unsubscribe();
    this.#shown?.close();
    this.#shown = undefined;
    const [problem] = problemsOf(this.session);
    // The other side may have given up first.
    const hasFailed = connectedAt === undefined && (end === 'lost' || (end === 'ended' && problem));
    if (hasFailed) showFailure(target, problem ?? t('call.end.unconnected'));
    else if (end && end !== 'left') toast(t(`call.end.${end}`, {who: nameText(target.name)}));
    else if (own) announce(t('call.end.ended'));
  }
}
