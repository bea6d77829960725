//! Key-value table for the MLS state.

use posthouse_crypto::room::member::KeyWrite;
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::sql::Sql as _;

/// A key and its value.
type Entry = (Vec<u8>, Vec<u8>);

/// Returns all rows.
pub(crate) fn all(db: &Connection) -> Result<Vec<Entry>, VaultError> {
    db.all("SELECT key, value FROM mls", &[], |row| Ok((row.get(0)?, row.get(1)?)))
}

/// Returns the rows without those of key packages, which are most of a small vault and are seldom needed.
pub(crate) fn without_key_packages(db: &Connection) -> Result<Vec<Entry>, VaultError> {
    // The kind of a value is the second byte of the key of its head, and the sixth of those of its chunks. The inner query reads only the index.
    let query = "SELECT key, value FROM mls WHERE rowid IN
        (SELECT rowid FROM mls WHERE substr(key, iif(substr(key, 1, 1) = x'00', 2, 6), 1) <> x'0e')";
    db.all(query, &[], |row| Ok((row.get(0)?, row.get(1)?)))
}

pub(crate) fn apply(db: &Connection, writes: Vec<KeyWrite>) -> Result<(), VaultError> {
    for write in writes {
        match write.value {
            Some(value) => {
                db.run(
                    "INSERT INTO mls (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value",
                    params![write.key, value],
                )?;
            }
            None => {
                db.run("DELETE FROM mls WHERE key = ?", params![write.key])?;
            }
        }
    }
    Ok(())
}
