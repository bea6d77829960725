-- Accounts whose chain names another home. Their names stay reserved.
CREATE TABLE moves (account bytea PRIMARY KEY, home text COLLATE "C" NOT NULL, since bigint NOT NULL);

-- How many restores of a relay were found, and of how many devices were told. `paid` is the state of the rate limit: a time.
CREATE TABLE restores (relay text COLLATE "C" PRIMARY KEY, found bigint NOT NULL, told bigint NOT NULL, paid bigint NOT NULL);

-- The first failed contact with a relay since the last good one.
CREATE TABLE silences (relay text COLLATE "C" PRIMARY KEY, since bigint NOT NULL);

-- Whether the origin of a deferred item was told that its room is lost.
ALTER TABLE aside ADD COLUMN reported bigint NOT NULL DEFAULT 0;
CREATE INDEX aside_unreported ON aside (received) WHERE reported = 0;
