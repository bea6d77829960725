-- From this version on, PostgreSQL has `code_key`, `mark_key` and `wake_key` encrypted, which older programs cannot read.
-- A `code_key` that no code needs is made again on first use, because the log of PostgreSQL has the one of a migration in clear.
DELETE FROM code_key WHERE NOT EXISTS (SELECT 1 FROM codes);
