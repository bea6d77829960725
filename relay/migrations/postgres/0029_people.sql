-- Each account, and each person for whom a name is reserved. The fields are those of `Person`. `words` has what a search finds, each
-- word after a space; it is empty until the person is in `person_words`.
CREATE TABLE people (
    person text COLLATE "C" PRIMARY KEY,
    name text COLLATE "C" NOT NULL UNIQUE,
    account bytea UNIQUE,
    full_name text COLLATE "C" NOT NULL DEFAULT '',
    sign_in text COLLATE "C" UNIQUE,
    external_id text COLLATE "C",
    scim text COLLATE "C",
    listed bigint NOT NULL DEFAULT 1,
    guest_until bigint,
    deactivated bigint,
    held bigint NOT NULL DEFAULT 0,
    removed bigint,
    words text COLLATE "C" NOT NULL DEFAULT ''
);
CREATE INDEX people_external ON people (external_id) WHERE external_id IS NOT NULL;
CREATE INDEX people_guests ON people (guest_until) WHERE guest_until IS NOT NULL;
CREATE INDEX people_deactivated ON people (deactivated) WHERE deactivated IS NOT NULL;
CREATE INDEX people_unindexed ON people (name) WHERE words = '';
INSERT INTO people (person, name, account)
    SELECT replace(gen_random_uuid()::text, '-', ''), name, account FROM aliases n WHERE NOT EXISTS (SELECT 1 FROM deletions d WHERE d.account = n.account);

-- Each person also has the empty word.
CREATE TABLE person_words (word text COLLATE "C" NOT NULL, name text COLLATE "C" NOT NULL, PRIMARY KEY (word, name));
CREATE INDEX person_words_name ON person_words (name, word);

-- `folded` is the name in lower case.
CREATE TABLE teams (team bytea PRIMARY KEY, name text COLLATE "C" NOT NULL, folded text COLLATE "C" NOT NULL UNIQUE, words text COLLATE "C" NOT NULL, scim text COLLATE "C", external_id text COLLATE "C");
CREATE TABLE team_members (team bytea NOT NULL, person text COLLATE "C" NOT NULL, PRIMARY KEY (team, person));
CREATE INDEX team_members_person ON team_members (person);

-- Groups in the directory. `listing` is a listed-group in CBOR, and `position` sorts them.
CREATE TABLE listings (room bytea PRIMARY KEY, account bytea NOT NULL, position text COLLATE "C" NOT NULL UNIQUE, words text COLLATE "C" NOT NULL, listing bytea NOT NULL);

-- What becomes of the person who registers. `teams` has a name on each line.
ALTER TABLE invites ADD COLUMN person text COLLATE "C";
ALTER TABLE invites ADD COLUMN teams text COLLATE "C";
ALTER TABLE invites ADD COLUMN guest_days bigint;
CREATE INDEX invites_person ON invites (person) WHERE person IS NOT NULL;
ALTER TABLE admissions ADD COLUMN person text COLLATE "C";
ALTER TABLE admissions ADD COLUMN teams text COLLATE "C";
ALTER TABLE admissions ADD COLUMN sign_in text COLLATE "C";
ALTER TABLE admissions ADD COLUMN full_name text COLLATE "C";
-- The address itself, if the relay is configured to remember it.
ALTER TABLE codes ADD COLUMN remembered text COLLATE "C";

-- Set for a device that the operator has shut out: the highest id of a device at that time. Its thief could link later ones.
ALTER TABLE devices ADD COLUMN shut bigint;
ALTER TABLE rooms ADD COLUMN closed bigint NOT NULL DEFAULT 0;
ALTER TABLE admin_tokens ADD COLUMN scim bigint NOT NULL DEFAULT 0;

-- For the questions of SCIM.
CREATE INDEX people_called ON people (lower(full_name));
CREATE INDEX people_scim ON people (name) WHERE scim IS NOT NULL AND removed IS NULL;
CREATE INDEX teams_external ON teams (external_id) WHERE external_id IS NOT NULL;
CREATE INDEX identities_subject ON identities (subject);
