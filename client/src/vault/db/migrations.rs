//! Creates and migrates the vault's schema.

use std::collections::HashMap;
use std::path::Path;

use rusqlite::{Connection, params};
use sha2::{Digest as _, Sha384};

use crate::error::VaultError;

/// All migrations. A published migration is never changed. A vault applies those that it lacks, in
/// numerical order. Missing numbers were never used.
const MIGRATIONS: &[(i64, &str, &str)] = &[
    (1, "vault", include_str!("../../../migrations/0001_vault.sql")),
    (2, "links", include_str!("../../../migrations/0002_links.sql")),
    (3, "rooms", include_str!("../../../migrations/0003_rooms.sql")),
    (4, "history", include_str!("../../../migrations/0004_history.sql")),
    (5, "devices", include_str!("../../../migrations/0005_devices.sql")),
    (6, "slots", include_str!("../../../migrations/0006_slots.sql")),
    (7, "marks", include_str!("../../../migrations/0007_marks.sql")),
    (8, "lists", include_str!("../../../migrations/0008_lists.sql")),
    (9, "facts", include_str!("../../../migrations/0009_facts.sql")),
    (10, "invite links", include_str!("../../../migrations/0010_invite_links.sql")),
    (11, "healing", include_str!("../../../migrations/0011_healing.sql")),
    (12, "own-devices", include_str!("../../../migrations/0012_own_devices.sql")),
    (13, "sought-history", include_str!("../../../migrations/0013_sought_history.sql")),
    (15, "deletions", include_str!("../../../migrations/0015_deletions.sql")),
    (16, "comparisons", include_str!("../../../migrations/0016_comparisons.sql")),
    (17, "moments", include_str!("../../../migrations/0017_moments.sql")),
    (18, "renewals", include_str!("../../../migrations/0018_renewals.sql")),
    (19, "search-forms", include_str!("../../../migrations/0019_search_forms.sql")),
    (20, "foreign devices", include_str!("../../../migrations/0020_foreign_devices.sql")),
    (21, "message details", include_str!("../../../migrations/0021_message_details.sql")),
    (22, "files", include_str!("../../../migrations/0022_files.sql")),
    (23, "file names", include_str!("../../../migrations/0023_file_names.sql")),
    (24, "large pictures", include_str!("../../../migrations/0024_large_pictures.sql")),
    (25, "revocations", include_str!("../../../migrations/0025_revocations.sql")),
    (26, "answers", include_str!("../../../migrations/0026_answers.sql")),
    (27, "chats", include_str!("../../../migrations/0027_chats.sql")),
    (28, "local values", include_str!("../../../migrations/0028_local_values.sql")),
    (29, "send keys", include_str!("../../../migrations/0029_send_keys.sql")),
    (30, "moving", include_str!("../../../migrations/0030_moving.sql")),
    (31, "directory", include_str!("../../../migrations/0031_directory.sql")),
    (32, "later index", include_str!("../../../migrations/0032_later_index.sql")),
    (33, "imports", include_str!("../../../migrations/0033_imports.sql")),
    (34, "past epochs", include_str!("../../../migrations/0034_past_epochs.sql")),
    (35, "comparing", include_str!("../../../migrations/0035_comparing.sql")),
    (36, "memberships", include_str!("../../../migrations/0036_memberships.sql")),
    (37, "shared links", include_str!("../../../migrations/0037_shared_links.sql")),
    (38, "former homes", include_str!("../../../migrations/0038_former_homes.sql")),
    (39, "team reports", include_str!("../../../migrations/0039_team_reports.sql")),
    (40, "witnessed changes", include_str!("../../../migrations/0040_witnessed_changes.sql")),
    (41, "decided rights", include_str!("../../../migrations/0041_decided_rights.sql")),
    (42, "claimed ancestors", include_str!("../../../migrations/0042_claimed_ancestors.sql")),
    (43, "removal cards", include_str!("../../../migrations/0043_removal_cards.sql")),
    (44, "staying behind", include_str!("../../../migrations/0044_staying_behind.sql")),
    (45, "left out", include_str!("../../../migrations/0045_left_out.sql")),
    (46, "removal times", include_str!("../../../migrations/0046_removal_times.sql")),
    (47, "right times", include_str!("../../../migrations/0047_right_times.sql")),
    (48, "postponed", include_str!("../../../migrations/0048_postponed.sql")),
    (49, "precautions", include_str!("../../../migrations/0049_precautions.sql")),
    (50, "judging", include_str!("../../../migrations/0050_judging.sql")),
    (51, "overdue", include_str!("../../../migrations/0051_overdue.sql")),
    (52, "judging_time", include_str!("../../../migrations/0052_judging_time.sql")),
    (53, "added_again", include_str!("../../../migrations/0053_added_again.sql")),
    (54, "activity", include_str!("../../../migrations/0054_activity.sql")),
    (55, "search filters", include_str!("../../../migrations/0055_search_filters.sql")),
    (56, "hidden replies", include_str!("../../../migrations/0056_hidden_replies.sql")),
    (57, "former pictures", include_str!("../../../migrations/0057_former_pictures.sql")),
    (58, "drafts", include_str!("../../../migrations/0058_drafts.sql")),
    (59, "group links", include_str!("../../../migrations/0059_group_links.sql")),
    (60, "webhooks", include_str!("../../../migrations/0060_webhooks.sql")),
    (63, "distinct names", include_str!("../../../migrations/0063_distinct_names.sql")),
    (64, "team overview", include_str!("../../../migrations/0064_team_overview.sql")),
    (66, "newcomer history", include_str!("../../../migrations/0066_newcomer_history.sql")),
    (68, "large rooms", include_str!("../../../migrations/0068_large_rooms.sql")),
    (70, "chain batches", include_str!("../../../migrations/0070_chain_batches.sql")),
    (71, "partner names", include_str!("../../../migrations/0071_partner_names.sql")),
    (72, "growth", include_str!("../../../migrations/0072_growth.sql")),
    (73, "crowds", include_str!("../../../migrations/0073_crowds.sql")),
    (74, "shareable intents", include_str!("../../../migrations/0074_shareable_intents.sql")),
    (75, "calls", include_str!("../../../migrations/0075_calls.sql")),
];

