-- A message from another program has an `origin` in its details. It has no column, so that devices of earlier versions can copy it.
CREATE INDEX messages_of_import ON messages (details ->> '$.origin.import')
    WHERE account IS NULL AND details ->> '$.origin.import' IS NOT NULL;
CREATE UNIQUE INDEX messages_imported_once ON messages (id) WHERE account IS NULL AND details ->> '$.origin.import' IS NOT NULL;

-- Those that wait to be uploaded for the account's other devices.
CREATE TABLE unshared_imports (local INTEGER PRIMARY KEY) STRICT;
-- The records `import-part/…` whose messages this device has.
CREATE TABLE import_parts (name TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;

-- Conversations that were cleared at a time, until the messages that were imported before are deleted.
CREATE TABLE cleared_imports (conversation BLOB NOT NULL, at INTEGER NOT NULL) STRICT;

-- Has a row while the search index contains traces of texts that were deleted in bulk.
CREATE TABLE index_traces (one INTEGER PRIMARY KEY CHECK (one = 1), merging INTEGER NOT NULL) STRICT;

-- No relay keeps their files, so those are never deleted to make space.
ALTER TABLE blobs ADD COLUMN imported INTEGER NOT NULL DEFAULT 0;
CREATE INDEX blobs_cached ON blobs (bytes) WHERE imported = 0;
CREATE TRIGGER blob_imported AFTER INSERT ON blobs BEGIN
    UPDATE blobs SET imported = 1 WHERE id = new.id AND EXISTS (
        SELECT 1 FROM file_references f CROSS JOIN messages m USING (local)
        WHERE f.blob = new.blob AND m.details ->> '$.origin.import' IS NOT NULL);
END;
