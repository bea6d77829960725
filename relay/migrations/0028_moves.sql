-- Accounts whose chain names another home. Their names stay reserved.
CREATE TABLE moves (account BLOB PRIMARY KEY REFERENCES accounts (account), home TEXT NOT NULL, since INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- How many restores of a relay were found, and of how many devices were told. `paid` is the state of the rate limit: a time.
CREATE TABLE restores (relay TEXT PRIMARY KEY, found INTEGER NOT NULL, told INTEGER NOT NULL, paid INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- The first failed contact with a relay since the last good one.
CREATE TABLE silences (relay TEXT PRIMARY KEY, since INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- Whether the origin of a deferred item was told that its room is lost.
ALTER TABLE aside ADD COLUMN reported INTEGER NOT NULL DEFAULT 0;
CREATE INDEX aside_unreported ON aside (received) WHERE reported = 0;
