-- Finds the line of a call when one of its signals arrives.
CREATE INDEX messages_calls ON messages (details ->> '$.call.id') WHERE details ->> '$.call.id' IS NOT NULL;

-- The sum of the signals that have overtaken the start of their call.
CREATE TABLE early_call_signals (
    conversation BLOB NOT NULL,
    call BLOB NOT NULL,
    summary TEXT NOT NULL,
    received INTEGER NOT NULL,
    PRIMARY KEY (conversation, call)
) STRICT, WITHOUT ROWID;
