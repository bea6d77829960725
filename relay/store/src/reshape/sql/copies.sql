-- The same rows and columns that the owner sends to a running shard. `{members}` selects the rows `m` of the rosters.
INSERT INTO shard.accounts (account, head, seq, created)
SELECT account, account, 0, created FROM whole.accounts WHERE account {accounts};
INSERT INTO shard.devices (id, account, device, active, shut, let_in)
SELECT id, account, device, active, shut, let_in FROM whole.devices WHERE account {accounts};
INSERT INTO shard.suspensions (account, since) SELECT account, since FROM whole.suspensions WHERE account {accounts};
INSERT INTO shard.moves (account, home, since) SELECT account, home, since FROM whole.moves WHERE account {accounts};
INSERT INTO shard.deletions (account, deleted) SELECT account, deleted FROM whole.deletions WHERE account {accounts};
INSERT INTO shard.blocks (by_account, account) SELECT by_account, account FROM whole.blocks WHERE by_account {accounts};
INSERT INTO shard.withheld (device, room, claimant, received)
SELECT w.device, w.room, w.claimant, w.received FROM shard.devices d CROSS JOIN whole.withheld w WHERE w.device = d.id;

INSERT OR IGNORE INTO shard.rooms (room, hub, epoch, suite, context, active, closed)
SELECT r.room, r.hub, r.epoch, r.suite, r.context, r.active, r.closed FROM whole.members m CROSS JOIN whole.rooms r
WHERE m.account {accounts} AND {members} AND +m.home = (SELECT domain FROM whole.owner) AND r.room = m.room;
INSERT INTO shard.members (room, account, device, home, from_epoch, to_epoch)
SELECT m.room, m.account, m.device, m.home, m.from_epoch, m.to_epoch FROM shard.rooms r CROSS JOIN whole.members m
WHERE m.room = r.room AND {members};