/// The table of applied migrations, in the format of sqlx, by which earlier versions recognise a newer vault.
const APPLIED: &str = "CREATE TABLE IF NOT EXISTS _sqlx_migrations (
    version BIGINT PRIMARY KEY, description TEXT NOT NULL, installed_on TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
    success BOOLEAN NOT NULL, checksum BLOB NOT NULL, execution_time BIGINT NOT NULL)";

/// The result of all migrations. A new vault is created from it in a fifth of the time, because SQLite parses the whole schema again for
/// each `ALTER TABLE`.
const SCHEMA: &str = include_str!("../../../migrations/schema.sql");

/// Brings the schema to this version, in one transaction.
pub(super) fn migrate(connection: &mut Connection, path: &Path) -> Result<(), VaultError> {
    let tx = connection.transaction()?;
    tx.execute_batch(APPLIED)?;
    let applied: HashMap<i64, Vec<u8>> = tx
        .prepare("SELECT version, checksum FROM _sqlx_migrations")?
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
        .collect::<Result<_, _>>()?;
    if applied.keys().any(|version| !MIGRATIONS.iter().any(|(known, ..)| known == version)) {
        return Err(VaultError::Newer { path: path.to_owned() });
    }
    let is_new = applied.is_empty();
    if is_new {
        tx.execute_batch(SCHEMA)?;
    }
    for (version, name, statements) in MIGRATIONS {
        let checksum = Sha384::digest(statements).to_vec();
        match applied.get(version) {
            Some(known) if *known == checksum => {}
            Some(_) => {
                let why = format!("its tables of version {version} are not those of this program");
                return Err(VaultError::Damaged { path: path.to_owned(), why });
            }
            None => {
                if !is_new {
                    tx.execute_batch(statements)?;
                }
                let note = "INSERT INTO _sqlx_migrations VALUES (?, ?, CURRENT_TIMESTAMP, TRUE, ?, 0)";
                tx.execute(note, params![version, name, checksum])?;
            }
        }
    }
    Ok(tx.commit()?)
}

