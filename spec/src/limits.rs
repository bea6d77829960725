//! Limits of the protocol, each with its unit. A decoder checks a limit before it allocates memory.

/// Maximum nesting of values in an extension field, levels.
pub const MAX_DEPTH: usize = 16;
/// Maximum number of fields in one record.
pub const MAX_FIELDS: usize = 32;
/// Longest DNS name, bytes (RFC 1035).
pub const MAX_DOMAIN: usize = 253;
/// Longest name part of an alias, bytes.
pub const MAX_ALIAS_NAME: usize = 64;
/// Largest body of a submitted message (an MLS PrivateMessage), bytes.
pub const MAX_BODY: usize = 64 * 1024;
/// Largest commit or Welcome, bytes. Also the largest GroupInfo of a room that is not grown.
pub const MAX_HANDSHAKE: usize = 4 * 1024 * 1024;
/// Largest GroupInfo with its ratchet tree, and largest ratchet tree, bytes.
pub const MAX_GROUP_INFO: usize = 12 * 1024 * 1024;
/// Largest key package, bytes.
pub const MAX_KEY_PACKAGE: usize = 16 * 1024;
/// Largest envelope, bytes, its signature included.
pub const MAX_ENVELOPE: usize = 16 * 1024 * 1024;
/// Largest envelope that relays of every version accept, bytes. Only a single item of a grown room may need a larger one.
pub const BASE_ENVELOPE: usize = 8 * 1024 * 1024;
/// Maximum number of items in one envelope.
pub const MAX_ENVELOPE_ITEMS: usize = 1024;
/// Largest frame of a libp2p request or response, bytes, except for a response with a tree.
pub const MAX_PEER_FRAME: usize = 9 * 1024 * 1024;
/// Largest frame of a response about a room, bytes: a tree with its GroupInfo.
pub const MAX_ROOM_RESPONSE: usize = MAX_GROUP_INFO + 1024 * 1024;
/// Largest WebSocket frame of a relay, bytes.
pub const MAX_CLIENT_FRAME: usize = MAX_HANDSHAKE * 2 + 64 * 1024;
/// Largest delivery that is sent in one frame, or in the response to a peek, bytes.
pub const MAX_WHOLE_DELIVERY: usize = MAX_HANDSHAKE * 2 + 32 * 1024;
/// Largest part of a delivery that is sent in several frames, bytes.
pub const MAX_PUSH_PART: usize = 32 * 1024;
/// Largest WebSocket frame of a client, bytes: a submit with the largest body.
pub const MAX_UP_FRAME: usize = MAX_BODY + 1024;
/// Time within which a client must send its hello on the WebSocket, milliseconds.
pub const SOCKET_HELLO_MS: u64 = 10 * 1000;
/// Interval of a relay's pings on a client's WebSocket, milliseconds.
pub const SOCKET_PING_MS: u64 = 10 * 1000;
/// Time without any frame from the client, pongs included, after which a relay closes the
/// connection, milliseconds.
pub const SOCKET_SILENCE_MS: u64 = 30 * 1000;
/// Largest HTTP request body, bytes: two handshakes in base64.
pub const MAX_HTTP_BODY: usize = 12 * 1024 * 1024;
/// Largest HTTP response body, bytes: a tree with its GroupInfo in base64.
pub const MAX_HTTP_RESPONSE: usize = 18 * 1024 * 1024;
/// Lowest rate at which a large request or response must be transferred, bytes per second.
pub const MIN_TRANSFER_RATE: usize = 16 * 1024;
/// Largest account event, bytes, its signature included.
pub const MAX_EVENT: usize = 4 * 1024;
/// Maximum number of events in an account's chain.
pub const MAX_CHAIN: usize = 4096;
/// Maximum number of events in a proof that devices belong to an account.
pub const MAX_PROOF_EVENTS: usize = 256;
/// Largest chain that a client may register or offer to a relay, bytes.
pub const MAX_OFFERED_CHAIN: usize = 1024 * 1024;
/// Length of a chain from which on only the recovery key may extend it, events.
pub const MAX_DEVICE_CHAIN: usize = 1024;
/// Size of a chain from which on only the recovery key may extend it, bytes.
pub const MAX_DEVICE_CHAIN_BYTES: usize = 256 * 1024;
/// Largest account event that a relay appends, bytes, its signature included.
pub const MAX_APPENDED_EVENT: usize = 1024;
/// Largest manifest, bytes, its signature included.
pub const MAX_MANIFEST: usize = 16 * 1024;
/// Maximum number of addresses in a manifest.
pub const MAX_ADDRESSES: usize = 16;
/// Maximum number of nodes in a manifest.
pub const MAX_NODES: usize = 64;
/// Maximum number of relays that hold mailbags for one relay.
pub const MAX_HOLDERS: usize = 4;
/// Maximum number of circuit relays in a manifest.
pub const MAX_CIRCUITS: usize = 4;
/// Maximum number of devices in a call.
pub const MAX_CALL_DEVICES: usize = 8;
/// Maximum number of links that a device keeps, including those to devices that are about to leave a full call.
pub const MAX_CALL_LINKS: usize = 12;
/// Longest session description of a link, bytes.
pub const MAX_DESCRIPTION: usize = 32 * 1024;
/// Longest ICE candidate, bytes.
pub const MAX_CANDIDATE: usize = 256;
/// Maximum number of late ICE candidates of one side of a link.
pub const MAX_CANDIDATES: usize = 64;
/// Largest encrypted link signal, bytes.
pub const MAX_LINK_SIGNAL: usize = 36 * 1024;
/// Maximum number of TURN URLs in a manifest.
pub const MAX_TURN_URLS: usize = 4;
/// Longest name or password of a TURN ticket, bytes.
pub const MAX_TICKET_TEXT: usize = 128;
/// Longest mark that a relay attaches to a message for its own use, bytes.
pub const MAX_MARK: usize = 64;
/// Largest mailbag, bytes: an encrypted envelope.
pub const MAX_MAILBAG: usize = BASE_ENVELOPE + 1024;
/// Maximum number of mailbags in one list.
pub const MAX_MAILBAG_LIST: usize = 256;
/// Largest gossiped message, bytes.
pub const MAX_GOSSIP: usize = 4 * 1024;
/// Number of shards on which digests are gossiped.
pub const DIGEST_SHARDS: u8 = 64;
/// Number of encrypted digests in one bundle.
pub const DIGESTS_PER_BUNDLE: usize = 28;
/// Length of an encrypted digest, bytes: lookup tag of 16, content of 96, authentication tag of 16.
pub const SEALED_DIGEST: usize = 128;
/// Maximum number of digests, or of digest keys, in one request between two relays and in its
/// response.
pub const MAX_SHARED_DIGESTS: usize = 256;
/// Longest address or URL, bytes.
pub const MAX_URL: usize = 512;
/// Maximum number of active devices of one account.
pub const MAX_DEVICES: usize = 32;
/// Maximum number of leaves (devices) of a room.
pub const MAX_LEAVES: usize = 16_000;
/// Maximum number of leaves of a room in the post-quantum suite 0x004E. The largest removal then fits into `MAX_HANDSHAKE`.
pub const MAX_LEAVES_PQ: usize = 3300;
/// Number of leaves up to which clients add people to a room. The other leaves are for the members' new devices.
pub const FULL_LEAVES: usize = 15_000;
/// The same in the post-quantum suite.
pub const FULL_LEAVES_PQ: usize = 3072;
/// Number of leaves that programs of every version accept in a room.
pub const BASE_LEAVES: usize = 1000;
/// The same in the post-quantum suite.
pub const BASE_LEAVES_PQ: usize = 200;
/// Maximum number of entries in one list of accounts, devices or relays.
pub const MAX_LISTED: usize = 1000;
/// Maximum number of owners of a room, and of its admins.
pub const MAX_ROLES: usize = 256;
/// Maximum number of accounts that are banned from a room.
pub const MAX_BANNED: usize = 256;
/// Maximum number of earlier rooms that an invitation to a successor names.
pub const MAX_ANCESTORS: usize = 16;
/// Maximum number of leave claims in one commit.
pub const MAX_DEPARTURES: usize = 64;
/// Maximum number of messages that a device requests again with one message.
pub const MAX_UNREAD: usize = 64;
/// Maximum number of memberships, and of rights, in one message between clients.
pub const MAX_MEMBERSHIPS: usize = 256;
/// Maximum number of devices for which one message encrypts the records of invite links.
pub const MAX_ADMIN_KEYS: usize = 16;
/// Maximum number of records that a device sends to its account's other devices in one message.
pub const MAX_RECORDS: usize = 256;
/// Longest name of such a record, bytes.
pub const MAX_RECORD_NAME: usize = 256;
/// Longest value of such a record, bytes.
pub const MAX_RECORD: usize = 56 * 1024;
/// Maximum number of acceptors in a room's ordering.
pub const MAX_ACCEPTORS: usize = 16;
/// Number of key packages that a device keeps at its relay for each suite.
pub const KEY_PACKAGES_PER_DEVICE: usize = 50;
/// Maximum number of key packages in one upload.
pub const MAX_UPLOAD: usize = 128;
/// Maximum number of look-ups, or of key claims, in one batch.
pub const MAX_BATCH: usize = 256;
/// Time for which a leaf claim allows its key package to be claimed, milliseconds: 90 days.
pub const LEAF_CLAIM_LIFETIME_MS: u64 = 90 * 24 * 60 * 60 * 1000;
/// Credit window of a device: number of submits that its relay accepts before it answers them.
pub const SUBMIT_WINDOW: u64 = 256;
/// Credit window of a mailbox: number of pushes to a device that may wait for an acknowledgement.
pub const PUSH_WINDOW: u64 = 1024;
/// Maximum number of a lane's items in flight to one relay.
pub const LANE_WINDOW_ITEMS: u64 = 4096;
/// Maximum number of a lane's bytes in flight to one relay.
pub const LANE_WINDOW_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum number of deferred items for one (origin, room): items that the relay cannot process
/// yet.
pub const MAX_ASIDE: u64 = 10_000;
/// Maximum number of decisions in one response.
pub const MAX_DECISIONS: usize = 64;
/// Longest human-readable explanation, bytes.
pub const MAX_DETAIL: usize = 512;
/// Longest name of a room, bytes.
pub const MAX_ROOM_NAME: usize = 256;
/// Longest description of a room, bytes.
pub const MAX_ROOM_DESCRIPTION: usize = 4096;
/// Longest display name of a user, bytes.
pub const MAX_PERSON_NAME: usize = 128;
/// Longest name of a team, bytes.
pub const MAX_TEAM_NAME: usize = 128;
/// Maximum number of teams that a group follows.
pub const MAX_FOLLOWED_TEAMS: usize = 16;
/// Maximum number of teams, and of groups, in a team overview.
pub const MAX_OVERVIEW: usize = 1000;
/// Longest text of a search in a directory, and of a position in its results, bytes.
pub const MAX_SEARCH: usize = 256;
/// Maximum number of results of one search in a directory.
pub const DIRECTORY_PAGE: usize = 20;
/// Longest status text of a user, bytes.
pub const MAX_STATUS: usize = 512;
/// Largest picture of a room or a profile, bytes. It is sent inside a message.
pub const MAX_PICTURE: usize = 32 * 1024;
/// Maximum length of the large version of such a picture, bytes. It is a blob.
pub const MAX_LARGE_PICTURE: usize = 512 * 1024;
/// Longest text of a message, bytes. Larger content is an attachment.
pub const MAX_TEXT: usize = 48 * 1024;
/// Maximum number of files in one message.
pub const MAX_FILES: usize = 30;
/// Maximum age up to which a group passes on messages to new members, seconds: 365 days.
pub const MAX_HISTORY_AGE: u64 = 365 * 24 * 60 * 60;
/// Maximum number of texts, edits and reactions that are passed on at once.
pub const MAX_HISTORY_ENTRIES: usize = 5000;
/// Largest part of passed-on history before it is compressed, bytes. It fits into one chunk.
pub const MAX_HISTORY_PART: usize = 768 * 1024;
/// Maximum number of parts of passed-on history.
pub const MAX_HISTORY_PARTS: usize = 16;
/// Maximum number of members whom one announcement of history names.
pub const MAX_HISTORY_READERS: usize = 1024;
/// Longest name of a file, bytes.
pub const MAX_FILE_NAME: usize = 255;
/// Largest preview of a file, bytes: a JPEG picture.
pub const MAX_PREVIEW: usize = 8 * 1024;
/// Maximum length of the URL in a link preview, bytes.
pub const MAX_LINK: usize = 2048;
/// Maximum length of the title, and of the description, in a link preview, bytes.
pub const MAX_LINK_TEXT: usize = 512;
/// Length of the content in one chunk of a blob, bytes. The last chunk may be shorter.
pub const BLOB_CHUNK: usize = 1024 * 1024;
/// Largest encrypted chunk of a blob, bytes: 16 segments with their tags, and the commitment.
pub const MAX_BLOB_CHUNK: usize = BLOB_CHUNK + 16 * 16 + 32;
/// Length to which the content of a blob is padded at least, bytes.
pub const MIN_BLOB: usize = 4 * 1024;
/// Maximum number of chunks of a blob, without their list: so it contains at most 32 GiB.
pub const MAX_BLOB_CHUNKS: usize = 32 * 1024;
/// Maximum number of bytes of a blob in one frame between two relays.
pub const MAX_BLOB_PART: usize = 256 * 1024;
/// Largest encrypted slot, bytes.
pub const MAX_SLOT: usize = 2 * 1024;
/// Maximum number of devices that one device's receipts cover: those that sent a message most
/// recently.
pub const MAX_RECEIPTS: usize = 32;
/// Maximum number of leaves of a room in which slots are used.
pub const MAX_SLOT_LEAVES: usize = 400;
/// The same at a relay that states no limit in its `ready`.
pub const DEFAULT_SLOT_LEAVES: usize = 200;
/// Maximum number of leaves of a room in which ephemerals are used.
pub const MAX_EPHEMERAL_LEAVES: usize = 200;
/// Number of leaves above which a room is large: its devices renew their leaves by block, and repeat their profiles less often.
pub const LARGE_ROOM_LEAVES: usize = 200;
/// Number of neighbouring leaves in a block. It is a power of two, so that a block is a subtree.
pub const RENEWAL_BLOCK: u32 = 64;
/// Maximum size of a block's resolution at which none of its devices renews its leaf.
pub const MAX_BLOCK_RESOLUTION: usize = 16;
/// Largest encrypted ephemeral, bytes.
pub const MAX_EPHEMERAL: usize = 256;
/// Time for which a typing notification is valid, milliseconds.
pub const TYPING_MS: u64 = 5 * 1000;
/// Precision of the time last seen, milliseconds: it is rounded down to five minutes.
pub const LAST_SEEN_STEP_MS: u64 = 5 * 60 * 1000;
/// Length of a card's plaintext, bytes. All cards have the same length.
pub const CARD_LEN: usize = 1024;
/// Largest encrypted card, bytes, the encapsulated key included.
pub const MAX_CARD: usize = CARD_LEN + 48;
/// Longest reaction to a message, bytes: one emoji, which may consist of several code points.
pub const MAX_REACTION: usize = 64;
/// Longest timer for disappearing messages, seconds from reading: a year.
pub const MAX_TIMER: u64 = 366 * 24 * 60 * 60;
/// Maximum number of accounts that one message mentions.
pub const MAX_MENTIONS: usize = 64;
/// Maximum number of group mentions in one message.
pub const MAX_GROUP_MENTIONS: usize = 7;
/// Maximum length of a group mention with its `@`, bytes.
pub const MAX_GROUP_MENTION: usize = MAX_TEAM_NAME + 1;
/// Maximum number of keys for group mentions in all mutes of an account.
pub const MAX_GROUP_KEYS: usize = 1000;
/// Length of a group's mention secret, bytes.
pub const MENTION_SECRET_LEN: usize = 24;
/// Maximum length of the mention tags in a hint, bytes: a nonce of 8 bytes, and 72 tags of 4 bytes.
pub const MAX_MENTION_TAGS: usize = 8 + 72 * 4;
/// Length of the beginning of an encrypted message in which relays look for its hint, bytes.
pub const HINT_PREFIX: usize = 1024;
/// Maximum number of muted rooms that a relay keeps for an account.
pub const MAX_MUTES: usize = 1000;
/// Longest URL of a push service or a gateway, bytes.
pub const MAX_ENDPOINT: usize = 2048;
/// Maximum clock difference between two relays, milliseconds: five minutes. Above it a `hello` is
/// refused.
pub const MAX_CLOCK_SKEW_MS: u64 = 5 * 60 * 1000;
/// Largest message between two devices that are being linked, bytes.
pub const MAX_LINK_MESSAGE: usize = 512 * 1024;
/// Maximum number of messages from one side that may wait for the other while two devices are
/// linked.
pub const LINK_WINDOW: usize = 8;
/// Time within which two devices must be linked, milliseconds: ten minutes.
pub const LINK_LIFETIME_MS: u64 = 10 * 60 * 1000;
/// Lifetime of a login challenge, milliseconds.
pub const CHALLENGE_LIFETIME_MS: u64 = 60 * 1000;
/// Lifetime of a session token, milliseconds: one day. Clients then log in again automatically.
pub const SESSION_LIFETIME_MS: u64 = 24 * 60 * 60 * 1000;
/// Lifetime of the token of a brief session, milliseconds.
pub const BRIEF_SESSION_LIFETIME_MS: u64 = 60 * 1000;
/// Time for which a relay keeps an undelivered item, milliseconds: 30 days by default.
pub const RETENTION_MS: u64 = 30 * 24 * 60 * 60 * 1000;
/// Number of commits between two snapshots of a room's public tree.
pub const SNAPSHOT_INTERVAL: u64 = 32;
/// Maximum number of ratchet generations that may be skipped within one sender's chain (RFC 9420,
/// section 9.1).
pub const MAX_FORWARD_DISTANCE: u32 = 100_000;
/// Number of ratchet generations that may arrive out of order.
pub const OUT_OF_ORDER_TOLERANCE: u32 = 64;
