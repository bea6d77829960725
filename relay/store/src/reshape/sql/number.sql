CREATE TABLE welcome_ids (id INTEGER PRIMARY KEY, key INTEGER UNIQUE);
INSERT INTO welcome_ids (key) SELECT key FROM all_welcomes ORDER BY key;

-- Expiry relies on ids that grow with the time.
CREATE TABLE item_ids (id INTEGER PRIMARY KEY, key INTEGER UNIQUE);
INSERT INTO item_ids (key) SELECT key FROM all_items INDEXED BY all_items_received ORDER BY received, key;

-- A slot whose content some part lacked gets a change that no device has seen. After a restore, that may be true of any slot, and the
-- last changes may be lost. They follow the clock. Of several tags of one device, the latest counts.
CREATE TABLE slot_order (least INTEGER, change INTEGER, key INTEGER, PRIMARY KEY (least, change, key)) WITHOUT ROWID;
INSERT INTO slot_order
SELECT iif(
    {was_mended} OR differs
        OR EXISTS (SELECT 1 FROM all_slots o WHERE o.device = s.device AND o.room = s.room AND o.kind = s.kind AND o.key <> s.key),
    (SELECT max(last + 1, {now}) FROM counter),
    change
), change, key
FROM all_slots s WHERE NOT EXISTS (
    SELECT 1 FROM all_slots o WHERE o.device = s.device AND o.room = s.room AND o.kind = s.kind AND (o.written, o.key) > (s.written, s.key)
);
CREATE TABLE slot_ids (id INTEGER PRIMARY KEY, key INTEGER, least INTEGER);
INSERT INTO slot_ids (key, least) SELECT key, least FROM slot_order ORDER BY least, change, key;

-- Changes are unique: each is at least one more than the one before.
CREATE TABLE slot_changes (id INTEGER PRIMARY KEY, key INTEGER UNIQUE, change INTEGER);
INSERT INTO slot_changes
WITH RECURSIVE raised (id, key, change) AS (
    SELECT id, key, least FROM slot_ids WHERE id = 1
    UNION ALL
    SELECT n.id, n.key, max(n.least, r.change + 1) FROM raised r CROSS JOIN slot_ids n WHERE n.id = r.id + 1
)
SELECT * FROM raised;
UPDATE counter SET last = max(last, (SELECT coalesce(max(change), 0) FROM slot_changes));
