-- Large versions of the pictures of people and rooms. `owner` is `p` and the id of an account, or `r` and that of a room. `file` is the
-- reference as JSON, and `sealed` its only chunk once it is here.
-- `due` is set if this device keeps it on the relay: the time of the next upload.
CREATE TABLE large_pictures (
    owner BLOB NOT NULL UNIQUE,
    blob BLOB NOT NULL,
    file TEXT NOT NULL,
    due INTEGER,
    sealed BLOB
) STRICT;
CREATE INDEX large_pictures_due ON large_pictures (due) WHERE due IS NOT NULL;

-- 1 if the message is among those that `shared_files` counts, so that it is added and subtracted only once.
ALTER TABLE file_references ADD COLUMN counted INTEGER NOT NULL DEFAULT 0;
UPDATE file_references SET counted = 1
    WHERE blob IN (SELECT blob FROM shared_files) AND local IN (SELECT local FROM messages WHERE outgoing = 1 AND state <> 'failed');
