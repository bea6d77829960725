-- A store can be split into parts: the owner's, with number 0, and shards with the mailboxes. All parts have the same tables.
-- `shards` is 0 for a store that is not split.
ALTER TABLE owner ADD COLUMN part INTEGER NOT NULL DEFAULT 0;
ALTER TABLE owner ADD COLUMN shards INTEGER NOT NULL DEFAULT 0;

-- Where each shard is: the name of its server in the configuration, or NULL for the owner's server, and its schema.
CREATE TABLE shards (
    part INTEGER PRIMARY KEY,
    server TEXT,
    name TEXT NOT NULL
) STRICT;

-- For each other part, the last parcel that it has acknowledged, and the last one that was received from it.
CREATE TABLE shard_lanes (
    peer INTEGER PRIMARY KEY,
    acked INTEGER NOT NULL DEFAULT 0,
    received INTEGER NOT NULL DEFAULT 0
) STRICT;

-- The changes of one transaction for another part, until that part has acknowledged them.
CREATE TABLE parcels (
    peer INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    body BLOB NOT NULL,
    PRIMARY KEY (peer, seq)
) STRICT;

-- Epochs that a commit has ended, but of which messages may still be on their way between shards. `parts` has a bit for each shard.
CREATE TABLE open_ends (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    hub TEXT NOT NULL,
    parts INTEGER NOT NULL,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;
