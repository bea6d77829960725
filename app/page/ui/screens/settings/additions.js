/** @import {Child} from '../../lib/dom.js' */

/**
 * The rows that the web app adds to pages of the settings.
 * @type {Partial<Record<'notifications' | 'about', () => Child | Promise<Child>>>}
 */
export const additions = {};
