-- Members of whose addition this device has learned late. `time` is that of its last text before then, by the relay's clock.
CREATE TABLE left_out (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    time INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;
