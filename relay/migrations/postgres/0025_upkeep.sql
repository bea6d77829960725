-- The same table as on SQLite.
CREATE TABLE upkeep (
    one bigint PRIMARY KEY CHECK (one = 1),
    last_backup bigint,
    last_damage bigint,
    claim text,
    turn bigint NOT NULL
);
INSERT INTO upkeep (one, turn) VALUES (1, 0);

-- The settings of each node that all should share, as lines `key = value`. This table exists only here.
CREATE TABLE node_settings (node text PRIMARY KEY REFERENCES nodes ON DELETE CASCADE, settings text NOT NULL);
