-- The last change of each role, ban and rule that this device has seen in a group (spec/moving.md).
CREATE TABLE witnessed_changes (
    chat BLOB NOT NULL,
    subject TEXT NOT NULL,
    change TEXT NOT NULL,
    -- The room of the commit, and the epoch that the commit has ended.
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    author BLOB NOT NULL,
    device BLOB NOT NULL,
    -- The time at which this device has found that the group's current room lacks the change.
    missed INTEGER,
    -- Whether this device has made the commit on behalf of the author.
    is_repeated INTEGER NOT NULL,
    UNIQUE (chat, subject)
) STRICT;
