-- Rows that an earlier split has copied to several parts still have the same id, and become one row again. Other copies of a message
-- stay apart, because each has the time at which its shard received it.
DELETE FROM welcome_keys;
INSERT INTO welcome_keys
SELECT id, coalesce((SELECT key FROM all_welcomes a WHERE key BETWEEN w.id * 64 AND w.id * 64 + 63 AND a.body = w.body), id * 64 + {number})
FROM {part}.welcomes w;
INSERT OR IGNORE INTO all_welcomes SELECT k.key, w.body FROM {part}.welcomes w CROSS JOIN welcome_keys k WHERE k.id = w.id;

DELETE FROM item_keys;
INSERT INTO item_keys
SELECT id, coalesce((
    SELECT key FROM all_items a NOT INDEXED WHERE key BETWEEN i.id * 64 AND i.id * 64 + 63
        AND (a.received, a.kind, a.room, a.hub, a.epoch, a.origin, a.submitter, a.number, a.relays, a.mark, a.body)
            IS (i.received, i.kind, i.room, i.hub, i.epoch, i.origin, i.submitter, i.number, i.relays, i.mark, i.body)
        AND a.welcome IS (SELECT key FROM welcome_keys WHERE id = i.welcome)
), id * 64 + {number})
FROM {part}.items i;
INSERT OR IGNORE INTO all_items
SELECT k.key, kind, room, hub, epoch, origin, received, submitter, number, relays, mark,
    (SELECT key FROM welcome_keys WHERE id = i.welcome), welcome_bytes, body
FROM {part}.items i CROSS JOIN item_keys k WHERE k.id = i.id;

INSERT INTO all_outbox SELECT lane, seq, k.key, bytes FROM {part}.outbox o CROSS JOIN item_keys k WHERE k.id = o.item;

-- The owner says which devices exist. A shard from an older copy may still have those that were revoked since.
INSERT INTO all_mailbox SELECT m.device, m.seq, k.key FROM whole.devices d CROSS JOIN {part}.mailbox m CROSS JOIN item_keys k
WHERE d.account {accounts} AND d.active = 1 AND m.device = d.id AND k.id = m.item;
INSERT INTO all_wakes SELECT w.* FROM whole.devices d CROSS JOIN {part}.wakes w
WHERE d.account {accounts} AND d.active = 1 AND w.account = d.account AND w.device = d.device;
INSERT INTO all_states SELECT s.* FROM whole.devices d CROSS JOIN {part}.device_state s WHERE d.account {accounts} AND s.device = d.id;
INSERT INTO all_windows SELECT w.* FROM whole.devices d CROSS JOIN {part}.submit_windows w WHERE d.account {accounts} AND w.device = d.id;

-- A device remembers the last change that it has seen in its own shard. So no slot may get a lower change than one of its copies had.
INSERT INTO all_slots (room, origin, kind, tag, version, epoch, change, device, written, differs, body)
SELECT room, origin, kind, tag, version, epoch, change, device, written, FALSE, body FROM {part}.slots s
WHERE EXISTS (SELECT 1 FROM whole.rooms r WHERE r.room = s.room) AND (s.device IS NULL OR EXISTS (
    SELECT 1 FROM whole.devices d CROSS JOIN whole.members m
    WHERE d.id = s.device AND m.room = s.room AND m.device = d.device AND m.to_epoch IS NULL
))
ON CONFLICT (room, origin, kind, tag) DO UPDATE SET
    change = max(change, excluded.change),
    differs = differs OR version <> excluded.version,
    version = max(version, excluded.version),
    epoch = iif(excluded.version > version, excluded.epoch, epoch),
    written = max(written, excluded.written),
    body = iif(excluded.version > version, excluded.body, body);
INSERT OR IGNORE INTO all_slot_outbox SELECT a.key, o.peer FROM {part}.slot_outbox o CROSS JOIN {part}.slots s CROSS JOIN all_slots a
WHERE s.id = o.slot AND a.room = s.room AND a.origin = s.origin AND a.kind = s.kind AND a.tag = s.tag;
UPDATE counter SET last = max(last, (SELECT slot_change FROM {part}.owner), (SELECT coalesce(max(change), 0) FROM {part}.slots));
