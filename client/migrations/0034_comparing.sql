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
