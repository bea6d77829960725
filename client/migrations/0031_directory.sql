-- What the directory of the own relay calls known people. `name` is absent for those who have none there.
CREATE TABLE colleagues (account BLOB PRIMARY KEY, name TEXT, asked INTEGER NOT NULL) STRICT, WITHOUT ROWID;

-- The teams that a group follows: a team-rule in CBOR, without accounts.
CREATE TABLE team_rules (chat BLOB PRIMARY KEY, rule BLOB NOT NULL) STRICT;

-- People who are in a group because of a team. `since` is the time of the last change of `state`.
CREATE TABLE team_members (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    domain TEXT NOT NULL,
    team BLOB NOT NULL,
    state TEXT NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (chat, account)
) STRICT;
CREATE INDEX team_members_left ON team_members (account) WHERE state = 'left';

-- The last team-list of each followed team, and why there is no newer one.
CREATE TABLE team_lists (domain TEXT NOT NULL, team BLOB NOT NULL, list BLOB, problem TEXT, PRIMARY KEY (domain, team)) STRICT;

-- Set for a link that is in the directory: the listed-group that the relay has. Empty until it has one.
ALTER TABLE invite_links ADD COLUMN listed BLOB;

-- When this device learnt of a deletion. A relay could state an earlier time, and so take the admins' turn to continue a group.
ALTER TABLE deletions ADD COLUMN noticed INTEGER NOT NULL DEFAULT 0;
UPDATE deletions SET noticed = unixepoch() * 1000;
