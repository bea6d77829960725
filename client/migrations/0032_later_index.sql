-- Indexing one text costs several times as much as indexing it among many. So every new text waits in `search_forms`, also one in ASCII.
DROP TRIGGER message_text_added;
CREATE TRIGGER message_text_added AFTER INSERT ON messages WHEN new.text IS NOT NULL BEGIN
    INSERT INTO search_forms (local) VALUES (new.local);
END;

-- Without these, each page of a direct chat reads all messages of groups, and each text to a silent person all earlier ones.
CREATE INDEX messages_unknown_peer ON messages (to_alias, peer) WHERE peer IS NULL AND to_alias IS NOT NULL;
CREATE INDEX messages_of_peer ON messages (peer) WHERE account = peer;

-- A message of a group has no peer, and need not be written to these.
DROP INDEX messages_peer;
DROP INDEX messages_peer_sent;
DROP INDEX messages_peer_moment;
CREATE INDEX messages_peer ON messages (peer, rank) WHERE peer IS NOT NULL;
CREATE INDEX messages_peer_sent ON messages (peer, sent) WHERE peer IS NOT NULL;
CREATE INDEX messages_peer_moment ON messages (peer, rank, moment) WHERE peer IS NOT NULL;
