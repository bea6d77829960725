//! Table of the keys by which a program may repeat a send without sending twice.

use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{Sql as _, first};

/// Number of keys that are kept.
const KEPT: i64 = 1000;

/// Returns the local number of the message that was stored with a key.
pub(crate) fn find(db: &Connection, key: &str) -> Result<Option<u64>, VaultError> {
    let local: Option<i64> = db.optional("SELECT local FROM send_keys WHERE key = ?", params![key], first)?;
    Ok(local.map(i64::unsigned_abs))
}

/// Stores a key, and forgets the oldest. Fails if another send with this key has come first.
pub(crate) fn put(db: &Connection, key: &str, local: u64) -> Result<(), VaultError> {
    db.run("INSERT INTO send_keys VALUES (?, ?)", params![key, int(local)])?;
    db.run("DELETE FROM send_keys WHERE rowid <= last_insert_rowid() - ?", params![KEPT])?;
    Ok(())
}
