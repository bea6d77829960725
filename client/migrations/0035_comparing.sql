-- Comparing rooms with the relay, and work accounts (spec/rooms.md, spec/directory.md).

-- The hashes of a room's last commits, each by the epoch that it ended.
CREATE TABLE commit_log (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    hash BLOB NOT NULL,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

-- Groups of which the relay may have lost commits. `kept` is the last common epoch, once the relay has confirmed the loss.
CREATE TABLE suspect_rooms (room BLOB PRIMARY KEY, kept INTEGER, since INTEGER NOT NULL, due INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- Rooms that list this device, and that it lacks.
CREATE TABLE lacking_rooms (room BLOB PRIMARY KEY, attempts INTEGER NOT NULL, due INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- The time of the next comparison of all rooms. Without a row it is due.
CREATE TABLE roster_check (id INTEGER PRIMARY KEY CHECK (id = 1), due INTEGER NOT NULL) STRICT;

-- Accounts that a relay with a directory has suspended.
CREATE TABLE suspensions (account BLOB PRIMARY KEY, relay TEXT NOT NULL) STRICT, WITHOUT ROWID;

-- The epoch that the commit of a finished change has ended.
ALTER TABLE changes ADD COLUMN epoch INTEGER;

-- Own messages that a relay could not deliver, and whose failure a receipt can still end.
CREATE TABLE undelivered (local INTEGER PRIMARY KEY) STRICT;

-- Whether the client has decided on a change by itself, and not its user.
ALTER TABLE changes ADD COLUMN automatic INTEGER NOT NULL DEFAULT 0;

-- The time of a removal, or 0 if this device has only concluded it.
ALTER TABLE removals ADD COLUMN time INTEGER NOT NULL DEFAULT 0;

-- Members who were added again after a removal, and when.
CREATE TABLE added_again (chat BLOB NOT NULL, account BLOB NOT NULL, time INTEGER NOT NULL, PRIMARY KEY (chat, account)) STRICT, WITHOUT ROWID;
