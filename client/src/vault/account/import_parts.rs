//! What remains to be exchanged of imports with the account's other devices.

use posthouse_spec::Millis;
use rusqlite::{Connection, Row, params};

use super::records;
use crate::error::VaultError;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{int, json, number};
use crate::vault::db::sql::Sql as _;

/// A file with imported messages that another device has uploaded.
pub(crate) struct Part {
    /// The name of its record.
    pub(crate) name: String,
    pub(crate) time: Millis,
    /// `None` if the record is malformed.
    pub(crate) file: Option<StoredFile>,
}

pub(crate) fn queue(db: &Connection, local: u64) -> Result<(), VaultError> {
    db.run("INSERT INTO unshared_imports (local) VALUES (?)", params![int(local)])?;
    Ok(())
}

/// Returns the queued messages after a local number.
pub(crate) fn queued(db: &Connection, after: u64, limit: u32) -> Result<Vec<u64>, VaultError> {
    db.all(
        "SELECT local FROM unshared_imports WHERE local > ? ORDER BY local LIMIT +?",
        params![int(after), limit],
        |row| number(row, "local"),
    )
}

/// Takes the messages up to a local number out of the queue.
pub(crate) fn dequeue(db: &Connection, last: u64) -> Result<(), VaultError> {
    db.run("DELETE FROM unshared_imports WHERE local <= ?", params![int(last)])?;
    Ok(())
}

/// Tells the other devices of an uploaded part.
pub(crate) fn publish(
    db: &Connection,
    import: &str,
    file: &StoredFile,
    now: Millis,
) -> Result<(), VaultError> {
    let name = format!("import-part/{import}/{}", file.blob);
    let value = serde_json::to_string(file).map_err(|error| VaultError::Content(error.to_string()))?;
    records::set(db, &name, Some(value), now)?;
    set_taken(db, &name)
}

/// Returns the oldest part whose messages this device lacks.
pub(crate) fn next(db: &Connection) -> Result<Option<Part>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(Part {
            name: row.get("name")?,
            time: Millis(number(row, "time")?),
            file: json(row, "value").ok().flatten(),
        })
    };
    db.optional(
        "SELECT * FROM records WHERE name GLOB 'import-part/*' AND name NOT IN (SELECT name FROM import_parts)
         AND value IS NOT NULL ORDER BY time LIMIT 1",
        &[],
        read,
    )
}

pub(crate) fn set_taken(db: &Connection, name: &str) -> Result<(), VaultError> {
    db.run("INSERT OR IGNORE INTO import_parts (name) VALUES (?)", params![name])?;
    Ok(())
}

/// Deletes the keys of the parts of an import, and lets the relay delete the parts.
pub(crate) fn withdraw(db: &Connection, import: &str, now: Millis) -> Result<(), VaultError> {
    for record in records::beginning_with(db, &format!("import-part/{import}/"))? {
        records::clear(db, &record.name, now)?;
        db.run(
            "INSERT OR IGNORE INTO released_files (blob) VALUES (unhex(substr(?, -64)))",
            params![&record.name],
        )?;
    }
    Ok(())
}

/// Forgets the finished parts from before a time.
pub(crate) fn forget(db: &Connection, before: Millis) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM records WHERE name GLOB 'import-part/*' AND time < ?
         AND (value IS NULL OR name IN (SELECT name FROM import_parts))",
        params![int(before.0)],
    )?;
    db.run("DELETE FROM import_parts WHERE name NOT IN (SELECT name FROM records)", &[])?;
    Ok(())
}
