-- Indexing one text costs several times as much as indexing it among many. So every new text waits in `search_forms`, also one in ASCII.
DROP TRIGGER message_text_added;
CREATE TRIGGER message_text_added AFTER INSERT ON messages WHEN new.text IS NOT NULL BEGIN
    INSERT INTO search_forms (local) VALUES (new.local);
END;

-- Without these, each page of a direct chat reads all messages of groups, and each text to a silent person all earlier ones.
CREATE INDEX messages_unknown_peer ON messages (to_alias, peer) WHERE peer IS NULL AND to_alias IS NOT NULL;
CREATE INDEX messages_of_peer ON messages (peer) WHERE account = peer;
