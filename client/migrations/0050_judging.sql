-- Each message of a group is checked against the open invitations to successors.
CREATE INDEX requests_continuing ON requests (received) WHERE continues IS NOT NULL;

-- When this device first tried to judge the invitation to a successor.
ALTER TABLE requests ADD COLUMN first_attempt INTEGER;

-- Read marks of other devices that have arrived while messages of the group were waiting for that judgement.
CREATE TABLE early_read_marks (chat BLOB PRIMARY KEY, until INTEGER NOT NULL, time INTEGER NOT NULL) STRICT;
