-- The last decision about each account in a group (spec/moving.md). `state` is the code of a membership state.
CREATE TABLE memberships (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    state INTEGER NOT NULL,
    time INTEGER NOT NULL,
    -- The member from whom this device has learned of it.
    source BLOB,
    -- The group's current room, while a removed account is in it nevertheless.
    back BLOB,
    -- Whether the founder of the current room may still take a removed account for a member.
    may_return INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (chat, account)
) STRICT, WITHOUT ROWID;
CREATE INDEX memberships_time ON memberships (time);
CREATE INDEX memberships_back ON memberships (back) WHERE back IS NOT NULL;

-- Version 0.3.0 stored no times. A removal gets that of its line in the chat.
INSERT INTO memberships
    SELECT chat, account, iif(remover = account, 3, 2),
        coalesce(nullif(time, 0), (SELECT max(sent) FROM messages m INDEXED BY messages_news WHERE news IS NOT NULL AND m.room = r.chat
            AND news ->> 'news' IN ('removed', 'banned', 'left') AND instr(news ->> 'accounts', lower(hex(r.account)))), 0),
        nullif(remover, zeroblob(32)), back, (chat, account) IN (SELECT chat, account FROM awaited_members)
    FROM removals r;
INSERT OR IGNORE INTO memberships (chat, account, state, time) SELECT chat, account, 1, time FROM added_again;
DELETE FROM awaited_members WHERE home IS NULL;
DROP TABLE removals;
DROP TABLE added_again;

-- Whether the message is sent even while a removed account is in its room.
ALTER TABLE intents ADD COLUMN despite_removals INTEGER NOT NULL DEFAULT 0;

-- The earliest time at which a change of the user counts as decided, and the time at which a member has left.
ALTER TABLE changes ADD COLUMN not_before INTEGER;
ALTER TABLE leavings ADD COLUMN time INTEGER NOT NULL DEFAULT 0;
UPDATE leavings SET time = due;
