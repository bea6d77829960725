-- Whether an awaited member has written in a former room, and so needs an invitation now.
ALTER TABLE awaited_members ADD COLUMN has_written INTEGER NOT NULL DEFAULT 0;
