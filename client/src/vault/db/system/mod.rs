//! How SQLite is reached. A program uses sqlx and SQLCipher. sqlx needs a thread, so a browser uses rusqlite behind the same calls.

#[cfg(any(target_family = "wasm", feature = "rusqlite"))]
mod rusqlite_calls;
#[cfg(any(target_family = "wasm", feature = "rusqlite"))]
mod with_rusqlite;
#[cfg(not(any(target_family = "wasm", feature = "rusqlite")))]
mod with_sqlx;

use zeroize::Zeroizing;

#[cfg(any(target_family = "wasm", feature = "rusqlite"))]
pub(crate) use self::with_rusqlite::*;
#[cfg(not(any(target_family = "wasm", feature = "rusqlite")))]
pub(crate) use self::with_sqlx::*;
use super::key::VaultKey;
use crate::error::VaultError;

/// SQLite result code for an I/O error.
pub(super) const SQLITE_IOERR: u32 = 10;
/// SQLite result code for a full disk.
pub(super) const SQLITE_FULL: u32 = 13;
/// Maximum number of prepared statements that are kept. The vault has about 500.
const STATEMENTS: usize = 512;
/// Settings of a connection, beside its key, its exclusive lock and its log.
const PRAGMAS: [(&str, &str); 5] = [
    ("synchronous", "FULL"),
    ("foreign_keys", "ON"),
    // Overwrites deleted data, such as used keys, in free pages.
    ("secure_delete", "ON"),
    // On macOS, a commit otherwise only reaches the disk's cache. Elsewhere, this has no effect.
    ("fullfsync", "ON"),
    ("temp_store", "MEMORY"),
];

/// The version, the name and the statements of a migration.
pub(super) type Migration = (i64, &'static str, &'static str);

/// Why a database does not open.
pub(crate) enum OpenError {
    Sql(sql::Error),
    /// It has a migration that this program lacks.
    Newer,
    /// Its migration of this version differs from that of this program.
    Changed(i64),
    Other(VaultError),
}

impl From<sql::Error> for OpenError {
    fn from(error: sql::Error) -> Self {
        Self::Sql(error)
    }
}

/// Returns the value of the pragma `key`. In this form no password is derived from it.
fn raw_key(key: &VaultKey) -> Zeroizing<String> {
    Zeroizing::new(format!("\"x'{}'\"", *Zeroizing::new(hex::encode(key.as_slice()))))
}
