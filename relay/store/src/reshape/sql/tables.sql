-- Ids of items and Welcomes collide between parts. In the pool, the `key` of a row is 64 times its id plus the number of its part.
CREATE TABLE all_welcomes (key INTEGER PRIMARY KEY, body BLOB);
CREATE TABLE all_items (
    key INTEGER PRIMARY KEY, kind INTEGER, room BLOB, hub TEXT, epoch INTEGER, origin TEXT, received INTEGER, submitter INTEGER,
    number INTEGER, relays BLOB, mark BLOB, welcome INTEGER, welcome_bytes INTEGER, body BLOB
);
CREATE INDEX all_items_received ON all_items (received);
CREATE TABLE all_mailbox (device INTEGER, seq INTEGER, item INTEGER, PRIMARY KEY (device, seq)) WITHOUT ROWID;
CREATE TABLE all_outbox (lane INTEGER, seq INTEGER, item INTEGER, bytes INTEGER);

CREATE TABLE all_states AS SELECT * FROM whole.device_state WHERE FALSE;
CREATE UNIQUE INDEX all_states_device ON all_states (device);
CREATE TABLE all_windows AS SELECT * FROM whole.submit_windows WHERE FALSE;
CREATE UNIQUE INDEX all_windows_device ON all_windows (device);
CREATE TABLE all_wakes AS SELECT * FROM whole.wakes WHERE FALSE;
CREATE INDEX all_wakes_account ON all_wakes (account);

-- One row for all copies of a slot. `differs` says that they had different versions.
CREATE TABLE all_slots (
    key INTEGER PRIMARY KEY, room BLOB, origin TEXT, kind INTEGER, tag BLOB, version INTEGER, epoch INTEGER, change INTEGER,
    device INTEGER, written INTEGER, differs INTEGER, body BLOB, UNIQUE (room, origin, kind, tag)
);
CREATE INDEX all_slots_device ON all_slots (device, room, kind);
CREATE TABLE all_slot_outbox (slot INTEGER, peer TEXT, PRIMARY KEY (slot, peer)) WITHOUT ROWID;
-- The last change of any slot in any part.
CREATE TABLE counter AS SELECT 0 AS last;

-- The keys of the rows of the part that is being collected.
CREATE TABLE welcome_keys (id INTEGER PRIMARY KEY, key INTEGER);
CREATE TABLE item_keys (id INTEGER PRIMARY KEY, key INTEGER);

-- Row ids of devices that the owner does not know, has given to another device, or has deleted with their account.
CREATE TABLE strays (id INTEGER PRIMARY KEY);
