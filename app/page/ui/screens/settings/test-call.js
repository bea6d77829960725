/** The test call: the user's picture and sound go to their relay, and come back. */

import {call} from '../../api/connection.js';
import {Capture} from '../../call/capture.js';
import {Loop} from '../../call/loop.js';
import {Picture} from '../../call/picture.js';
import {playTone} from '../../call/tones.js';
import {Voices} from '../../call/voices.js';
import {t} from '../../i18n/texts.js';
import {h} from '../../lib/dom.js';
import {readCallSettings} from '../../state/call-settings.js';
import {inCallChanged} from '../../state/calls.js';
import {errorText} from '../../state/error-text.js';
import {button, buttonRow} from '../../widgets/controls.js';
import {isConfirmed, openDialog} from '../../widgets/dialog.js';

/** Time between two updates of the level, milliseconds. */
const LEVEL_INTERVAL = 100;
/** Time after which a forgotten test call ends, milliseconds. It would seem to fail once its ticket has expired. */
const MAX_TIME = 5 * 60_000;

/** Runs a test call in a dialog. Resolves when that has closed. */
export async function runTestCall() {
  const test = new TestCall();
  const dialog = openDialog(t('call.test.title'), [
    test.element,
    buttonRow(
      button(t('call.test.sound'), () => playTone('test', test.speaker)),
      button(t('done'), () => dialog.close(), 'main', {autofocus: true}),
    ),
  ]);
  const unsubscribe = inCallChanged.subscribe(() => dialog.close());
  const timer = setTimeout(() => dialog.close(), MAX_TIME);
  void test.start();
  await isConfirmed(dialog);
  clearTimeout(timer);
  unsubscribe();
  test.close();
}

class TestCall {
  speaker = '';
  #capture = new Capture({microphone: '', camera: ''});
  /** The user's own voice from a speaker would feed back. */
  #voices = new Voices({isSilent: true});
  #picture = new Picture();
  #level = h('progress', {max: 1, value: 0});
  #result = h('p', {}, t('call.test.running'));
  #faults = h('div.error');
  #timer = setInterval(() => (this.#level.value = Math.sqrt(this.#voices.levelOf('') * 3)), LEVEL_INTERVAL);
  /** @type {Loop | undefined} */
  #loop;
  #isClosed = false;
  element = h('div.test-call', {}, [
    this.#picture.element,
    h('label.setting', {}, h('span', {}, t('call.microphone')), this.#level),
    h('div', {role: 'status'}, this.#result, this.#faults),
  ]);

  async start() {
    const report = (/** @type {unknown} */ error) => this.#faults.append(h('p', {}, errorText(error)));
    try {
      const {microphone, camera, speaker} = await readCallSettings();
      this.speaker = speaker;
      this.#capture.chosen = {microphone, camera};
      this.#capture.changed.subscribe(() => this.#render());
      await this.#capture.open('microphone').catch(report);
      await this.#capture.open('camera').catch(report);
      const {ice_servers} = await call('call_servers');
      if (ice_servers.length === 0) throw new Error(t('call.test.no-relay'));
      if (!this.#isClosed) this.#loop = new Loop(ice_servers, () => this.#render());
      this.#render();
    } catch (error) {
      this.#result.hidden = true;
      report(error);
    }
  }

  close() {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#loop?.close();
    this.#capture.close();
    this.#voices.close();
    this.#picture.show(null);
  }

  #render() {
    if (this.#isClosed) return;
    const own = this.#capture.tracks;
    this.#loop?.send(own);
    const returned = this.#loop?.tracks;
    const {microphone, camera} = returned ?? own;
    this.#voices.play(new Map([['', microphone]]));
    this.#picture.show(own.camera && camera);
    const hasFailed = Boolean(this.#loop?.hasFailed);
    this.#result.classList.toggle('error', hasFailed);
    const progress = returned ? 'call.test.passed' : 'call.test.running';
    this.#result.textContent = t(hasFailed ? 'call.test.failed' : progress);
  }
}
