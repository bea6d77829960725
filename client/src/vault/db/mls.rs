//! Key-value table for the MLS state.

use posthouse_crypto::room::member::KeyWrite;

use crate::error::VaultError;
use crate::vault::db::sql::{self, SqliteConnection};

/// Returns all rows.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<(Vec<u8>, Vec<u8>)>, VaultError> {
    Ok(sql::query_as("SELECT key, value FROM mls").fetch_all(db).await?)
}

/// Returns the rows without those of key packages, which are most of a small vault and are seldom needed.
pub(crate) async fn without_key_packages(
    db: &mut SqliteConnection,
) -> Result<Vec<(Vec<u8>, Vec<u8>)>, VaultError> {
    // The kind of a value is the second byte of the key of its head, and the sixth of those of its chunks. The inner query reads only the index.
    let query = "SELECT key, value FROM mls WHERE rowid IN
        (SELECT rowid FROM mls WHERE substr(key, iif(substr(key, 1, 1) = x'00', 2, 6), 1) <> x'0e')";
    Ok(sql::query_as(query).fetch_all(db).await?)
}

pub(crate) async fn apply(db: &mut SqliteConnection, writes: Vec<KeyWrite>) -> Result<(), VaultError> {
    for write in writes {
        match write.value {
            Some(value) => {
                sql::query(
                    "INSERT INTO mls (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value",
                )
                .bind(write.key)
                .bind(value)
                .execute(&mut *db)
                .await?;
            }
            None => {
                sql::query("DELETE FROM mls WHERE key = ?").bind(write.key).execute(&mut *db).await?;
            }
        }
    }
    Ok(())
}
