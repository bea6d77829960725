//! Tables in a backup or a transfer to another device, copied row by row.
//!
//! A backup contains the account, people, messages and facts about rooms. It never contains the
//! device's keys, ratchets or messages in transit: using a ratchet twice would reveal secrets. So a
//! restored vault becomes a new device of the account. Every table must be in [`BACKUP_TABLES`] or `EXCLUDED_TABLES`,
//! which a test checks.

use rusqlite::types::Value;
use rusqlite::{Connection, Row, params, params_from_iter};

use crate::error::VaultError;
use crate::vault::db::cell::Cell;
use crate::vault::db::sql::{Sql as _, first};

/// A table that is copied.
pub(crate) struct Table {
    pub(crate) name: &'static str,
    /// Columns that are not copied.
    except: &'static [&'static str],
}

/// Tables that a backup contains.
pub(crate) const BACKUP_TABLES: &[Table] = &[
    Table {
        name: "owner",
        except: &[
            "device_seed",
            "seal_secret",
            "recovery",
            "incarnation",
            "last_number",
            "cursor",
            "restored",
            "revoked",
            "rolled_back",
            "deleted",
        ],
    },
    Table { name: "backup_key", except: &[] },
    Table { name: "relays", except: &[] },
    Table { name: "links", except: &[] },
    Table { name: "contacts", except: &[] },
    Table { name: "blocks", except: &[] },
    Table { name: "newcomers", except: &[] },
    Table { name: "rooms", except: &["stale", "awaited", "chat", "current"] },
    Table { name: "messages", except: &["number"] },
    Table { name: "marks", except: &[] },
    Table { name: "facts", except: &[] },
    Table { name: "records", except: &[] },
    Table { name: "profiles", except: &[] },
    Table { name: "room_infos", except: &[] },
    Table { name: "large_pictures", except: &["small"] },
    Table { name: "wanted_chains", except: &["is_precaution", "is_paused", "is_asked"] },
    Table { name: "unattributed", except: &["postponed"] },
    Table { name: "retention", except: &[] },
    Table { name: "device_names", except: &[] },
    Table { name: "receipts", except: &[] },
    Table { name: "arrivals", except: &[] },
    Table { name: "privacy", except: &[] },
    Table { name: "lists", except: &[] },
    Table { name: "list_people", except: &[] },
    Table { name: "former_aliases", except: &[] },
    Table { name: "replaced_aliases", except: &[] },
    Table { name: "rosters", except: &[] },
    Table { name: "team_rules", except: &["choice", "offered", "witness"] },
    Table { name: "team_members", except: &[] },
];

/// Tables that a device transfers to a new device of the account, from the newest row backwards.
/// The columns for resending messages are omitted, because only the device that encrypted a message
/// resends it.
pub(crate) const HISTORY_TABLES: &[Table] = &[
    Table { name: "messages", except: &["number", "content", "body_hash"] },
    Table { name: "marks", except: &[] },
];

/// Tables to which that history refers: relays, people and rooms. They are for a device that has
/// received nothing else.
pub(crate) const REFERENCED_TABLES: &[Table] = &[
    Table { name: "relays", except: &[] },
    Table { name: "contacts", except: &[] },
    Table { name: "profiles", except: &[] },
    Table { name: "rooms", except: &["stale", "awaited", "chat", "current"] },
    Table { name: "room_infos", except: &[] },
    Table { name: "facts", except: &[] },
    Table { name: "receipts", except: &[] },
    Table { name: "arrivals", except: &[] },
];

/// Table with which the new device finds that history. It is part of the data that it gets when it
/// is linked.
pub(crate) const HISTORY_TAKEN: Table = Table { name: "history_taken", except: &[] };

