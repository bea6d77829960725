INSERT INTO {part}.owner (one, domain, node, fence, slot_change, part, shards)
SELECT 1, domain, '', 0, last, {number}, {shards} FROM whole.owner, counter WHERE TRUE
ON CONFLICT (one) DO UPDATE SET slot_change = excluded.slot_change, shards = excluded.shards;

INSERT INTO {part}.device_state SELECT s.* FROM whole.devices d CROSS JOIN all_states s WHERE d.account {accounts} AND s.device = d.id;
INSERT INTO {part}.submit_windows SELECT w.* FROM whole.devices d CROSS JOIN all_windows w WHERE d.account {accounts} AND w.device = d.id;
INSERT INTO {part}.wakes SELECT * FROM all_wakes WHERE account {accounts};
INSERT INTO {part}.mailbox (device, seq, item) SELECT m.device, m.seq, n.id FROM whole.devices d CROSS JOIN all_mailbox m CROSS JOIN item_ids n
WHERE d.account {accounts} AND m.device = d.id AND n.key = m.item;

INSERT INTO {part}.items (id, kind, room, hub, epoch, origin, received, submitter, number, relays, mark, welcome, welcome_bytes, body)
SELECT n.id, kind, room, hub, epoch, origin, received, submitter, number, relays, mark,
    (SELECT id FROM welcome_ids WHERE key = i.welcome), welcome_bytes, body
FROM item_ids n CROSS JOIN all_items i
WHERE (EXISTS (SELECT 1 FROM {part}.mailbox WHERE item = n.id) OR EXISTS (SELECT 1 FROM {part}.outbox WHERE item = n.id)) AND i.key = n.key;
INSERT INTO {part}.welcomes (id, body) SELECT n.id, w.body FROM welcome_ids n CROSS JOIN all_welcomes w
WHERE EXISTS (SELECT 1 FROM {part}.items WHERE welcome = n.id) AND w.key = n.key;

-- A shard has all slots of its rooms. Its owner has only those that go to other relays.
INSERT INTO {part}.slots (id, room, origin, kind, tag, version, epoch, change, device, written, body)
SELECT n.id, s.room, origin, kind, tag, version, s.epoch, n.change, device, written, body
FROM {part}.rooms r CROSS JOIN all_slots s CROSS JOIN slot_changes n
WHERE s.room = r.room AND n.key = s.key AND (
    {number} > 0 OR {shards} = 0 OR EXISTS (SELECT 1 FROM all_slot_outbox WHERE slot = s.key) OR s.device IS NOT NULL AND EXISTS (
        SELECT 1 FROM whole.members m WHERE m.room = s.room AND m.to_epoch IS NULL AND m.home <> s.origin
    )
);
