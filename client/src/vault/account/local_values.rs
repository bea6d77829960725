//! Table of the values that programs keep on this device.

use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::sql::{Sql as _, first};

pub(crate) fn find(db: &Connection, name: &str) -> Result<Option<String>, VaultError> {
    db.optional("SELECT value FROM local_values WHERE name = ?", params![name], first)
}

/// Stores a value. An empty one is deleted.
pub(crate) fn put(db: &Connection, name: &str, value: &str) -> Result<(), VaultError> {
    match value {
        "" => db.run("DELETE FROM local_values WHERE name = ?", params![name])?,
        _ => {
            db.run("INSERT OR REPLACE INTO local_values (name, value) VALUES (?, ?)", params![name, value])?
        }
    };
    Ok(())
}
