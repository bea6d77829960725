-- An owner from an older copy lacks the latest devices, and gives their ids to others.
INSERT OR IGNORE INTO strays
SELECT id FROM shard.devices d
WHERE NOT EXISTS (SELECT 1 FROM whole.devices o WHERE o.id = d.id AND o.account = d.account AND o.device = d.device)
    OR EXISTS (SELECT 1 FROM whole.deletions g WHERE g.account = d.account);
