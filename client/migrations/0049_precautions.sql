-- Nothing waits for a chain that is requested as a precaution. After a failure, it is paused until the next comparison with the relay.
ALTER TABLE wanted_chains ADD COLUMN is_precaution INTEGER NOT NULL DEFAULT 0;
ALTER TABLE wanted_chains ADD COLUMN is_paused INTEGER NOT NULL DEFAULT 0;
