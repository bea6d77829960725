/** What people do in the scripts about calls. */

import {hasShown, hears, installProbe, isIdle} from './call-probe.mjs';

/** Maximum time until a call rings or ends by itself, milliseconds. */
const TIMEOUT = 90_000;

/** Opens the windows of people who have enrolled. Each gets the probe, with their index as its `number`. */
export async function enterAll(people, options = {}) {
  await Promise.all(
    people.map(async (person, number) => {
      await person.enter(options);
      // Several people's encoders share the cores of one machine.
      person.page.setDefaultTimeout(TIMEOUT);
      await installProbe(person.page, (person.number = number));
      await keepOnThisMachine(person.page);
    }),
  );
}

/**
 * Lets a link that may be direct do without relays. Otherwise the browser would also try to reach the peer's relayed
 * address by itself, and so send packets into the network around the test.
 */
export async function keepOnThisMachine(page) {
  const inPage = () => {
    window.RTCPeerConnection = class extends window.RTCPeerConnection {
      constructor(configuration) {
        const isDirect = configuration.iceTransportPolicy === 'all';
        super(isDirect ? {...configuration, iceServers: []} : configuration);
        this.isDirect = isDirect;
      }

      setRemoteDescription({type, sdp}) {
        return super.setRemoteDescription({type, sdp: this.isDirect ? sdp.replaceAll(/.* typ relay.*\r\n/g, '') : sdp});
      }

      async addIceCandidate(found) {
        if (!this.isDirect || !found.candidate.includes(' typ relay')) await super.addIceCandidate(found);
      }
    };
  };
  await page.addInitScript(inPage);
  await page.evaluate(inPage);
}

export const ringOf = ({page}) => page.getByRole('alertdialog');
export const screenOf = ({page}) => page.locator('dialog.call[open]');

/** Presses a button on the screen of a call. */
export const press = (person, name) => screenOf(person).getByRole('button', {name, exact: true}).click();

/** Calls the open chat. `kind` is the label of a button, which a narrow window has in a menu. */
export async function dial({page}, kind = 'Voice call') {
  const head = page.locator('.head');
  const isNarrow = page.viewportSize().width <= 480;
  await head.getByRole('button', {name: isNarrow ? 'Call' : kind, exact: true}).click();
  if (isNarrow) await page.getByRole('menuitem', {name: kind}).click();
}

/** Waits until a call rings, and presses one of its buttons. */
export const answer = (person, name = 'Accept') =>
  ringOf(person).getByRole('button', {name, exact: true}).click({timeout: TIMEOUT});

/** Waits until each of some people hears all the others, and nobody else. */
export async function hearEachOther(...people) {
  const othersOf = (person) => people.filter((other) => other !== person).map(({number}) => number);
  await Promise.all(people.map((person) => hears(person.page, othersOf(person))));
}

/** Waits for a toast, and removes it. */
export const isTold = ({page}, text) => hasShown(page, text, TIMEOUT);

/** Waits until nothing of a call is left for some people: no screen, no device and no connection. */
export async function areOut(...people) {
  for (const {page} of people) {
    await page.locator('.call, .call-bar, .ring').first().waitFor({state: 'detached', timeout: TIMEOUT});
    await isIdle(page);
  }
}

/** Ends a direct call. */
export async function hangUp(person, other) {
  await Promise.all([press(person, 'End call'), isTold(other, 'The call has ended')]);
  await areOut(person, other);
}

/** Turns "Only through my relay" on or off. */
export async function usePrivateCalls(person, isOn = true) {
  await person.settings('Calls');
  await person.page.getByLabel('Only through my relay').setChecked(isOn);
  await person.dismiss();
}
