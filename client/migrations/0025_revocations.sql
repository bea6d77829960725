-- When this vault learnt that a device was revoked. `misused` is 1 once the device has entered a room after that.
CREATE TABLE revocations (
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    noticed INTEGER NOT NULL,
    misused INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (account, device)
) STRICT, WITHOUT ROWID;

-- One request for each relay that is said to be an account's home, so that a false one cannot displace the true one.
ALTER TABLE wanted_chains RENAME TO wanted_chains_by_account;
CREATE TABLE wanted_chains (
    account BLOB NOT NULL,
    home TEXT NOT NULL,
    reason TEXT,
    PRIMARY KEY (account, home)
) STRICT;
INSERT INTO wanted_chains SELECT account, home, reason FROM wanted_chains_by_account;
DROP TABLE wanted_chains_by_account;
INSERT OR IGNORE INTO wanted_chains (account, home) SELECT account, home FROM unattributed;

-- Earlier versions believed any relay that an operator had deleted an account. Its home is asked again.
INSERT OR IGNORE INTO wanted_chains (account, home)
    SELECT c.account, substr(c.alias, instr(c.alias, '@') + 1) FROM deletions d JOIN contacts c ON c.account = d.account
    WHERE d.by_owner = 0 AND c.alias IS NOT NULL;

-- 1 if the user has accepted this invitation: its sender becomes a contact when they are verified.
ALTER TABLE requests ADD COLUMN consented INTEGER NOT NULL DEFAULT 0;

-- Rooms may contain leaves with another home, and roles of accounts that have left.
INSERT OR IGNORE INTO unchecked_rooms SELECT room FROM rooms WHERE state = 'active';
