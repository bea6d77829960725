-- What the relay knows about its own upkeep, in one row: when the last backup was made, and when a damaged chunk was last found.
-- `claim` and `turn` are what this store has last written into the mark of its place for files.
CREATE TABLE upkeep (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    last_backup INTEGER,
    last_damage INTEGER,
    claim TEXT,
    turn INTEGER NOT NULL
) STRICT;
INSERT INTO upkeep (one, turn) VALUES (1, 0);
