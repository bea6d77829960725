-- Since when a right has had its value. `time` also advances when a later decision only confirms the value, as a removal does after a demotion.
ALTER TABLE decided_rights ADD COLUMN since INTEGER NOT NULL DEFAULT 0;
UPDATE decided_rights SET since = time;
