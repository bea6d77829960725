-- For an account that is out: when a relay got the commit or statement that ended the membership. `time` is when a person asked for the
-- latest decision, which may be earlier, or may be a ban that followed.
ALTER TABLE memberships ADD COLUMN ended INTEGER NOT NULL DEFAULT 0;
-- Whether the chat does not show that yet, because a commit in the current room is expected to.
ALTER TABLE memberships ADD COLUMN lacks_line INTEGER NOT NULL DEFAULT 0;
UPDATE memberships SET ended = time;
