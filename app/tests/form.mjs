/** The people of the scripts that serve both forms of the client. `FORM` is `desktop`, `phone` or `firefox`. */

import {Person as Desktop, step} from './stage.mjs';

const FORMS = {
  desktop: async () => Desktop,
  phone: async () => (await import('./phone.mjs')).Phone,
  firefox: async () => (await import('./phone.mjs')).FirefoxPhone,
};

export const Person = await FORMS[process.env.FORM ?? 'desktop']();

/** Returns the value for this form. */
export const byForm = ({desktop, phone}) => (Person === Desktop ? desktop : phone);

/** Runs a step that has no meaning on a phone, for the given reason. */
export async function desktopStep(name, reason, body) {
  await step(name, Person === Desktop ? body : async () => console.log(`  only on the desktop: ${reason}`));
}
