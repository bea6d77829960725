/** Whether the page is the web app, whose program is a worker. Otherwise `posthouse-desktop` serves it. */
export const isWeb = globalThis.document?.documentElement.dataset.form === 'web';
