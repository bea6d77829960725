-- The writer now checks slots in memory, and writes their rows in batches. A slot is rewritten for almost every message, so no
-- index contains a column that changes. `written` is the time of the last change, from which the slot expires.
ALTER TABLE slots RENAME TO former_slots;
CREATE TABLE slots (
    id INTEGER PRIMARY KEY,
    room BLOB NOT NULL,
    origin TEXT NOT NULL,
    kind INTEGER NOT NULL,
    tag BLOB NOT NULL,
    version INTEGER NOT NULL,
    epoch INTEGER NOT NULL,
    change INTEGER NOT NULL,
    device INTEGER,
    written INTEGER NOT NULL,
    body BLOB NOT NULL
) STRICT;
INSERT INTO slots SELECT id, room, origin, kind, tag, version, epoch, change, device, change, body FROM former_slots;
DROP TRIGGER slots_go;
DROP TABLE former_slots;
CREATE INDEX slots_room ON slots (room);
CREATE INDEX slots_device ON slots (device) WHERE device IS NOT NULL;
CREATE TRIGGER slots_go AFTER DELETE ON slots BEGIN
    DELETE FROM slot_outbox WHERE slot = old.id;
END;

-- The last change of any slot.
ALTER TABLE owner ADD COLUMN slot_change INTEGER NOT NULL DEFAULT 0;
UPDATE owner SET slot_change = (SELECT coalesce(max(change), 0) FROM slots);

-- The last accepted number of each device, and the hashes of its latest submits. They take up to 2 KiB, which a device that only
-- receives need not rewrite.
CREATE TABLE submit_windows (
    device INTEGER PRIMARY KEY,
    accepted INTEGER NOT NULL,
    taken BLOB NOT NULL
) STRICT;
INSERT INTO submit_windows SELECT device, accepted, taken FROM device_state WHERE accepted > 0;
ALTER TABLE device_state DROP COLUMN taken;
ALTER TABLE device_state DROP COLUMN accepted;
