-- The relays that the account has left. `due` is the next attempt to tell one of the last move, until it has answered.
CREATE TABLE former_homes (domain TEXT PRIMARY KEY, url TEXT NOT NULL, attempts INTEGER NOT NULL, due INTEGER) STRICT, WITHOUT ROWID;
