//! SQLCipher.

use std::path::Path;

use parking_lot::Mutex;
use rusqlite::{Connection, Error, ErrorCode, OpenFlags};

use crate::error::{ClientError, VaultError};
use crate::system::path_for_sqlite;

/// Number of pages from which the write-ahead log is copied into the database: 16 MiB. One batch of messages exceeds SQLite's default,
/// and most of its pages change again with the next one.
const LOG_PAGES: u32 = 4096;

/// The first opening in a process sets up the cipher, after SQLite has told other threads that it is ready. Their keys would be refused.
static OPENING: Mutex<()> = Mutex::new(());

pub(crate) async fn open_database(path: &Path, set_key: &str) -> Result<Connection, Error> {
    let flags = OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let connection = {
        let _turn = OPENING.lock();
        Connection::open_with_flags(path_for_sqlite(path), flags)?
    };
    // SQLCipher would also write its errors to the terminal.
    connection.execute_batch("PRAGMA cipher_log_level = NONE")?;
    connection.execute_batch(set_key)?;
    connection.execute_batch("PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL")?;
    connection.pragma_update(None, "wal_autocheckpoint", LOG_PAGES)?;
    Ok(connection)
}

/// Makes sure that no change reaches the disk, by a transaction that stays in memory and is never committed.
pub(crate) fn begin_view(connection: &Connection) -> Result<(), VaultError> {
    Ok(connection.execute_batch("PRAGMA cache_spill = OFF; BEGIN")?)
}

pub(crate) fn is_storage_full(error: &Error) -> bool {
    error.sqlite_error_code() == Some(ErrorCode::DiskFull)
}

/// For programs that were written for version 0.1.0.
impl From<sqlx::Error> for VaultError {
    fn from(error: sqlx::Error) -> Self {
        Self::Sql(error.to_string())
    }
}

/// For programs that were written for version 0.1.0.
impl From<sqlx::Error> for ClientError {
    fn from(error: sqlx::Error) -> Self {
        Self::Vault(error.into())
    }
}
