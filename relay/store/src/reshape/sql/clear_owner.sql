DELETE FROM whole.mailbox;
DELETE FROM whole.outbox;
DELETE FROM whole.items;
DELETE FROM whole.welcomes;
DELETE FROM whole.device_state;
DELETE FROM whole.submit_windows;
DELETE FROM whole.wakes;
DELETE FROM whole.slot_outbox;
DELETE FROM whole.shards;
DELETE FROM whole.shard_lanes;
DELETE FROM whole.parcels;

INSERT INTO whole.outbox (lane, seq, item, bytes) SELECT lane, seq, n.id, bytes FROM all_outbox o CROSS JOIN item_ids n WHERE n.key = o.item;
INSERT INTO whole.slot_outbox (peer, slot, change) SELECT peer, n.id, n.change FROM all_slot_outbox o CROSS JOIN slot_changes n WHERE n.key = o.slot;
