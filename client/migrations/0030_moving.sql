-- Lost messages, successor rooms and moves (spec/moving.md).

-- A group keeps the id of its first room: `chat` names that in each successor. `current` names the room in which the group
-- writes, in all its other rooms. Both follow from the records `successor/ROOM`.
ALTER TABLE rooms ADD COLUMN chat BLOB;
ALTER TABLE rooms ADD COLUMN current BLOB;
-- With the kind, because the creator of a group can give it the id of an account.
ALTER TABLE rooms ADD COLUMN conversation TEXT AS (kind || iif(kind = 4, '', hex(coalesce(peer, chat, room))));
CREATE INDEX rooms_conversation ON rooms (conversation);

-- Rooms as people see them: a group once, with the id of its first room and the state of its current one.
CREATE VIEW shown_rooms AS
SELECT f.room, f.kind, f.peer, f.created, f.chat, f.current, c.suite, c.state, c.hub, c.epoch, c.first_epoch, c.manifest,
    c.reason, c.awaited
FROM rooms f CROSS JOIN rooms c ON c.room = coalesce(f.current, f.room) WHERE f.chat IS NULL;

-- The room that an invitation claims to continue, and whether the user was asked about it.
ALTER TABLE requests ADD COLUMN continues BLOB;
ALTER TABLE requests ADD COLUMN offered TEXT;
-- Whether a change invites a member of the previous room, who keeps their role.
ALTER TABLE changes ADD COLUMN carried INTEGER NOT NULL DEFAULT 0;

-- The counts of this device's messages. `provisional` is the id that an action had before it got its count.
CREATE TABLE sent_counts (
    seq INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    count INTEGER NOT NULL,
    epoch INTEGER NOT NULL,
    local INTEGER NOT NULL,
    id BLOB NOT NULL,
    provisional BLOB,
    sealed INTEGER NOT NULL,
    UNIQUE (room, count)
) STRICT;
CREATE INDEX sent_counts_local ON sent_counts (local);
CREATE INDEX sent_counts_provisional ON sent_counts (provisional) WHERE provisional IS NOT NULL;

-- The devices that may ask for the messages after `since`, a `seq` of `sent_counts`.
CREATE TABLE audience (
    conversation TEXT NOT NULL,
    device BLOB NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (conversation, device)
) STRICT, WITHOUT ROWID;
INSERT OR IGNORE INTO audience SELECT conversation, device, 0 FROM stays JOIN rooms USING (room);

-- Rooms that get a marker; with `always` even if this device has written nothing.
CREATE TABLE markers (room BLOB PRIMARY KEY, always INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE heard_counts (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    newest INTEGER NOT NULL,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

-- Counts that have not arrived. `via` is the room in which that was noticed, and `line` the message that says so.
CREATE TABLE missing (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    first INTEGER NOT NULL,
    last INTEGER NOT NULL,
    account BLOB NOT NULL,
    via BLOB NOT NULL,
    certain INTEGER NOT NULL,
    noticed INTEGER NOT NULL,
    asked INTEGER NOT NULL DEFAULT 0,
    line INTEGER,
    PRIMARY KEY (device, room, first)
) STRICT, WITHOUT ROWID;

-- Members of a group who have not arrived in its current room. They were last seen in `room`.
CREATE TABLE awaited_members (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    home TEXT,
    room BLOB NOT NULL,
    PRIMARY KEY (chat, account)
) STRICT, WITHOUT ROWID;

-- People who were removed from a group, or have left it. `back` is its current room while they are in it nevertheless.
CREATE TABLE removals (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    remover BLOB NOT NULL,
    back BLOB,
    PRIMARY KEY (chat, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX removals_back ON removals (back) WHERE back IS NOT NULL;

-- Members who have moved. `approved` is the home that the user has agreed to, as an admin.
CREATE TABLE movers (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    claim BLOB,
    was_deleted INTEGER NOT NULL DEFAULT 0,
    held INTEGER NOT NULL DEFAULT 0,
    approved TEXT,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE former_aliases (alias TEXT PRIMARY KEY, account BLOB NOT NULL) STRICT;
CREATE INDEX former_aliases_account ON former_aliases (account);

-- Changes of accounts that their rooms have not followed yet. `stale` is a relay that has a losing chain.
CREATE TABLE account_news (id INTEGER PRIMARY KEY, account BLOB NOT NULL, notice TEXT, stale TEXT) STRICT;
CREATE TABLE warnings (notice TEXT PRIMARY KEY) STRICT;
-- Accounts of which a chain has come through a room, and not from their relay.
CREATE TABLE hearsay (account BLOB PRIMARY KEY) STRICT, WITHOUT ROWID;

-- The last head that an account's message named, and that its known chain lacked.
CREATE TABLE unknown_heads (
    account BLOB PRIMARY KEY,
    head BLOB NOT NULL,
    room BLOB NOT NULL,
    asked INTEGER NOT NULL DEFAULT 0,
    withheld INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;

-- Chats that this device has to enter again: by a new direct room, by a successor (`founds`), or with the help of a member.
CREATE TABLE reentries (
    room BLOB PRIMARY KEY,
    claim BLOB,
    founds INTEGER NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    due INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The own chain with another home: one that this device is registering there, or else one that it has to follow.
CREATE TABLE own_move (follows INTEGER PRIMARY KEY, chain BLOB NOT NULL) STRICT;

-- Context and members of each group at the last backup, for a move without a device.
CREATE TABLE rosters (room BLOB NOT NULL, epoch INTEGER NOT NULL, context BLOB NOT NULL, members TEXT NOT NULL) STRICT;
