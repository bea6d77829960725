-- The latest decision that this device knows about each role, ban and rule of a group (spec/moving.md).
CREATE TABLE decided_rights (
    chat BLOB NOT NULL,
    subject TEXT NOT NULL,
    change TEXT NOT NULL,
    time INTEGER NOT NULL,
    -- The room of the commit, the epoch that the commit has ended, and its time. NULL if a member has only stated the decision.
    room BLOB,
    epoch INTEGER,
    committed INTEGER,
    -- NULL if this device has made the decision.
    author BLOB,
    device BLOB,
    -- Whether the group's current room lacks the decision.
    is_missed INTEGER NOT NULL,
    PRIMARY KEY (chat, subject)
) STRICT, WITHOUT ROWID;

-- The user's finished changes are still repeated if their room loses. They are undated, because the clock may have been wrong.
WITH done AS (
    SELECT c.*, coalesce(r.chat, r.room) AS chat, c.change ->> 'want' AS want, lower(hex(c.account)) AS member
    FROM changes c JOIN rooms r USING (room) WHERE c.state = 'done' AND NOT c.automatic
), rights AS (
    SELECT id, iif(want IN ('ban', 'unban'), 'ban/', 'role/') || member AS subject, json_set(change, '$.member', member) AS change
    FROM done WHERE want IN ('role', 'transfer', 'ban', 'unban') AND account IS NOT NULL
    UNION ALL
    SELECT done.id, key, json_object('want', 'policy', key, value) FROM done, json_each(change) WHERE want = 'policy' AND key <> 'want'
)
INSERT OR REPLACE INTO decided_rights
SELECT chat, subject, rights.change, 0, room, coalesce(epoch, 0), created, NULL, NULL, 0 FROM rights JOIN done USING (id) ORDER BY id;

DROP TABLE witnessed_changes;
ALTER TABLE changes DROP COLUMN epoch;
