-- See the migration for SQLite.
ALTER TABLE owner ADD COLUMN part bigint NOT NULL DEFAULT 0, ADD COLUMN shards bigint NOT NULL DEFAULT 0;

CREATE TABLE shards (
    part bigint,
    server text COLLATE "C",
    name text COLLATE "C" NOT NULL,
    PRIMARY KEY (part)
);

CREATE TABLE shard_lanes (
    peer bigint,
    acked bigint NOT NULL DEFAULT 0,
    received bigint NOT NULL DEFAULT 0,
    PRIMARY KEY (peer)
) WITH (fillfactor = 20);

CREATE TABLE parcels (
    peer bigint,
    seq bigint,
    body bytea NOT NULL,
    PRIMARY KEY (peer, seq)
) WITH (vacuum_truncate = false);
ALTER TABLE parcels ALTER body SET STORAGE EXTERNAL;

CREATE TABLE open_ends (
    room bytea,
    epoch bigint,
    hub text COLLATE "C" NOT NULL,
    parts bigint NOT NULL,
    PRIMARY KEY (room, epoch)
) WITH (vacuum_truncate = false);

-- This table exists only here. It lists the schemas of shards that `posthouse-relay migrate --shards` has replaced or not yet finished,
-- until it has dropped them.
CREATE TABLE unused_shards (name text PRIMARY KEY, server text);
