//! Table of the values that programs keep on this device.

use crate::error::VaultError;
use crate::vault::db::sql::{self, SqliteConnection};

pub(crate) async fn find(db: &mut SqliteConnection, name: &str) -> Result<Option<String>, VaultError> {
    let query = sql::query_scalar("SELECT value FROM local_values WHERE name = ?");
    Ok(query.bind(name).fetch_optional(db).await?)
}

/// Stores a value. An empty one is deleted.
pub(crate) async fn put(db: &mut SqliteConnection, name: &str, value: &str) -> Result<(), VaultError> {
    let query = match value {
        "" => sql::query("DELETE FROM local_values WHERE name = ?").bind(name),
        _ => sql::query("INSERT OR REPLACE INTO local_values (name, value) VALUES (?, ?)")
            .bind(name)
            .bind(value),
    };
    query.execute(db).await?;
    Ok(())
}
