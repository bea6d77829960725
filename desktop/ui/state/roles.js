/** Roles in a group. They decide only what the page offers; the hub enforces the rules. */

/** @import {RoomMember, Role} from '#api' */

/** @type {Role[]} */
const RANKS = ['member', 'admin', 'owner'];

/** @param {RoomMember[]} members */
export const ownRole = (members) => members.find((member) => member.own)?.role ?? 'member';

/**
 * @param {Role} role
 * @param {Role} required
 */
export const hasRole = (role, required) => RANKS.indexOf(role) >= RANKS.indexOf(required);

/**
 * Returns whether somebody with one role may remove or ban somebody with another.
 * @param {Role} actor
 * @param {Role} target
 */
export const mayRemove = (actor, target) => actor === 'owner' || (actor === 'admin' && target === 'member');