/// Checks that the schema is that of this version.
pub(super) fn check_current(connection: &Connection) -> Result<(), VaultError> {
    let applied: Vec<i64> = connection
        .prepare("SELECT version FROM _sqlx_migrations ORDER BY version")?
        .query_map([], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    if applied.iter().eq(MIGRATIONS.iter().map(|(version, ..)| version)) {
        Ok(())
    } else {
        Err(VaultError::Content("its tables are those of another version".to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use rusqlite::types::Value;

    use super::*;
    use crate::vault::db::sql::{Sql as _, first};

    fn migrated() -> Connection {
        let db = Connection::open_in_memory().unwrap();
        for (_, _, statements) in MIGRATIONS {
            db.execute_batch(statements).unwrap();
        }
        db
    }

    /// Returns the definitions in the order of their creation, which is the order of triggers, and the rows of all tables.
    fn contents(db: &Connection) -> Vec<Vec<Value>> {
        let rows = |query: &str| {
            let read = |row: &rusqlite::Row<'_>| {
                (0..row.as_ref().column_count()).map(|at| Ok(row.get(at)?)).collect()
            };
            db.all(query, &[], read).unwrap()
        };
        let mut all =
            rows("SELECT type, name, sql FROM sqlite_schema WHERE name <> 'sqlite_sequence' ORDER BY rowid");
        for table in db
            .all("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name", &[], first::<String>)
            .unwrap()
        {
            all.extend(rows(&format!("SELECT '{table}', * FROM {table}")));
        }
        all
    }

    #[test]
    fn the_schema_of_new_vaults_is_up_to_date() {
        let db = migrated();
        // SQLite creates its own tables, and those of the search index.
        let definitions =
            "SELECT sql || ';' FROM sqlite_schema WHERE sql IS NOT NULL AND name NOT GLOB 'sqlite_*'
            AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow') ORDER BY rowid";
        let mut parts = vec![
            "-- The schema of a new vault. Generated from the migrations by `POSTHOUSE_WRITE_DOCS=1 cargo test --workspace --lib up_to_date`.".to_owned(),
        ];
        parts.extend(db.all(definitions, &[], first::<String>).unwrap());
        // The rows that migrations insert. The next test fails if one is missing.
        parts.push("INSERT INTO slot_state VALUES (1, 0, 0);".to_owned());
        parts.push("INSERT INTO message_text (message_text, rank) VALUES ('secure-delete', 1);\n".to_owned());
        let schema = parts.join("\n\n");
        if std::env::var_os("POSTHOUSE_WRITE_DOCS").is_some() {
            std::fs::write(concat!(env!("CARGO_MANIFEST_DIR"), "/migrations/schema.sql"), schema).unwrap();
        } else {
            assert!(
                schema == SCHEMA,
                "client/migrations/schema.sql is outdated: its first line says how to update it"
            );
        }
    }

    #[test]
    fn a_new_vault_is_the_same_as_a_migrated_one() {
        let new = Connection::open_in_memory().unwrap();
        new.execute_batch(SCHEMA).unwrap();
        assert_eq!(contents(&new), contents(&migrated()));
    }

    #[test]
    fn the_removals_of_version_0_3_0_become_memberships_with_the_times_of_their_lines() {
        let db = Connection::open_in_memory().unwrap();
        for (version, _, statements) in MIGRATIONS {
            db.execute_batch(statements).unwrap();
            if *version == 33 {
                let stored = r#"
                    INSERT INTO removals VALUES (x'01', x'e1', x'a1', x'02'), (x'01', x'e2', x'e2', NULL);
                    INSERT INTO awaited_members VALUES (x'01', x'e2', NULL, x'01'), (x'01', x'b1', 'b.example', x'01');
                    INSERT INTO messages (room, outgoing, sent, state, kind, news)
                        VALUES (x'01', 0, 77, 'received', 'room', '{"news":"removed","by":"a1","accounts":["e1"]}');"#;
                db.execute_batch(stored).unwrap();
            }
        }
        let text = |query| db.query_row(query, [], |row| row.get::<_, String>(0)).unwrap();
        let all = "SELECT group_concat(concat_ws(' ', hex(account), state, time, back NOT NULL, may_return)) FROM memberships";
        assert_eq!(text(all), "E1 2 77 1 0,E2 3 0 0 1");
        assert_eq!(text("SELECT group_concat(hex(account)) FROM awaited_members"), "B1");
    }

    #[test]
    fn the_last_finished_changes_of_version_0_3_0_become_decided_rights() {
        let db = Connection::open_in_memory().unwrap();
        for (version, _, statements) in MIGRATIONS {
            db.execute_batch(statements).unwrap();
            if *version == 33 {
                let stored = r#"
                    INSERT INTO rooms (room, kind, suite, state, hub, epoch, first_epoch, created)
                        VALUES (x'01', 2, 1, 'active', 'a.example', 3, 0, 0);
                    INSERT INTO changes (room, change, account, state, created) VALUES
                        (x'01', '{"want":"ban","member":"eve@a.example"}', x'e1', 'done', 1),
                        (x'01', '{"want":"unban","member":"eve@a.example"}', x'e1', 'done', 2),
                        (x'01', '{"want":"policy","write":"admin","add":"owner"}', NULL, 'done', 3),
                        (x'01', '{"want":"role","member":"b1","role":"admin"}', x'b1', 'refused', 4);"#;
                db.execute_batch(stored).unwrap();
            }
        }
        let all = "SELECT group_concat(concat_ws(' ', subject, committed, change), ';') FROM decided_rights";
        let expected = [
            r#"add 3 {"want":"policy","add":"owner"}"#,
            r#"ban/e1 2 {"want":"unban","member":"e1"}"#,
            r#"write 3 {"want":"policy","write":"admin"}"#,
        ];
        assert_eq!(db.query_row(all, [], |row| row.get::<_, String>(0)).unwrap(), expected.join(";"));
    }
}
