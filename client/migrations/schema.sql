-- The schema of a new vault. Generated from the migrations by `POSTHOUSE_WRITE_DOCS=1 cargo test --workspace --lib up_to_date`.

CREATE TABLE owner (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    alias TEXT NOT NULL,
    relay_url TEXT NOT NULL,
    device_seed BLOB NOT NULL,
    seal_secret BLOB NOT NULL,
    -- The 24 words, until they were shown.
    recovery TEXT,
    chain BLOB NOT NULL,
    claim BLOB NOT NULL,
    -- The relay's binding; absent until it confirmed the registration.
    binding BLOB,
    -- One life of this vault's numbers: a copy that is restored shows an old one.
    incarnation BLOB NOT NULL,
    -- The last number that was given to a submit, and the last mailbox position that is in this vault.
    last_number INTEGER NOT NULL DEFAULT 0,
    cursor INTEGER NOT NULL DEFAULT 0,
    created INTEGER NOT NULL,
    registered INTEGER
, restored INTEGER, revoked INTEGER, rolled_back INTEGER, deleted INTEGER) STRICT;

CREATE TABLE relays (
    domain TEXT PRIMARY KEY,
    manifest BLOB NOT NULL,
    pinned INTEGER NOT NULL
) STRICT;

CREATE TABLE contacts (
    account BLOB PRIMARY KEY,
    alias TEXT UNIQUE,
    chain BLOB NOT NULL,
    bound INTEGER NOT NULL,
    consent INTEGER NOT NULL DEFAULT 0,
    added INTEGER NOT NULL
) STRICT;

CREATE TABLE blocks (
    account BLOB PRIMARY KEY,
    blocked INTEGER NOT NULL,
    told INTEGER NOT NULL
) STRICT;

CREATE TABLE newcomers (
    alias TEXT PRIMARY KEY,
    account BLOB NOT NULL,
    chain BLOB NOT NULL,
    bound INTEGER NOT NULL,
    seen INTEGER NOT NULL
) STRICT;

CREATE TABLE mls (
    key BLOB PRIMARY KEY,
    value BLOB NOT NULL
) STRICT;

CREATE TABLE messages (
    local INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB,
    peer BLOB,
    to_alias TEXT,
    id BLOB,
    account BLOB,
    outgoing INTEGER NOT NULL,
    sent INTEGER NOT NULL,
    received INTEGER,
    content BLOB,
    text TEXT,
    state TEXT NOT NULL,
    reason TEXT,
    unread INTEGER NOT NULL DEFAULT 0,
    -- Own: the number under which it was submitted. Theirs: the hash of the sealed body.
    number INTEGER,
    body_hash BLOB
, kind TEXT NOT NULL DEFAULT 'text', news TEXT, rank INTEGER NOT NULL DEFAULT 4611686018427387904, by_alias TEXT, about BLOB, mentions BLOB, mentioned INTEGER NOT NULL DEFAULT 0, forwarded INTEGER NOT NULL DEFAULT 0, revision INTEGER NOT NULL DEFAULT 0, revised_by BLOB, edited INTEGER, deleted INTEGER, timer INTEGER, expires INTEGER, moment INTEGER NOT NULL DEFAULT 0, details TEXT) STRICT;

CREATE UNIQUE INDEX messages_once ON messages (account, room, id) WHERE id IS NOT NULL;

CREATE INDEX messages_unread ON messages (local) WHERE unread = 1;

CREATE INDEX messages_number ON messages (number) WHERE number IS NOT NULL;

CREATE INDEX messages_body ON messages (body_hash) WHERE body_hash IS NOT NULL;

