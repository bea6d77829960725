//! Table of the keys by which a program may repeat a send without sending twice.

use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{self, SqliteConnection};

/// Number of keys that are kept.
const KEPT: i64 = 1000;

/// Returns the local number of the message that was stored with a key.
pub(crate) async fn find(db: &mut SqliteConnection, key: &str) -> Result<Option<u64>, VaultError> {
    let local: Option<i64> =
        sql::query_scalar("SELECT local FROM send_keys WHERE key = ?").bind(key).fetch_optional(db).await?;
    Ok(local.map(i64::unsigned_abs))
}

/// Stores a key, and forgets the oldest. Fails if another send with this key has come first.
pub(crate) async fn put(db: &mut SqliteConnection, key: &str, local: u64) -> Result<(), VaultError> {
    sql::query("INSERT INTO send_keys VALUES (?, ?)").bind(key).bind(int(local)).execute(&mut *db).await?;
    sql::query("DELETE FROM send_keys WHERE rowid <= last_insert_rowid() - ?").bind(KEPT).execute(db).await?;
    Ok(())
}
