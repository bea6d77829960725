-- Whether the user has added a removed person who still had leaves in the room. Their devices may have closed the group, so the
-- leaves are replaced.
ALTER TABLE movers ADD COLUMN is_added_again INTEGER NOT NULL DEFAULT 0;
