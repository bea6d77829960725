-- The keys by which a program may repeat a send without sending twice.
CREATE TABLE send_keys (key TEXT NOT NULL UNIQUE, local INTEGER NOT NULL) STRICT;
