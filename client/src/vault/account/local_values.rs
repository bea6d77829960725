//! Table of the values that programs keep on this device.

use sqlx::sqlite::SqliteConnection;

use crate::error::VaultError;

pub(crate) async fn find(db: &mut SqliteConnection, name: &str) -> Result<Option<String>, VaultError> {
    let query = sqlx::query_scalar("SELECT value FROM local_values WHERE name = ?");
    Ok(query.bind(name).fetch_optional(db).await?)
}

/// Stores a value. An empty one is deleted.
pub(crate) async fn put(db: &mut SqliteConnection, name: &str, value: &str) -> Result<(), VaultError> {
    let query = match value {
        "" => sqlx::query("DELETE FROM local_values WHERE name = ?").bind(name),
        _ => sqlx::query("INSERT OR REPLACE INTO local_values (name, value) VALUES (?, ?)")
            .bind(name)
            .bind(value),
    };
    query.execute(db).await?;
    Ok(())
}
