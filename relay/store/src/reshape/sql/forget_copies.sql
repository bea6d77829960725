DELETE FROM shard.mailbox WHERE device IN (SELECT id FROM strays);
DELETE FROM shard.device_state WHERE device IN (SELECT id FROM strays);
DELETE FROM shard.submit_windows WHERE device IN (SELECT id FROM strays);
DELETE FROM shard.slots WHERE device IN (SELECT id FROM strays);
UPDATE shard.items SET submitter = NULL, number = NULL WHERE submitter IN (SELECT id FROM strays);

DELETE FROM shard.accounts;
DELETE FROM shard.devices;
DELETE FROM shard.suspensions;
DELETE FROM shard.moves;
DELETE FROM shard.deletions;
DELETE FROM shard.blocks;
DELETE FROM shard.withheld;
DELETE FROM shard.rooms;
DELETE FROM shard.members;