/// Tables that a backup omits: ratchets, keys, items in transit, and data that is derived from a
/// room's tree or a text.
#[cfg(test)]
pub(crate) const EXCLUDED_TABLES: &[&str] = &[
    "early_call_signals",
    "mls",
    "key_packages",
    "intents",
    "outbox",
    "foundings",
    "commits",
    "requests",
    "held",
    "epoch_relays",
    "epoch_ends",
    "past_epochs",
    "publications",
    "contexts",
    "members",
    "changes",
    "claims",
    "leavings",
    "healing",
    "stays",
    "seals",
    "resent",
    "gaps",
    "enrolments",
    "heard",
    "own_slots",
    "slot_keys",
    "slot_state",
    "slot_limit",
    "last_seen",
    "invite_links",
    "applicants",
    "joins",
    "join_inviters",
    "link_holders",
    "admin_records",
    "link_page",
    "cards",
    "introductions",
    "history_taken",
    "history_given",
    "history_sought",
    "doubted_devices",
    "foreign_devices",
    "unchecked_rooms",
    "deletions",
    "revocations",
    "comparisons",
    "renewals",
    "growth_permits",
    "search_forms",
    "blobs",
    "uploads",
    "sent_files",
    "file_references",
    "released_files",
    "shared_files",
    "local_values",
    "webhooks",
    "drafts",
    "draft_files",
    "send_keys",
    "sent_counts",
    "audience",
    "left_out",
    "early_read_marks",
    "markers",
    "fillings",
    "heard_counts",
    "missing",
    "awaited_members",
    "memberships",
    "decided_rights",
    "claimed_ancestors",
    // A restored device does not know what was deleted or edited since the backup.
    "signed_contents",
    "history_readers",
    "adders",
    "announced_history",
    "waiting_history",
    "removal_cards",
    "unverified_removals",
    "expected_arrivals",
    "movers",
    "account_news",
    "warnings",
    "hearsay",
    "commit_log",
    "suspect_rooms",
    "lacking_rooms",
    "roster_check",
    "suspensions",
    "undelivered",
    "own_settings",
    "unknown_heads",
    "reentries",
    "colleagues",
    "team_lists",
    "team_overview",
    "awaited_groups",
    "team_newcomers",
    "own_move",
    "former_homes",
    "reported_leavers",
    "unshared_imports",
    "import_parts",
    "cleared_imports",
    "index_traces",
    "activity",
    "former_pictures",
];

/// Tables that only the device that wrote them can use.
const DEVICE_TABLES: &[&str] = &[
    "outbox",
    "mls",
    "key_packages",
    "foundings",
    "commits",
    "requests",
    "held",
    "epoch_relays",
    "epoch_ends",
    "past_epochs",
    "publications",
    "contexts",
    "members",
    "changes",
    "claims",
    "leavings",
    "own_slots",
    "slot_keys",
    "healing",
    "stays",
    "seals",
    "resent",
    "gaps",
    "doubted_devices",
    "foreign_devices",
    "unchecked_rooms",
    "renewals",
    "growth_permits",
    "sent_counts",
    "audience",
    "left_out",
    "markers",
    "fillings",
    "heard_counts",
    "missing",
    "movers",
    "reentries",
    "commit_log",
    "suspect_rooms",
    "lacking_rooms",
    "roster_check",
    "colleagues",
    "team_lists",
];
/// Those of them that a move keeps: the last state of each group, and what the user wants there.
const GROUP_TABLES: &[&str] = &["contexts", "members", "changes", "leavings"];
/// Those that a move also keeps if the device stays the same, so that lost messages can come again.
const COUNT_TABLES: &[&str] = &["stays", "sent_counts", "audience", "left_out", "heard_counts", "missing"];
/// Time that a room has to add a new device, milliseconds. After that, messages for it take another
/// way.
const AWAITED_MS: u64 = 60_000;

/// Handling of a row that exists already.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OnConflict {
    /// Returns an error, because this must not happen.
    Fails,
    /// Keeps the existing row.
    Stays,
}

/// A row with its SQLite row id.
pub(crate) struct NumberedRow {
    /// Row id.
    pub(crate) place: i64,
    /// Values in the order of the columns.
    pub(crate) cells: Vec<Cell>,
}

impl Table {
    /// Returns the columns that are copied, as this version of the vault defines them.
    pub(crate) fn columns(&self, db: &Connection) -> Result<Vec<String>, VaultError> {
        let all: Vec<String> =
            db.all("SELECT name FROM pragma_table_info(?) ORDER BY cid", params![self.name], first)?;
        Ok(all.into_iter().filter(|column| !self.except.contains(&column.as_str())).collect())
    }

    /// Returns the rows after a row id. `columns` are some of [`Table::columns`].
    pub(crate) fn rows(
        &self,
        db: &Connection,
        columns: &[String],
        after: Option<i64>,
        limit: u32,
    ) -> Result<Vec<NumberedRow>, VaultError> {
        // The names of tables and columns come from this program.
        let names = quoted(columns);
        let sql = format!(
            "SELECT rowid AS place, {names} FROM {} WHERE rowid > ?1 ORDER BY rowid LIMIT +?2",
            self.name
        );
        db.all(&sql, params![after.unwrap_or(i64::MIN), limit], numbered_row)
    }

