// @ts-check
/** Objects of the JSON-RPC. `docs/integrate/json-output.md` describes them; here stands what the page uses. */

/**
 * @typedef {object} Attachment
 * @property {number} number
 * @property {string} name
 * @property {string} media_type
 * @property {number} size
 * @property {number} [width]
 * @property {number} [height]
 * @property {number} [duration_ms]
 * @property {boolean} [voice]
 * @property {string} [waveform]
 * @property {boolean} [once]
 * @property {boolean} [preview]
 * @property {number} [expires]
 */

/** @typedef {{name: string, address: string | null}} ShownName */

/** @typedef {{reaction: string, alias: string | null, account: string}} Reaction */

/**
 * @typedef {object} Message
 * @property {number} local
 * @property {string | null} id
 * @property {string | null} room
 * @property {string | null} room_name
 * @property {string | null} peer
 * @property {string | null} [peer_account]
 * @property {string | null} sender
 * @property {ShownName | null} [sender_shown]
 * @property {string | null} account
 * @property {'in' | 'out'} direction
 * @property {number} sent
 * @property {number | null} [written]
 * @property {number} [tie_break]
 * @property {string | null} text
 * @property {Attachment[]} [files]
 * @property {'queued' | 'sealed' | 'accepted' | 'failed' | 'received' | 'undecryptable'} state
 * @property {string | null} reason
 * @property {boolean} unread
 * @property {'text' | 'room'} kind
 * @property {Record<string, any> | null} [news]
 * @property {{id: string, message: {local: number, sender: string | null, account: string | null, text: string | null, deleted: boolean} | null} | null} [answers]
 * @property {Reaction[]} [reactions]
 * @property {boolean} [mentioned]
 * @property {boolean} [forwarded]
 * @property {number | null} [edited]
 * @property {number | null} [deleted]
 * @property {boolean} [pinned]
 * @property {boolean} [starred]
 * @property {number | null} [timer]
 * @property {number | null} [expires]
 * @property {number | null} [muted_until]
 * @property {boolean} [imported]
 * @property {{people: number, delivered: number, read: number} | null} [receipts]
 */

/**
 * @typedef {object} Room
 * @property {string} room
 * @property {'direct' | 'group' | 'announcement'} kind
 * @property {'founding' | 'active' | 'waiting' | 'broken' | 'left' | 'removed'} state
 * @property {string | null} reason
 * @property {{alias: string | null, account: string} | null} peer
 * @property {string | null} name
 * @property {number} members
 * @property {number} unread
 * @property {Message | null} last
 * @property {number | null} last_seen
 * @property {number | null} muted_until
 * @property {boolean} archived
 * @property {boolean} marked_unread
 * @property {string | null} draft
 */

/** @typedef {{alias: string, account: string, shown?: ShownName | null, role: 'member' | 'admin' | 'owner', home: string, devices: number, own: boolean, leaving: boolean}} Member */

/** @typedef {Room & {description: string, has_picture: boolean, picture?: string, rules: {write: string, add: string, change: string, banned: {alias: string | null, account: string}[]} | null, people: Member[], changes: Record<string, any>[]}} RoomDetails */

/**
 * A person or a group that can have a picture.
 * @typedef {object} Pictured
 * @property {string} key An alias, or the id of a room.
 * @property {string} name
 * @property {string} [picture] The small version, base64url.
 * @property {boolean} [own] Whether it is this account.
 */

/** @typedef {{alias: string, account: string, room: string, kind: string, received: number, verified: boolean, waiting: number, people: any[]}} ContactRequest */

/** @typedef {{alias: string, account: string, standing: string, name: string | null, note: string | null, shown?: ShownName | null, status: string | null, proof: string}} Person */

/** @typedef {{alias: string, account: string, device: string, domain: string, relay_url: string, restored: number | null, revoked?: number | null}} Identity */

export {};
