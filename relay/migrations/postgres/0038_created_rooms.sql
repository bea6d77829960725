-- The number of rooms that the account has created at this relay since this column exists.
ALTER TABLE accounts ADD COLUMN created_rooms bigint NOT NULL DEFAULT 0;