    /// Returns the rows between two row ids that fulfil an SQL condition, the last one first.
    pub(crate) fn rows_between(
        &self,
        db: &Connection,
        columns: &[String],
        condition: &'static str,
        (above, below): (i64, i64),
        limit: u32,
    ) -> Result<Vec<NumberedRow>, VaultError> {
        let names = quoted(columns);
        let sql = format!(
            "SELECT rowid AS place, {names} FROM {}
             WHERE rowid > ?1 AND rowid < ?2 AND {condition} ORDER BY rowid DESC LIMIT +?3",
            self.name
        );
        db.all(&sql, params![above, below, limit], numbered_row)
    }

    /// Inserts a row. `columns` are some of [`Table::columns`]. Omitted columns get new values.
    pub(crate) fn insert(
        &self,
        db: &Connection,
        columns: &[String],
        mut cells: Vec<Cell>,
        clash: OnConflict,
    ) -> Result<(), VaultError> {
        let mut names = quoted(columns);
        if self.name == "owner" {
            for (name, cell) in new_device_keys() {
                names.push_str(&format!(", \"{name}\""));
                cells.push(cell);
            }
        }
        let mut marks: Vec<_> = (1..=cells.len()).map(|number| format!("?{number}")).collect();
        let number = |name| columns.iter().position(|column| column == name).map(|at| at + 1);
        if let ("messages", OnConflict::Stays, [Some(local), Some(sent)]) =
            (self.name, clash, ["local", "sent"].map(number))
        {
            marks[local - 1] = free_local_id(local, sent);
        }
        let marks = marks.join(", ");
        // A message that was sent again is stored in the room through which it came. So the unique index does not find it.
        // Within one room, the index decides, and a trigger replaces an imported copy. The line of an event has no id.
        let rows = match (self.name, clash, ["id", "account", "room", "sent", "text"].map(number)) {
            (
                "messages",
                OnConflict::Stays,
                [Some(id), Some(account), Some(room), Some(sent), Some(text)],
            ) => format!(
                "SELECT {marks} WHERE NOT EXISTS (SELECT 1 FROM messages
                    WHERE id = ?{id} AND +account = ?{account} AND +room IS NOT ?{room})
                    AND (?{id} IS NOT NULL OR NOT EXISTS (SELECT 1 FROM messages
                        WHERE room = ?{room} AND sent = ?{sent} AND kind = 'room' AND text = ?{text}))"
            ),
            _ => format!("VALUES ({marks})"),
        };
        let or = if clash == OnConflict::Stays { "OR IGNORE " } else { "" };
        let sql = format!("INSERT {or}INTO {} ({names}) {rows}", self.name);
        db.prepare_cached(&sql)?.execute(params_from_iter(cells.into_iter().map(value)))?;
        Ok(())
    }
}

/// Returns the expression for the local id of a transferred message, from the numbers of two parameters. It is the sender's id, unless
/// an earlier sender with other ids has left a part of the history. An older message then goes before that part, and a newer one after it.
fn free_local_id(local: usize, sent: usize) -> String {
    format!(
        "coalesce((SELECT CASE
             WHEN part = 0 AND oldest.local BETWEEN 2 AND ?{local} AND ?{sent} <= oldest.sent THEN oldest.local - 1
             WHEN ?{local} IN (SELECT local FROM messages) THEN (SELECT max(local) + 1 FROM messages WHERE local < first) END
         FROM history_taken, (SELECT local, sent FROM messages ORDER BY local LIMIT 1) oldest), ?{local})"
    )
}

fn numbered_row(row: &Row<'_>) -> Result<NumberedRow, VaultError> {
    let cells = (1..row.as_ref().column_count()).map(|at| cell(row, at)).collect::<Result<_, _>>()?;
    Ok(NumberedRow { place: row.get(0)?, cells })
}

fn value(cell: Cell) -> Value {
    match cell {
        Cell::Null => Value::Null,
        Cell::Int(number) => Value::Integer(number),
        Cell::Text(text) => Value::Text(text),
        Cell::Blob(bytes) => Value::Blob(bytes),
    }
}

/// Returns the keys for a new device of the account.
fn new_device_keys() -> Vec<(&'static str, Cell)> {
    vec![
        ("device_seed", Cell::Blob(rand::random::<[u8; 32]>().to_vec())),
        ("seal_secret", Cell::Blob(rand::random::<[u8; 32]>().to_vec())),
        ("incarnation", Cell::Blob(rand::random::<[u8; 16]>().to_vec())),
    ]
}