CREATE TABLE intents (
    local INTEGER PRIMARY KEY REFERENCES messages (local),
    alias TEXT NOT NULL
, despite_removals INTEGER NOT NULL DEFAULT 0, shareable INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE INDEX intents_alias ON intents (alias, local);

CREATE TABLE outbox (
    number INTEGER PRIMARY KEY,
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    body BLOB NOT NULL,
    local INTEGER NOT NULL REFERENCES messages (local)
) STRICT;

CREATE TABLE foundings (
    peer BLOB PRIMARY KEY,
    room BLOB,
    group_info BLOB,
    founded INTEGER NOT NULL DEFAULT 0,
    attempts INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE commits (
    room BLOB PRIMARY KEY,
    epoch INTEGER NOT NULL,
    hash BLOB NOT NULL,
    upload BLOB NOT NULL
, again INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE TABLE requests (
    room BLOB PRIMARY KEY,
    account BLOB NOT NULL,
    alias TEXT NOT NULL,
    delivery BLOB,
    received INTEGER NOT NULL,
    standing TEXT NOT NULL CHECK (standing IN ('asking', 'accepted', 'blocked')),
    verified INTEGER NOT NULL DEFAULT 0,
    dropped INTEGER NOT NULL DEFAULT 0,
    reason TEXT
, kind INTEGER NOT NULL DEFAULT 1, consented INTEGER NOT NULL DEFAULT 0, continues BLOB, offered TEXT, restored INTEGER NOT NULL DEFAULT 0, seconds_tried INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE INDEX requests_account ON requests (account);

CREATE TABLE held (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    item BLOB NOT NULL
) STRICT;

CREATE INDEX held_room ON held (room, id);

CREATE TABLE epoch_relays (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    relay TEXT NOT NULL,
    PRIMARY KEY (room, epoch, relay)
) STRICT, WITHOUT ROWID;

CREATE TABLE epoch_ends (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    relay TEXT NOT NULL,
    PRIMARY KEY (room, epoch, relay)
) STRICT, WITHOUT ROWID;

CREATE TABLE key_packages (
    hash BLOB PRIMARY KEY,
    suite INTEGER NOT NULL,
    last_resort INTEGER NOT NULL,
    uploaded INTEGER NOT NULL DEFAULT 0,
    bytes BLOB NOT NULL,
    created INTEGER NOT NULL
, is_outdated INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE TABLE links (
    domain TEXT NOT NULL,
    seq INTEGER NOT NULL,
    manifest BLOB NOT NULL,
    PRIMARY KEY (domain, seq)
) STRICT;

CREATE TABLE "rooms" (
    room BLOB PRIMARY KEY,
    kind INTEGER NOT NULL,
    suite INTEGER NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('founding', 'active', 'broken', 'left', 'removed')),
    peer BLOB,
    hub TEXT NOT NULL,
    epoch INTEGER NOT NULL,
    first_epoch INTEGER NOT NULL,
    stale INTEGER,
    reason TEXT,
    created INTEGER NOT NULL,
    manifest INTEGER NOT NULL DEFAULT 0
, awaited INTEGER, chat BLOB, current BLOB, conversation TEXT AS (kind || iif(kind = 4, '', hex(coalesce(peer, chat, room))))) STRICT;

CREATE INDEX rooms_peer ON rooms (peer, room);

CREATE TABLE publications (
    room BLOB PRIMARY KEY,
    group_info BLOB NOT NULL
) STRICT;

CREATE TABLE contexts (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    context BLOB NOT NULL,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

CREATE TABLE members (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    role INTEGER NOT NULL,
    home TEXT NOT NULL,
    devices INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX members_account ON members (account);

CREATE TABLE room_infos (
    room BLOB PRIMARY KEY,
    version INTEGER NOT NULL,
    id BLOB NOT NULL,
    name TEXT NOT NULL,
    description TEXT NOT NULL,
    picture BLOB
) STRICT;

CREATE TABLE changes (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    change TEXT NOT NULL,
    account BLOB,
    state TEXT NOT NULL CHECK (state IN ('waiting', 'deciding', 'done', 'refused')),
    reason TEXT,
    -- Whether it goes into a commit of its own, and how often it was tried in vain.
    alone INTEGER NOT NULL DEFAULT 0,
    attempts INTEGER NOT NULL DEFAULT 0,
    -- Not before this time, after another commit was decided.
    due INTEGER NOT NULL DEFAULT 0,
    created INTEGER NOT NULL
, carried INTEGER NOT NULL DEFAULT 0, automatic INTEGER NOT NULL DEFAULT 0, not_before INTEGER, held TEXT) STRICT;

CREATE INDEX changes_room ON changes (room, id);

CREATE INDEX changes_open ON changes (room) WHERE state IN ('waiting', 'deciding');

CREATE TABLE claims (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    claim BLOB NOT NULL,
    claimed INTEGER NOT NULL,
    packages BLOB,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE leavings (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    claim BLOB NOT NULL,
    due INTEGER NOT NULL, time INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE unattributed (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    home TEXT NOT NULL,
    epoch INTEGER NOT NULL,
    received INTEGER NOT NULL,
    content BLOB NOT NULL,
    body_hash BLOB NOT NULL UNIQUE
, postponed INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE INDEX unattributed_account ON unattributed (account, id);

CREATE INDEX messages_news ON messages (local) WHERE news IS NOT NULL;

CREATE INDEX messages_room ON messages (room, rank);

CREATE INDEX messages_rank ON messages (rank);

CREATE INDEX messages_room_sent ON messages (room, sent);

CREATE INDEX messages_imported ON messages (to_alias) WHERE rank < 4611686018427387904;

CREATE TRIGGER messages_proven BEFORE INSERT ON messages
WHEN new.rank = 4611686018427387904 AND new.id IS NOT NULL BEGIN
    DELETE FROM messages WHERE account = new.account AND room = new.room AND id = new.id AND rank < 4611686018427387904;
END;

CREATE TABLE retention (
    conversation BLOB PRIMARY KEY,
    days INTEGER NOT NULL CHECK (days > 0)
) STRICT;

CREATE TABLE backup_key (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    key BLOB NOT NULL,
    recovery BLOB NOT NULL
) STRICT;

CREATE TABLE device_names (
    device BLOB PRIMARY KEY,
    name TEXT NOT NULL
) STRICT;

CREATE TABLE enrolments (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    alias TEXT NOT NULL,
    device_seed BLOB NOT NULL,
    seal_secret BLOB NOT NULL
) STRICT;

CREATE TABLE heard (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    account BLOB NOT NULL,
    newest INTEGER NOT NULL,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE receipts (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    elsewhere INTEGER NOT NULL,
    delivered INTEGER NOT NULL,
    read INTEGER NOT NULL,
    PRIMARY KEY (room, account, elsewhere)
) STRICT;

CREATE TABLE arrivals (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT;

CREATE TABLE own_slots (
    room BLOB NOT NULL,
    kind INTEGER NOT NULL,
    tag BLOB NOT NULL,
    version INTEGER NOT NULL DEFAULT 0,
    stored INTEGER NOT NULL DEFAULT 0,
    said BLOB,
    wanted INTEGER NOT NULL,
    PRIMARY KEY (room, kind)
) STRICT, WITHOUT ROWID;

CREATE INDEX own_slots_wanted ON own_slots (room) WHERE wanted = 1;

CREATE TABLE slot_keys (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    key BLOB NOT NULL,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

CREATE TABLE last_seen (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    account BLOB NOT NULL,
    version INTEGER NOT NULL,
    at INTEGER,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

CREATE INDEX last_seen_account ON last_seen (account);

CREATE TABLE slot_state (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    seen INTEGER NOT NULL,
    active INTEGER NOT NULL
) STRICT;

CREATE TABLE privacy (
    conversation BLOB PRIMARY KEY,
    receipts INTEGER,
    typing INTEGER,
    last_seen INTEGER
) STRICT;

CREATE INDEX messages_id ON messages (id) WHERE id IS NOT NULL;

CREATE INDEX messages_mark ON messages (about) WHERE kind = 'mark';

CREATE TABLE marks (
    id BLOB NOT NULL,
    kind TEXT NOT NULL,
    conversation BLOB NOT NULL,
    target BLOB NOT NULL,
    account BLOB NOT NULL,
    own INTEGER NOT NULL,
    revision INTEGER NOT NULL DEFAULT 0,
    text TEXT,
    mentioned INTEGER NOT NULL DEFAULT 0,
    -- Whether its sender could delete what others wrote.
    moderates INTEGER NOT NULL DEFAULT 0,
    sent INTEGER NOT NULL,
    received INTEGER NOT NULL,
    UNIQUE (id, kind)
) STRICT;

CREATE INDEX marks_target ON marks (target);

CREATE TRIGGER messages_unmarked AFTER DELETE ON messages WHEN old.id IS NOT NULL AND old.rank = 4611686018427387904 BEGIN
    DELETE FROM marks WHERE target = old.id;
END;

CREATE TABLE lists (
    name TEXT PRIMARY KEY,
    created INTEGER NOT NULL
) STRICT;

CREATE TABLE list_people (
    list TEXT NOT NULL,
    alias TEXT NOT NULL,
    UNIQUE (list, alias)
) STRICT;

CREATE INDEX messages_expires ON messages (expires) WHERE expires IS NOT NULL;

CREATE TABLE facts (
    conversation BLOB NOT NULL,
    subject TEXT NOT NULL,
    version INTEGER NOT NULL,
    id BLOB NOT NULL,
    value INTEGER,
    UNIQUE (conversation, subject)
) STRICT;

CREATE TABLE records (
    name TEXT NOT NULL UNIQUE,
    time INTEGER NOT NULL,
    value TEXT
, told INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE TABLE profiles (
    account BLOB NOT NULL UNIQUE,
    version INTEGER NOT NULL,
    id BLOB NOT NULL,
    name TEXT NOT NULL,
    status TEXT NOT NULL,
    picture BLOB
) STRICT;

CREATE TABLE introductions (
    place TEXT NOT NULL UNIQUE,
    version INTEGER NOT NULL
, sent INTEGER NOT NULL DEFAULT 0, has_newcomers INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE TABLE invite_links (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    secret BLOB NOT NULL,
    -- Whether an admin decides on each who comes by it; how many it is for, and how many came; until when it is good.
    approve INTEGER NOT NULL,
    uses INTEGER,
    used INTEGER NOT NULL DEFAULT 0,
    expires INTEGER,
    revoked INTEGER NOT NULL DEFAULT 0,
    created INTEGER NOT NULL
, listed BLOB, record TEXT NOT NULL DEFAULT '', adopted INTEGER NOT NULL DEFAULT 0, doubted INTEGER NOT NULL DEFAULT 0, head BLOB, maker TEXT) STRICT;

CREATE TABLE applicants (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    link INTEGER NOT NULL,
    alias TEXT NOT NULL,
    device BLOB NOT NULL,
    reply BLOB NOT NULL,
    asked INTEGER NOT NULL,
    received INTEGER NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('unchecked', 'asking', 'admitted', 'over')),
    -- The change by which they come in.
    change INTEGER,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE joins (
    link BLOB PRIMARY KEY,
    maker TEXT NOT NULL,
    tag BLOB NOT NULL,
    secret BLOB NOT NULL,
    asked INTEGER NOT NULL,
    again INTEGER NOT NULL,
    state TEXT NOT NULL CHECK (state IN ('asking', 'waiting', 'admitted', 'joined', 'refused', 'unanswered')),
    outcome INTEGER,
    reason TEXT,
    room BLOB
) STRICT;

CREATE INDEX joins_tag ON joins (tag);

CREATE TABLE cards (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    account BLOB NOT NULL,
    home TEXT NOT NULL,
    sealed BLOB NOT NULL
) STRICT;

CREATE TABLE healing (
    room BLOB PRIMARY KEY,
    lost INTEGER NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    due INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE stays (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE seals (
    body BLOB PRIMARY KEY,
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    local INTEGER NOT NULL,
    sealed INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX seals_sealed ON seals (sealed);

CREATE TABLE resent (
    device BLOB NOT NULL,
    body BLOB NOT NULL,
    sent INTEGER NOT NULL,
    local INTEGER NOT NULL,
    PRIMARY KEY (device, body)
) STRICT, WITHOUT ROWID;

CREATE TABLE gaps (
    local INTEGER PRIMARY KEY,
    room BLOB NOT NULL,
    body BLOB NOT NULL UNIQUE,
    epoch INTEGER NOT NULL,
    asked INTEGER,
    filled INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE history_taken (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    giver BLOB NOT NULL,
    secret BLOB NOT NULL,
    upto INTEGER NOT NULL,
    first INTEGER NOT NULL,
    part INTEGER NOT NULL DEFAULT 0,
    below INTEGER NOT NULL
) STRICT;

CREATE TABLE history_given (
    device BLOB PRIMARY KEY,
    secret BLOB NOT NULL,
    since INTEGER NOT NULL
) STRICT;

CREATE INDEX records_untold ON records (name) WHERE told = 0;

CREATE TABLE history_sought (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    first INTEGER NOT NULL,
    asked BLOB,
    since INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE deletions (
    account BLOB PRIMARY KEY,
    deleted INTEGER NOT NULL,
    by_owner INTEGER NOT NULL
, noticed INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;

CREATE TABLE comparisons (
    domain TEXT NOT NULL UNIQUE,
    outcome TEXT NOT NULL,
    failures INTEGER NOT NULL DEFAULT 0,
    due INTEGER NOT NULL
) STRICT;

CREATE VIEW doubted AS
    SELECT c.account AS account, c.alias AS alias, x.domain AS domain
    FROM comparisons x JOIN contacts c ON substr(c.alias, instr(c.alias, '@') + 1) = x.domain
    WHERE x.outcome = 'different'
        AND NOT EXISTS (SELECT 1 FROM records r WHERE r.name = 'verified/' || lower(hex(c.account)) AND r.value IS NOT NULL);

CREATE TRIGGER messages_moment AFTER INSERT ON messages WHEN new.moment = 0 BEGIN
    UPDATE messages SET moment = min(new.sent, 8796093022207) * 1048576 WHERE local = new.local;
END;

CREATE VIEW last_heard AS
    SELECT r.room AS room, CASE WHEN (SELECT count(*) FROM rooms o WHERE o.peer = r.peer AND o.state = 'active') > 1 THEN
        (SELECT m.local FROM messages m WHERE m.room = r.room AND m.outgoing = 0 ORDER BY m.rank DESC, m.local DESC LIMIT 1) END AS local
    FROM rooms r WHERE r.peer IS NOT NULL;

CREATE INDEX messages_room_moment ON messages (room, rank, moment);

CREATE INDEX messages_moment ON messages (rank, moment);

CREATE TABLE renewals (
    room BLOB PRIMARY KEY,
    due INTEGER NOT NULL
, is_for_block INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;

CREATE TABLE search_forms (
    local INTEGER PRIMARY KEY,
    text TEXT
) STRICT;

CREATE INDEX search_forms_missing ON search_forms (local) WHERE text IS NULL;

CREATE VIEW searched_texts AS
    SELECT m.local AS local, iif(f.local IS NULL, m.text, f.text) AS text
    FROM messages m LEFT JOIN search_forms f ON f.local = m.local
    WHERE iif(f.local IS NULL, m.text, f.text) IS NOT NULL;

CREATE VIRTUAL TABLE message_text
    USING fts5 (text, content = 'searched_texts', content_rowid = 'local', tokenize = 'trigram');

CREATE TRIGGER search_forms_made AFTER UPDATE OF text ON search_forms WHEN old.text IS NULL AND new.text IS NOT NULL BEGIN
    INSERT INTO message_text (rowid, text) VALUES (new.local, new.text);
END;

CREATE TRIGGER search_forms_removed AFTER DELETE ON search_forms WHEN old.text IS NOT NULL BEGIN
    INSERT INTO message_text (message_text, rowid, text) VALUES ('delete', old.local, old.text);
END;

CREATE TABLE doubted_devices (
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    asked INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (account, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE foreign_devices (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE unchecked_rooms (room BLOB PRIMARY KEY) STRICT, WITHOUT ROWID;

CREATE TRIGGER messages_details AFTER INSERT ON messages WHEN new.forwarded = 1 AND new.details IS NULL BEGIN
    UPDATE messages SET details = '{"forwarded":true}' WHERE local = new.local;
END;

CREATE TRIGGER messages_forwarded AFTER INSERT ON messages
WHEN new.forwarded = 0 AND new.details IS NOT NULL AND new.details ->> 'forwarded' BEGIN
    UPDATE messages SET forwarded = 1 WHERE local = new.local;
END;

CREATE TABLE blobs (
    id INTEGER PRIMARY KEY,
    blob BLOB NOT NULL UNIQUE,
    chunks BLOB NOT NULL,
    bytes INTEGER NOT NULL,
    used INTEGER NOT NULL,
    complete INTEGER NOT NULL
, imported INTEGER NOT NULL DEFAULT 0) STRICT;

CREATE INDEX blobs_used ON blobs (used);

CREATE TABLE uploads (
    local INTEGER NOT NULL,
    blob BLOB NOT NULL,
    due INTEGER,
    PRIMARY KEY (local, blob)
) STRICT, WITHOUT ROWID;

CREATE TABLE sent_files (
    digest BLOB PRIMARY KEY,
    blob BLOB NOT NULL,
    local INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX sent_files_local ON sent_files (local);

CREATE TABLE file_references (
    local INTEGER NOT NULL,
    blob BLOB NOT NULL, counted INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (local, blob)
) STRICT, WITHOUT ROWID;

CREATE INDEX file_references_blob ON file_references (blob);

CREATE TABLE shared_files (
    blob BLOB PRIMARY KEY,
    messages INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE released_files (
    blob BLOB PRIMARY KEY
) STRICT, WITHOUT ROWID;

CREATE TRIGGER files_added AFTER INSERT ON messages WHEN new.details IS NOT NULL BEGIN
    INSERT OR IGNORE INTO file_references (local, blob)
        SELECT new.local, unhex(file.value ->> 'blob') FROM json_each(new.details, '$.files') AS file;
END;

CREATE TRIGGER files_withdrawn AFTER DELETE ON messages WHEN old.details IS NOT NULL BEGIN
    DELETE FROM file_references WHERE local = old.local;
END;

CREATE TRIGGER files_deleted AFTER UPDATE OF details ON messages WHEN new.details IS NULL AND old.details IS NOT NULL BEGIN
    DELETE FROM file_references WHERE local = old.local;
END;

CREATE TRIGGER file_unreferenced AFTER DELETE ON file_references BEGIN
    DELETE FROM uploads WHERE local = old.local;
    DELETE FROM sent_files WHERE local = old.local;
    UPDATE blobs SET used = 0 WHERE blob = old.blob AND NOT EXISTS (SELECT 1 FROM file_references WHERE blob = old.blob);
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

CREATE TABLE large_pictures (
    owner BLOB NOT NULL UNIQUE,
    blob BLOB NOT NULL,
    file TEXT NOT NULL,
    due INTEGER,
    sealed BLOB
, small BLOB) STRICT;

CREATE INDEX large_pictures_due ON large_pictures (due) WHERE due IS NOT NULL;

CREATE TABLE revocations (
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    noticed INTEGER NOT NULL,
    misused INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (account, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE wanted_chains (
    account BLOB NOT NULL,
    home TEXT NOT NULL,
    reason TEXT, is_precaution INTEGER NOT NULL DEFAULT 0, is_paused INTEGER NOT NULL DEFAULT 0, is_asked INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (account, home)
) STRICT;

CREATE INDEX messages_answers ON messages (about) WHERE about IS NOT NULL AND kind = 'text';

CREATE INDEX messages_unread_room ON messages (room, mentioned) WHERE unread = 1;

CREATE INDEX messages_unsent ON messages (peer) WHERE state IN ('queued', 'sealed', 'failed') AND kind = 'text';

CREATE TABLE local_values (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;

CREATE TABLE send_keys (key TEXT NOT NULL UNIQUE, local INTEGER NOT NULL) STRICT;

CREATE INDEX rooms_conversation ON rooms (conversation);

CREATE VIEW shown_rooms AS
SELECT f.room, f.kind, f.peer, f.created, f.chat, f.current, c.suite, c.state, c.hub, c.epoch, c.first_epoch, c.manifest,
    c.reason, c.awaited
FROM rooms f CROSS JOIN rooms c ON c.room = coalesce(f.current, f.room) WHERE f.chat IS NULL;

CREATE TABLE sent_counts (
    seq INTEGER PRIMARY KEY AUTOINCREMENT,
    room BLOB NOT NULL,
    count INTEGER NOT NULL,
    epoch INTEGER NOT NULL,
    local INTEGER NOT NULL,
    id BLOB NOT NULL,
    provisional BLOB,
    sealed INTEGER NOT NULL,
    UNIQUE (room, count)
) STRICT;

CREATE INDEX sent_counts_local ON sent_counts (local);

CREATE INDEX sent_counts_provisional ON sent_counts (provisional) WHERE provisional IS NOT NULL;

CREATE TABLE audience (
    conversation TEXT NOT NULL,
    device BLOB NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (conversation, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE markers (room BLOB PRIMARY KEY, always INTEGER NOT NULL, due INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;

CREATE TABLE heard_counts (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    newest INTEGER NOT NULL,
    PRIMARY KEY (room, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE missing (
    room BLOB NOT NULL,
    device BLOB NOT NULL,
    first INTEGER NOT NULL,
    last INTEGER NOT NULL,
    account BLOB NOT NULL,
    via BLOB NOT NULL,
    certain INTEGER NOT NULL,
    noticed INTEGER NOT NULL,
    asked INTEGER NOT NULL DEFAULT 0,
    line INTEGER,
    PRIMARY KEY (device, room, first)
) STRICT, WITHOUT ROWID;

CREATE TABLE awaited_members (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    home TEXT,
    room BLOB NOT NULL, written INTEGER,
    PRIMARY KEY (chat, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE movers (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    claim BLOB,
    was_deleted INTEGER NOT NULL DEFAULT 0,
    held INTEGER NOT NULL DEFAULT 0,
    approved TEXT, is_forgotten INTEGER NOT NULL DEFAULT 0, is_added_again INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE former_aliases (alias TEXT PRIMARY KEY, account BLOB NOT NULL) STRICT;

CREATE INDEX former_aliases_account ON former_aliases (account);

CREATE TABLE account_news (id INTEGER PRIMARY KEY, account BLOB NOT NULL, notice TEXT, stale TEXT) STRICT;

CREATE TABLE warnings (notice TEXT PRIMARY KEY) STRICT;

CREATE TABLE hearsay (account BLOB PRIMARY KEY) STRICT, WITHOUT ROWID;

CREATE TABLE unknown_heads (
    account BLOB PRIMARY KEY,
    head BLOB NOT NULL,
    room BLOB NOT NULL,
    asked INTEGER NOT NULL DEFAULT 0,
    withheld INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;

CREATE TABLE reentries (
    room BLOB PRIMARY KEY,
    claim BLOB,
    founds INTEGER NOT NULL,
    attempts INTEGER NOT NULL DEFAULT 0,
    due INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE own_move (follows INTEGER PRIMARY KEY, chain BLOB NOT NULL) STRICT;

CREATE TABLE rosters (room BLOB NOT NULL, epoch INTEGER NOT NULL, context BLOB NOT NULL, members TEXT NOT NULL) STRICT;

CREATE TABLE colleagues (account BLOB PRIMARY KEY, name TEXT, asked INTEGER NOT NULL, partner_name TEXT) STRICT, WITHOUT ROWID;

CREATE TABLE team_rules (chat BLOB PRIMARY KEY, rule BLOB NOT NULL, choice BLOB, offered INTEGER, witness BLOB) STRICT;

CREATE TABLE team_members (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    domain TEXT NOT NULL,
    team BLOB NOT NULL,
    state TEXT NOT NULL,
    since INTEGER NOT NULL,
    PRIMARY KEY (chat, account)
) STRICT;

CREATE INDEX team_members_left ON team_members (account) WHERE state = 'left';

CREATE TABLE team_lists (domain TEXT NOT NULL, team BLOB NOT NULL, list BLOB, problem TEXT, PRIMARY KEY (domain, team)) STRICT;

CREATE TRIGGER message_text_added AFTER INSERT ON messages WHEN new.text IS NOT NULL BEGIN
    INSERT INTO search_forms (local) VALUES (new.local);
END;

CREATE INDEX messages_unknown_peer ON messages (to_alias, peer) WHERE peer IS NULL AND to_alias IS NOT NULL;

CREATE INDEX messages_of_peer ON messages (peer) WHERE account = peer;

CREATE INDEX messages_peer ON messages (peer, rank) WHERE peer IS NOT NULL;

CREATE INDEX messages_peer_sent ON messages (peer, sent) WHERE peer IS NOT NULL;

CREATE INDEX messages_peer_moment ON messages (peer, rank, moment) WHERE peer IS NOT NULL;

CREATE INDEX messages_of_import ON messages (details ->> '$.origin.import')
    WHERE account IS NULL AND details ->> '$.origin.import' IS NOT NULL;

CREATE UNIQUE INDEX messages_imported_once ON messages (id) WHERE account IS NULL AND details ->> '$.origin.import' IS NOT NULL;

CREATE TABLE unshared_imports (local INTEGER PRIMARY KEY) STRICT;

CREATE TABLE import_parts (name TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;

CREATE TABLE cleared_imports (conversation BLOB NOT NULL, at INTEGER NOT NULL) STRICT;

CREATE TABLE index_traces (one INTEGER PRIMARY KEY CHECK (one = 1), merging INTEGER NOT NULL) STRICT;

CREATE INDEX blobs_cached ON blobs (bytes) WHERE imported = 0;

CREATE TRIGGER blob_imported AFTER INSERT ON blobs BEGIN
    UPDATE blobs SET imported = 1 WHERE id = new.id AND EXISTS (
        SELECT 1 FROM file_references f CROSS JOIN messages m USING (local)
        WHERE f.blob = new.blob AND m.details ->> '$.origin.import' IS NOT NULL);
END;

CREATE TABLE past_epochs (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    ended INTEGER,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

CREATE TABLE commit_log (
    room BLOB NOT NULL,
    epoch INTEGER NOT NULL,
    hash BLOB NOT NULL,
    PRIMARY KEY (room, epoch)
) STRICT, WITHOUT ROWID;

CREATE TABLE suspect_rooms (room BLOB PRIMARY KEY, kept INTEGER, since INTEGER NOT NULL, due INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE lacking_rooms (room BLOB PRIMARY KEY, attempts INTEGER NOT NULL, due INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE roster_check (id INTEGER PRIMARY KEY CHECK (id = 1), due INTEGER NOT NULL, done INTEGER) STRICT;

CREATE TABLE suspensions (account BLOB PRIMARY KEY, relay TEXT NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE undelivered (
    local INTEGER NOT NULL REFERENCES messages (local) ON DELETE CASCADE,
    account BLOB NOT NULL,
    device BLOB NOT NULL,
    PRIMARY KEY (local, account, device)
) STRICT, WITHOUT ROWID;

CREATE INDEX undelivered_account ON undelivered (account, local);

CREATE TABLE own_settings (
    conversation BLOB NOT NULL,
    subject TEXT NOT NULL,
    version INTEGER NOT NULL,
    content BLOB NOT NULL,
    PRIMARY KEY (conversation, subject)
) STRICT;

CREATE TABLE memberships (
    chat BLOB NOT NULL,
    account BLOB NOT NULL,
    state INTEGER NOT NULL,
    time INTEGER NOT NULL,
    -- The member from whom this device has learned of it.
    source BLOB,
    -- The group's current room, while a removed account is in it nevertheless.
    back BLOB,
    -- Whether the founder of the current room may still take a removed account for a member.
    may_return INTEGER NOT NULL DEFAULT 0, ended INTEGER NOT NULL DEFAULT 0, lacks_line INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (chat, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX memberships_time ON memberships (time);

CREATE INDEX memberships_back ON memberships (back) WHERE back IS NOT NULL;

CREATE UNIQUE INDEX invite_links_record ON invite_links (record);

CREATE TABLE former_homes (domain TEXT PRIMARY KEY, url TEXT NOT NULL, attempts INTEGER NOT NULL, due INTEGER) STRICT, WITHOUT ROWID;

CREATE TABLE reported_leavers (chat BLOB NOT NULL, account BLOB NOT NULL, PRIMARY KEY (chat, account)) STRICT;

CREATE TABLE decided_rights (
    chat BLOB NOT NULL,
    subject TEXT NOT NULL,
    change TEXT NOT NULL,
    time INTEGER NOT NULL,
    -- The room of the commit, the epoch that the commit has ended, and its time. NULL if a member has only stated the decision.
    room BLOB,
    epoch INTEGER,
    committed INTEGER,
    -- NULL if this device has made the decision.
    author BLOB,
    device BLOB,
    -- Whether the group's current room lacks the decision.
    is_missed INTEGER NOT NULL, since INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (chat, subject)
) STRICT, WITHOUT ROWID;

CREATE TABLE claimed_ancestors (
    room BLOB PRIMARY KEY,
    ancestors BLOB NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE removal_cards (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    sent INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE unverified_removals (
    sender BLOB NOT NULL,
    card BLOB NOT NULL,
    received INTEGER NOT NULL,
    PRIMARY KEY (sender, card)
) STRICT, WITHOUT ROWID;

CREATE TABLE expected_arrivals (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    due INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE left_out (
    room BLOB NOT NULL,
    account BLOB NOT NULL,
    time INTEGER NOT NULL,
    PRIMARY KEY (room, account)
) STRICT, WITHOUT ROWID;

CREATE INDEX unattributed_postponed ON unattributed (room) WHERE postponed;

CREATE INDEX requests_continuing ON requests (received) WHERE continues IS NOT NULL;

CREATE TABLE early_read_marks (chat BLOB PRIMARY KEY, until INTEGER NOT NULL, time INTEGER NOT NULL) STRICT;

CREATE TABLE activity (
    number INTEGER PRIMARY KEY,
    -- The mention or the reply, or the own message that has the reaction.
    local INTEGER NOT NULL,
    -- The id of the reaction.
    mark BLOB UNIQUE,
    conversation BLOB NOT NULL,
    sent INTEGER NOT NULL,
    unread INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE INDEX activity_message ON activity (local);

CREATE INDEX activity_sent ON activity (sent);

CREATE INDEX activity_conversation ON activity (conversation, sent);

CREATE INDEX activity_unread ON activity (sent) WHERE unread = 1;

CREATE INDEX activity_unread_conversation ON activity (conversation, sent) WHERE unread = 1;

CREATE VIEW addressed_messages AS
    SELECT m.local, m.about, coalesce(m.peer, m.room) AS conversation, m.sent, m.unread FROM messages m
    WHERE m.kind = 'text' AND m.outgoing = 0 AND m.deleted IS NULL AND +m.account IS NOT NULL AND coalesce(m.peer, m.room) IS NOT NULL
        AND (m.mentioned = 1 OR EXISTS (SELECT 1 FROM messages q WHERE q.id = m.about AND q.outgoing = 1 AND q.kind = 'text'
            AND coalesce(q.peer, q.room) = coalesce(m.peer, m.room)));

CREATE VIEW received_reactions AS
    SELECT m.local, k.id AS mark, k.target, k.conversation, k.sent FROM marks k CROSS JOIN messages m ON m.id = k.target
    WHERE k.kind = 'reaction' AND k.own = 0 AND m.kind = 'text' AND m.outgoing = 1 AND m.deleted IS NULL
        AND coalesce(m.peer, m.room) = k.conversation AND (m.details ->> 'poll' IS NOT 1 OR k.text GLOB '*[^0-9]*');

CREATE TRIGGER activity_message_added AFTER INSERT ON messages
WHEN new.outgoing = 0 AND (new.mentioned = 1 OR new.about IS NOT NULL) BEGIN
    INSERT INTO activity (local, conversation, sent, unread)
        SELECT local, conversation, sent, unread FROM addressed_messages WHERE local = new.local;
END;

CREATE TRIGGER activity_own_message_added AFTER INSERT ON messages
WHEN new.outgoing = 1 AND new.kind = 'text' AND new.id IS NOT NULL AND new.account IS NOT NULL BEGIN
    INSERT INTO activity (local, conversation, sent, unread)
        SELECT local, conversation, sent, unread FROM addressed_messages m
        WHERE about = new.id AND NOT EXISTS (SELECT 1 FROM activity a WHERE a.local = m.local);
    INSERT INTO activity (local, mark, conversation, sent)
        SELECT local, mark, conversation, sent FROM received_reactions WHERE target = new.id ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER activity_message_changed AFTER UPDATE OF mentioned, kind, deleted ON messages WHEN new.outgoing = 0 BEGIN
    DELETE FROM activity WHERE local = new.local;
    INSERT INTO activity (local, conversation, sent, unread)
        SELECT local, conversation, sent, unread FROM addressed_messages WHERE local = new.local;
END;

CREATE TRIGGER activity_message_read AFTER UPDATE OF unread ON messages
WHEN new.outgoing = 0 AND (new.mentioned = 1 OR new.about IS NOT NULL) BEGIN
    UPDATE activity SET unread = new.unread WHERE local = new.local;
END;

CREATE TRIGGER activity_message_moved AFTER UPDATE OF room ON messages WHEN new.peer IS NULL AND new.room <> old.room BEGIN
    UPDATE activity SET conversation = new.room WHERE local = new.local;
END;

CREATE TRIGGER activity_message_deleted AFTER DELETE ON messages WHEN old.account IS NOT NULL BEGIN
    DELETE FROM activity WHERE local = old.local;
END;

CREATE TRIGGER activity_reaction_added AFTER INSERT ON marks WHEN new.kind = 'reaction' AND new.own = 0 BEGIN
    INSERT INTO activity (local, mark, conversation, sent)
        SELECT local, mark, conversation, sent FROM received_reactions WHERE mark = new.id ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER activity_reaction_renamed AFTER UPDATE OF id ON marks WHEN new.kind = 'reaction' AND new.own = 0 BEGIN
    UPDATE OR IGNORE activity SET mark = new.id WHERE mark = old.id;
END;

CREATE TRIGGER activity_reaction_deleted AFTER DELETE ON marks WHEN old.kind = 'reaction' AND old.own = 0 BEGIN
    DELETE FROM activity WHERE mark = old.id;
END;

CREATE INDEX messages_unread_moment ON messages (coalesce(peer, room), moment) WHERE unread = 1;

CREATE INDEX messages_by_sender ON messages (iif(outgoing = 1, x'', coalesce(account, peer)), rank, moment);

CREATE INDEX messages_with_files ON messages (rank, moment, local, peer, room, to_alias) WHERE details -> '$.files' IS NOT NULL;

CREATE INDEX messages_with_polls ON messages (rank, moment, local, peer, room, to_alias) WHERE details ->> 'poll' = 1;

CREATE INDEX messages_with_links ON messages (rank, moment, local, peer, room, to_alias)
    WHERE instr(text, '://') + (text GLOB '*.[A-Za-z][A-Za-z]*') > 0;

CREATE INDEX messages_hidden_answers ON messages (about) WHERE about IS NOT NULL AND kind = 'control';

CREATE TABLE former_pictures (
    owner BLOB NOT NULL,
    small BLOB NOT NULL,
    file TEXT NOT NULL,
    -- Whether this device kept it on the relay. Only then is its chunk stored.
    was_kept INTEGER NOT NULL,
    sealed BLOB,
    replaced INTEGER NOT NULL,
    PRIMARY KEY (owner, small)
) STRICT;

CREATE TABLE drafts (
    number INTEGER PRIMARY KEY,
    -- The id of a conversation in hexadecimal, or an alias whose account is unknown.
    chat TEXT NOT NULL,
    -- The local number of a message of the thread, or 0.
    thread INTEGER NOT NULL,
    -- The send key of a queued draft. Empty while the draft is being written.
    queued TEXT NOT NULL,
    text TEXT NOT NULL,
    reply_to INTEGER,
    voice INTEGER NOT NULL DEFAULT 0,
    no_preview INTEGER NOT NULL DEFAULT 0,
    changed INTEGER NOT NULL,
    UNIQUE (queued, chat, thread)
) STRICT;

CREATE TABLE draft_files (
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    chat TEXT NOT NULL,
    thread INTEGER NOT NULL,
    queued TEXT NOT NULL,
    name TEXT NOT NULL,
    media_type TEXT NOT NULL,
    is_recording INTEGER NOT NULL,
    options TEXT,
    -- The size at which the file is complete, and how many of its bytes are known to be on the disk.
    announced INTEGER NOT NULL,
    stored INTEGER NOT NULL DEFAULT 0,
    secret BLOB NOT NULL,
    changed INTEGER NOT NULL
) STRICT;

CREATE TABLE link_holders (
    link INTEGER NOT NULL,
    device BLOB NOT NULL,
    account BLOB NOT NULL,
    room BLOB NOT NULL,
    PRIMARY KEY (link, device)
) STRICT, WITHOUT ROWID;

CREATE TABLE admin_records (
    name TEXT PRIMARY KEY,
    time INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE join_inviters (
    link BLOB NOT NULL,
    account BLOB NOT NULL,
    room BLOB NOT NULL,
    PRIMARY KEY (link, account)
) STRICT, WITHOUT ROWID;

CREATE TABLE link_page (
    relay TEXT PRIMARY KEY
) STRICT, WITHOUT ROWID;

CREATE TABLE webhooks (
    id TEXT PRIMARY KEY,
    secret_hash BLOB NOT NULL UNIQUE,
    room BLOB NOT NULL,
    name TEXT,
    created INTEGER NOT NULL,
    last_used INTEGER
) STRICT;

CREATE TABLE replaced_aliases (account BLOB PRIMARY KEY, alias TEXT NOT NULL) STRICT;

CREATE INDEX colleagues_name ON colleagues (name COLLATE NOCASE);

CREATE TABLE team_overview (fetched INTEGER NOT NULL, overview BLOB NOT NULL) STRICT;

CREATE TABLE awaited_groups (room BLOB PRIMARY KEY, since INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE team_newcomers (account BLOB PRIMARY KEY, alias TEXT, name TEXT) STRICT, WITHOUT ROWID;

CREATE TABLE signed_contents (
    id BLOB NOT NULL UNIQUE,
    -- The text that it is, edits or reacts to.
    subject BLOB NOT NULL,
    account BLOB NOT NULL,
    room BLOB NOT NULL,
    content BLOB NOT NULL
) STRICT;

CREATE INDEX signed_contents_subject ON signed_contents (subject);

CREATE TRIGGER signed_text_removed AFTER DELETE ON messages WHEN old.id IS NOT NULL AND old.rank = 4611686018427387904 BEGIN
    DELETE FROM signed_contents WHERE subject = old.id;
END;

CREATE TRIGGER signed_text_ended AFTER UPDATE OF id, deleted ON messages
WHEN old.id IS NOT NULL AND (new.deleted IS NOT NULL OR new.id IS NOT old.id) BEGIN
    DELETE FROM signed_contents WHERE subject = old.id;
END;

CREATE TRIGGER signed_edit_replaced AFTER UPDATE OF revised_by ON messages WHEN new.revised_by IS NOT old.revised_by BEGIN
    DELETE FROM signed_contents WHERE id = old.revised_by;
END;

CREATE TRIGGER signed_reaction_removed AFTER DELETE ON marks WHEN old.kind = 'reaction' BEGIN
    DELETE FROM signed_contents WHERE id = old.id;
END;

CREATE TABLE history_readers (room BLOB NOT NULL, account BLOB NOT NULL, PRIMARY KEY (room, account)) STRICT, WITHOUT ROWID;

CREATE TABLE adders (room BLOB PRIMARY KEY, account BLOB NOT NULL) STRICT, WITHOUT ROWID;

CREATE TABLE announced_history (
    room BLOB NOT NULL,
    passer BLOB NOT NULL,
    announced INTEGER NOT NULL,
    history BLOB NOT NULL,
    due INTEGER NOT NULL DEFAULT 0,
    attempts INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (room, passer)
) STRICT;

CREATE TABLE waiting_history (
    room BLOB NOT NULL,
    passer BLOB NOT NULL,
    announced INTEGER NOT NULL,
    account BLOB NOT NULL,
    home TEXT NOT NULL,
    entry BLOB NOT NULL
) STRICT;

CREATE INDEX waiting_history_account ON waiting_history (account);

CREATE TABLE slot_limit (
    one INTEGER PRIMARY KEY CHECK (one = 1),
    leaves INTEGER NOT NULL
) STRICT;

CREATE TABLE growth_permits (
    room BLOB PRIMARY KEY,
    given INTEGER NOT NULL,
    announcement INTEGER
) STRICT, WITHOUT ROWID;

CREATE TABLE fillings (room BLOB PRIMARY KEY, due INTEGER NOT NULL) STRICT, WITHOUT ROWID;

CREATE INDEX changes_account ON changes (account, room);

CREATE INDEX changes_created ON changes (room, created) WHERE not_before IS NOT NULL AND state IN ('waiting', 'deciding');

CREATE INDEX changes_not_before ON changes (room, not_before) WHERE not_before IS NOT NULL AND state IN ('waiting', 'deciding');

CREATE INDEX messages_calls ON messages (details ->> '$.call.id') WHERE details ->> '$.call.id' IS NOT NULL;

CREATE TABLE early_call_signals (
    conversation BLOB NOT NULL,
    call BLOB NOT NULL,
    summary TEXT NOT NULL,
    received INTEGER NOT NULL,
    PRIMARY KEY (conversation, call)
) STRICT, WITHOUT ROWID;

INSERT INTO slot_state VALUES (1, 0, 0);

INSERT INTO message_text (message_text, rank) VALUES ('secure-delete', 1);
