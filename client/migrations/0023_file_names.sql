-- `search` finds a message by the names of its files. They are part of its row in `search_forms`, so a message with files has such a row
-- even if its text is ASCII. A text is in the index by itself only if its message has no such row.
INSERT INTO message_text (message_text, rowid, text)
    SELECT 'delete', local, text FROM messages
    WHERE text IS NOT NULL AND details -> '$.files' IS NOT NULL AND local NOT IN (SELECT local FROM search_forms);
INSERT OR IGNORE INTO search_forms (local)
    SELECT local FROM messages WHERE text IS NOT NULL AND details -> '$.files' IS NOT NULL;

DROP TRIGGER message_text_added;
DROP TRIGGER message_text_removed;
DROP TRIGGER message_text_changed;

CREATE TRIGGER message_text_added AFTER INSERT ON messages WHEN new.text IS NOT NULL BEGIN
    INSERT INTO search_forms (local)
        SELECT new.local WHERE octet_length(new.text) <> length(new.text) OR new.details -> '$.files' IS NOT NULL;
    INSERT INTO message_text (rowid, text)
        SELECT new.local, new.text WHERE NOT EXISTS (SELECT 1 FROM search_forms WHERE local = new.local);
END;
CREATE TRIGGER message_text_removed AFTER DELETE ON messages WHEN old.text IS NOT NULL BEGIN
    INSERT INTO message_text (message_text, rowid, text)
        SELECT 'delete', old.local, old.text WHERE NOT EXISTS (SELECT 1 FROM search_forms WHERE local = old.local);
    DELETE FROM search_forms WHERE local = old.local;
END;
CREATE TRIGGER message_text_changed AFTER UPDATE OF text, details ON messages
WHEN old.text IS NOT new.text OR (old.details -> '$.files') IS NOT (new.details -> '$.files') BEGIN
    INSERT INTO message_text (message_text, rowid, text)
        SELECT 'delete', old.local, old.text
        WHERE old.text IS NOT NULL AND NOT EXISTS (SELECT 1 FROM search_forms WHERE local = old.local);
    DELETE FROM search_forms WHERE local = old.local;
    INSERT INTO search_forms (local)
        SELECT new.local
        WHERE new.text IS NOT NULL AND (octet_length(new.text) <> length(new.text) OR new.details -> '$.files' IS NOT NULL);
    INSERT INTO message_text (rowid, text)
        SELECT new.local, new.text
        WHERE new.text IS NOT NULL AND NOT EXISTS (SELECT 1 FROM search_forms WHERE local = new.local);
END;
