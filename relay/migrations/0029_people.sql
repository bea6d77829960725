-- Each account, and each person for whom a name is reserved. The fields are those of `Person`. `words` has what a search finds, each
-- word after a space; it is empty until the person is in `person_words`.
CREATE TABLE people (
    person TEXT PRIMARY KEY,
    name TEXT NOT NULL UNIQUE,
    account BLOB UNIQUE,
    full_name TEXT NOT NULL DEFAULT '',
    sign_in TEXT UNIQUE,
    external_id TEXT,
    scim TEXT,
    listed INTEGER NOT NULL DEFAULT 1,
    guest_until INTEGER,
    deactivated INTEGER,
    held INTEGER NOT NULL DEFAULT 0,
    removed INTEGER,
    words TEXT NOT NULL DEFAULT ''
) STRICT;
CREATE INDEX people_external ON people (external_id) WHERE external_id IS NOT NULL;
CREATE INDEX people_guests ON people (guest_until) WHERE guest_until IS NOT NULL;
CREATE INDEX people_deactivated ON people (deactivated) WHERE deactivated IS NOT NULL;
CREATE INDEX people_unindexed ON people (name) WHERE words = '';
INSERT INTO people (person, name, account)
    SELECT lower(hex(randomblob(16))), name, account FROM aliases n WHERE NOT EXISTS (SELECT 1 FROM deletions d WHERE d.account = n.account);

-- Each person also has the empty word.
CREATE TABLE person_words (word TEXT NOT NULL, name TEXT NOT NULL, PRIMARY KEY (word, name)) STRICT, WITHOUT ROWID;
CREATE INDEX person_words_name ON person_words (name, word);

-- `folded` is the name in lower case.
CREATE TABLE teams (team BLOB PRIMARY KEY, name TEXT NOT NULL, folded TEXT NOT NULL UNIQUE, words TEXT NOT NULL, scim TEXT, external_id TEXT) STRICT;
CREATE TABLE team_members (team BLOB NOT NULL, person TEXT NOT NULL, PRIMARY KEY (team, person)) STRICT, WITHOUT ROWID;
CREATE INDEX team_members_person ON team_members (person);

-- Groups in the directory. `listing` is a listed-group in CBOR, and `position` sorts them.
CREATE TABLE listings (room BLOB PRIMARY KEY, account BLOB NOT NULL, position TEXT NOT NULL UNIQUE, words TEXT NOT NULL, listing BLOB NOT NULL) STRICT;

-- What becomes of the person who registers. `teams` has a name on each line.
ALTER TABLE invites ADD COLUMN person TEXT;
ALTER TABLE invites ADD COLUMN teams TEXT;
ALTER TABLE invites ADD COLUMN guest_days INTEGER;
CREATE INDEX invites_person ON invites (person) WHERE person IS NOT NULL;
ALTER TABLE admissions ADD COLUMN person TEXT;
ALTER TABLE admissions ADD COLUMN teams TEXT;
ALTER TABLE admissions ADD COLUMN sign_in TEXT;
ALTER TABLE admissions ADD COLUMN full_name TEXT;
-- The address itself, if the relay is configured to remember it.
ALTER TABLE codes ADD COLUMN remembered TEXT;

-- Set for a device that the operator has shut out: the highest id of a device at that time. Its thief could link later ones.
ALTER TABLE devices ADD COLUMN shut INTEGER;
ALTER TABLE rooms ADD COLUMN closed INTEGER NOT NULL DEFAULT 0;
ALTER TABLE admin_tokens ADD COLUMN scim INTEGER NOT NULL DEFAULT 0;

-- For the questions of SCIM.
CREATE INDEX people_called ON people (lower(full_name));
CREATE INDEX people_scim ON people (name) WHERE scim IS NOT NULL AND removed IS NULL;
CREATE INDEX teams_external ON teams (external_id) WHERE external_id IS NOT NULL;
CREATE INDEX identities_subject ON identities (subject);
