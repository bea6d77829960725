/** Roles in a group. They decide only what the page offers; the hub enforces the rules. */

/** @import {Role} from '#api' */

/** @type {Role[]} */
export const RANKS = ['member', 'admin', 'owner'];

/**
 * @param {Role} role
 * @param {Role} required
 */
export const hasRole = (role, required) => RANKS.indexOf(role) >= RANKS.indexOf(required);

/**
 * Returns whether a role may change the rules and the bans of a group.
 * @param {Role} role
 * @param {{change: Role}} rules
 */
export const mayGovern = (role, rules) => hasRole(role, 'admin') && hasRole(role, rules.change);

/**
 * Returns whether somebody with one role may remove or ban somebody with another.
 * @param {Role} actor
 * @param {Role} target
 */
export const mayRemove = (actor, target) => actor === 'owner' || (actor === 'admin' && target === 'member');
