-- When this device last told somebody who has stayed behind in a room of their removal (spec/moving.md).
CREATE TABLE removal_cards (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    sent INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;
