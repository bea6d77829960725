-- What a program keeps for itself on this device.
CREATE TABLE local_values (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
