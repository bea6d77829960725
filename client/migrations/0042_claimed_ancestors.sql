-- The rooms from which a successor descends according to its invitation. A newcomer knows none of them (spec/moving.md).
CREATE TABLE claimed_ancestors (
    room BLOB PRIMARY KEY,
    ancestors BLOB NOT NULL
) STRICT, WITHOUT ROWID;
