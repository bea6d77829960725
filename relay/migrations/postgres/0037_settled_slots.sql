-- See the migration for SQLite.
ALTER TABLE slots DROP CONSTRAINT slots_room_origin_kind_tag_key;
DROP INDEX slots_device, slots_room, slots_change;
ALTER TABLE slots ADD COLUMN written bigint;
UPDATE slots SET written = change;
ALTER TABLE slots ALTER written SET NOT NULL;
CREATE INDEX slots_room ON slots (room);
CREATE INDEX slots_device ON slots (device) WHERE device IS NOT NULL;
-- Ciphertext cannot be compressed. With space in its page, a new version of a row needs no new index entries.
ALTER TABLE slots ALTER body SET STORAGE EXTERNAL;
ALTER TABLE slots SET (fillfactor = 70, vacuum_truncate = false);
ALTER TABLE slot_outbox SET (vacuum_truncate = false);

ALTER TABLE owner ADD COLUMN slot_change bigint NOT NULL DEFAULT 0;
UPDATE owner SET slot_change = (SELECT coalesce(max(change), 0) FROM slots);

CREATE TABLE submit_windows (
    device bigint,
    accepted bigint NOT NULL,
    taken bytea NOT NULL,
    PRIMARY KEY (device)
) WITH (fillfactor = 45);
ALTER TABLE submit_windows ALTER taken SET STORAGE PLAIN;
INSERT INTO submit_windows SELECT device, accepted, taken FROM device_state WHERE accepted > 0;
ALTER TABLE device_state DROP COLUMN taken, DROP COLUMN accepted;
ALTER TABLE device_state SET (fillfactor = 70);