fn quoted(columns: &[String]) -> String {
    columns.iter().map(|column| format!("\"{column}\"")).collect::<Vec<_>>().join(", ")
}

fn cell(row: &Row<'_>, at: usize) -> Result<Cell, VaultError> {
    Ok(match row.get(at)? {
        Value::Null => Cell::Null,
        Value::Integer(number) => Cell::Int(number),
        Value::Text(text) => Cell::Text(text),
        Value::Blob(bytes) => Cell::Blob(bytes),
        Value::Real(_) => return Err(VaultError::Content("a value of type REAL".to_owned())),
    })
}

/// Turns the vault into that of a new device of the account: deletes ratchets, keys, and everything
/// that was in transit with them. Messages that may not have arrived are queued again, and the
/// rooms wait until a member adds the new device.
pub(crate) fn reset_device(db: &Connection, now: posthouse_spec::Millis) -> Result<(), VaultError> {
    reset(db, &[], now)
}

/// Does the same for a move to another relay. A group that is being created stays, and gets a successor.
pub(crate) fn reset_for_move(
    db: &Connection,
    is_same_device: bool,
    now: posthouse_spec::Millis,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET state = 'active' WHERE state = 'founding' AND kind NOT IN (1, 4) OR room IN (SELECT room FROM healing)",
        &[],
    )?;
    reset(db, &[GROUP_TABLES, if is_same_device { COUNT_TABLES } else { &[] }].concat(), now)
}

fn reset(db: &Connection, kept: &[&str], now: posthouse_spec::Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO intents (local, alias)
         SELECT local, coalesce(to_alias, '') FROM messages WHERE local IN (SELECT local FROM outbox)",
        &[],
    )?;
    db.run(
        "UPDATE messages SET state = 'queued', number = NULL WHERE local IN (SELECT local FROM outbox)",
        &[],
    )?;
    for table in DEVICE_TABLES {
        if kept.contains(table) {
            continue;
        }
        db.run(&format!("DELETE FROM {table}"), &[])?;
    }
    db.run("DELETE FROM rooms WHERE state = 'founding'", &[])?;
    await_rooms_behind(db, 0, now)
}

/// Returns the row id of the newest room.
pub(crate) fn last_room(db: &Connection) -> Result<i64, VaultError> {
    db.one("SELECT coalesce(max(rowid), 0) FROM rooms", &[], first)
}

/// Marks the rooms after a row id as waiting, until a member adds this device. They came from
/// another device.
pub(crate) fn await_rooms_behind(
    db: &Connection,
    row: i64,
    now: posthouse_spec::Millis,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE rooms SET state = 'broken',
             reason = CASE WHEN state = 'active' OR awaited IS NOT NULL THEN 'waiting for a member to let this device in' ELSE reason END,
             awaited = CASE WHEN state = 'active' OR awaited IS NOT NULL THEN ? END
         WHERE state IN ('active', 'broken') AND rowid > ?",
        params![super::columns::int(now.after(AWAITED_MS).0), row],
    )?;
    Ok(())
}

/// Adjusts the tables after a restore: messages in transit have failed, and this device is in no
/// room.
pub(crate) fn settle(db: &Connection, now: posthouse_spec::Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET state = 'failed', reason = 'it had not been sent when the backup was made: send it again'
         WHERE state IN ('queued', 'sealed')",
        &[],
    )?;
    db.run(
        "UPDATE rooms SET state = 'broken', awaited = 0, reason = 'restored from a backup: this device is not in it yet'
         WHERE state IN ('founding', 'active')",
        &[],
    )?;
    // Postponed messages are restored as if they waited for a chain.
    let want = "INSERT OR IGNORE INTO wanted_chains (account, home) SELECT account, home FROM unattributed";
    db.run(want, &[])?;
    // An invite link may have been revoked since the backup. Other devices send those that are still valid.
    db.run("DELETE FROM records WHERE name GLOB 'invite/*'", &[])?;
    db.run("UPDATE owner SET restored = ?", params![super::columns::int(now.0)])?;
    Ok(())
}

/// Returns the number of rows of each table.
pub(crate) fn sizes(db: &Connection) -> Result<Vec<(String, i64)>, VaultError> {
    let mut sizes = Vec::new();
    for name in
        db.all("SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0", &[], first::<String>)?
    {
        let rows = db.one(&format!("SELECT count(*) FROM {name}"), &[], first)?;
        sizes.push((name, rows));
    }
    Ok(sizes)
}
