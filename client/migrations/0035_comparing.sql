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

-- The times of the next and of the last comparison of all rooms. Without a row it is due.
CREATE TABLE roster_check (id INTEGER PRIMARY KEY CHECK (id = 1), due INTEGER NOT NULL, done INTEGER) STRICT;

-- Accounts that a relay with a directory has suspended.
CREATE TABLE suspensions (account BLOB PRIMARY KEY, relay TEXT NOT NULL) STRICT, WITHOUT ROWID;

-- The epoch that the commit of a finished change has ended.
ALTER TABLE changes ADD COLUMN epoch INTEGER;

-- The people who lack an own message. `device` has asked for the message in vain; it is empty if a relay has reported the failure.
CREATE TABLE undelivered (
    local INTEGER NOT NULL REFERENCES messages (local) ON DELETE CASCADE,
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    PRIMARY KEY (local, account, device)
) STRICT, WITHOUT ROWID;
CREATE INDEX undelivered_account ON undelivered (account, local);

-- Whether the client has decided on a change by itself, and not its user.
ALTER TABLE changes ADD COLUMN automatic INTEGER NOT NULL DEFAULT 0;

-- The time of a removal, or 0 if this device has only concluded it.
ALTER TABLE removals ADD COLUMN time INTEGER NOT NULL DEFAULT 0;

-- Members who were added again after a removal, and when.
CREATE TABLE added_again (chat BLOB NOT NULL, account BLOB NOT NULL, time INTEGER NOT NULL, PRIMARY KEY (chat, account)) STRICT, WITHOUT ROWID;

-- The user's last change of each setting of a conversation. `subject` is that of `facts`, or empty for the room's profile.
CREATE TABLE own_settings (
    conversation BLOB NOT NULL,
    subject TEXT NOT NULL,
    version INTEGER NOT NULL,
    content BLOB NOT NULL,
    PRIMARY KEY (conversation, subject)
) STRICT;

-- Whether the member's relay has reported that it has lost the room.
ALTER TABLE movers ADD COLUMN is_forgotten INTEGER NOT NULL DEFAULT 0;
