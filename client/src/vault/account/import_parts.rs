//! What remains to be exchanged of imports with the account's other devices.

use posthouse_spec::Millis;

use super::records;
use crate::error::VaultError;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{int, json, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// A file with imported messages that another device has uploaded.
pub(crate) struct Part {
    /// The name of its record.
    pub(crate) name: String,
    pub(crate) time: Millis,
    /// `None` if the record is malformed.
    pub(crate) file: Option<StoredFile>,
}

pub(crate) async fn queue(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    sql::query("INSERT INTO unshared_imports (local) VALUES (?)").bind(int(local)).execute(db).await?;
    Ok(())
}

/// Returns the queued messages after a local number.
pub(crate) async fn queued(
    db: &mut SqliteConnection,
    after: u64,
    limit: u32,
) -> Result<Vec<u64>, VaultError> {
    let query = sql::query("SELECT local FROM unshared_imports WHERE local > ? ORDER BY local LIMIT +?");
    query.bind(int(after)).bind(limit).fetch_all(db).await?.iter().map(|row| number(row, "local")).collect()
}

/// Takes the messages up to a local number out of the queue.
pub(crate) async fn dequeue(db: &mut SqliteConnection, last: u64) -> Result<(), VaultError> {
    sql::query("DELETE FROM unshared_imports WHERE local <= ?").bind(int(last)).execute(db).await?;
    Ok(())
}

/// Tells the other devices of an uploaded part.
pub(crate) async fn publish(
    db: &mut SqliteConnection,
    import: &str,
    file: &StoredFile,
    now: Millis,
) -> Result<(), VaultError> {
    let name = format!("import-part/{import}/{}", file.blob);
    let value = serde_json::to_string(file).map_err(|error| VaultError::Content(error.to_string()))?;
    records::set(db, &name, Some(value), now).await?;
    set_taken(db, &name).await
}

/// Returns the oldest part whose messages this device lacks.
pub(crate) async fn next(db: &mut SqliteConnection) -> Result<Option<Part>, VaultError> {
    let query = sql::query(
        "SELECT * FROM records WHERE name GLOB 'import-part/*' AND name NOT IN (SELECT name FROM import_parts)
            AND value IS NOT NULL ORDER BY time LIMIT 1");
    let Some(row) = query.fetch_optional(db).await? else { return Ok(None) };
    Ok(Some(Part {
        name: row.try_get("name")?,
        time: Millis(number(&row, "time")?),
        file: json(&row, "value").ok().flatten(),
    }))
}

pub(crate) async fn set_taken(db: &mut SqliteConnection, name: &str) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO import_parts (name) VALUES (?)").bind(name).execute(db).await?;
    Ok(())
}

/// Deletes the keys of the parts of an import, and lets the relay delete the parts.
pub(crate) async fn withdraw(db: &mut SqliteConnection, import: &str, now: Millis) -> Result<(), VaultError> {
    for record in records::beginning_with(db, &format!("import-part/{import}/")).await? {
        records::clear(db, &record.name, now).await?;
        sql::query("INSERT OR IGNORE INTO released_files (blob) VALUES (unhex(substr(?, -64)))")
            .bind(&record.name)
            .execute(db)
            .await?;
    }
    Ok(())
}

/// Forgets the finished parts from before a time.
pub(crate) async fn forget(db: &mut SqliteConnection, before: Millis) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM records WHERE name GLOB 'import-part/*' AND time < ?
            AND (value IS NULL OR name IN (SELECT name FROM import_parts))",
    )
    .bind(int(before.0))
    .execute(db)
    .await?;
    sql::query("DELETE FROM import_parts WHERE name NOT IN (SELECT name FROM records)").execute(db).await?;
    Ok(())
}
