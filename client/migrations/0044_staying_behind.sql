-- Removal cards from a device that is not known yet. They wait for the chain of their sender.
CREATE TABLE unverified_removals (
    sender BLOB NOT NULL,
    card BLOB NOT NULL,
    received INTEGER NOT NULL,
    PRIMARY KEY (sender, card)
) STRICT, WITHOUT ROWID;

-- Members who were invited to a successor. The chat names those who have given no sign there by the time `due`.
CREATE TABLE expected_arrivals (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    due INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;
