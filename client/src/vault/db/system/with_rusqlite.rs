//! rusqlite. In a browser, SQLite3 Multiple Ciphers encrypts each page with ChaCha20-Poly1305, which is fast without hardware for AES.

use std::collections::HashMap;
use std::path::Path;

#[cfg(target_family = "wasm")]
use posthouse_runtime::fs::{is_storage_full, open_database};
use rusqlite::{Connection, Error, params};
use sha2::{Digest as _, Sha384};
use zeroize::Zeroizing;

use super::{Migration, OpenError, PRAGMAS, SQLITE_FULL, STATEMENTS, raw_key};
use crate::error::VaultError;
use crate::vault::db::key::VaultKey;

/// The calls that the vault uses.
pub(crate) mod sql {
    pub(crate) use super::super::rusqlite_calls::*;
}

/// The table in which sqlx notes migrations, so that both have one format.
const APPLIED: &str = "CREATE TABLE IF NOT EXISTS _sqlx_migrations (
    version BIGINT PRIMARY KEY, description TEXT NOT NULL, installed_on TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
    success BOOLEAN NOT NULL, checksum BLOB NOT NULL, execution_time BIGINT NOT NULL)";

/// Opens or creates the database, and applies the migrations that it lacks.
pub(crate) async fn open(
    path: &Path,
    key: &VaultKey,
    _create: bool,
    migrations: &[Migration],
) -> Result<sql::SqliteConnection, OpenError> {
    let mut connection =
        open_database(path, &Zeroizing::new(format!("PRAGMA key = {}", *raw_key(key)))).await?;
    // A build without a cipher would ignore the key.
    let salt = connection.query_row("PRAGMA cipher_salt", [], |row| row.get::<_, Option<String>>(0));
    if matches!(salt, Ok(None) | Err(Error::QueryReturnedNoRows)) {
        return Err(OpenError::Other(VaultError::NotEncrypted));
    }
    for (name, value) in PRAGMAS {
        connection.pragma_update(None, name, value)?;
    }
    connection.set_prepared_statement_cache_capacity(STATEMENTS);
    migrate(&mut connection, migrations)?;
    Ok(connection.into())
}

fn migrate(connection: &mut Connection, migrations: &[Migration]) -> Result<(), OpenError> {
    let tx = connection.transaction()?;
    tx.execute_batch(APPLIED)?;
    let applied: HashMap<i64, Vec<u8>> = tx
        .prepare("SELECT version, checksum FROM _sqlx_migrations")?
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
        .collect::<Result<_, _>>()?;
    if applied.keys().any(|version| !migrations.iter().any(|(known, ..)| known == version)) {
        return Err(OpenError::Newer);
    }
    for (version, name, statements) in migrations {
        let checksum = Sha384::digest(statements).to_vec();
        match applied.get(version) {
            Some(known) if *known == checksum => {}
            Some(_) => return Err(OpenError::Changed(*version)),
            None => {
                tx.execute_batch(statements)?;
                let note = "INSERT INTO _sqlx_migrations VALUES (?, ?, CURRENT_TIMESTAMP, TRUE, ?, 0)";
                tx.execute(note, params![version, name, checksum])?;
            }
        }
    }
    Ok(tx.commit()?)
}

/// Returns SQLite's primary result code.
pub(crate) fn result_code(error: &Error) -> Option<u32> {
    if is_storage_full(error) {
        return Some(SQLITE_FULL);
    }
    Some(error.sqlite_error()?.extended_code.cast_unsigned() & 0xff)
}

/// Returns SQLite's description of an error.
pub(crate) fn message(error: &Error) -> String {
    error.to_string()
}

/// Opens the database with SQLCipher, for tests.
#[cfg(not(target_family = "wasm"))]
async fn open_database(path: &Path, set_key: &str) -> Result<Connection, Error> {
    drop(crate::system::open_private(path, false));
    let connection = Connection::open(crate::system::path_for_sqlite(path))?;
    connection.execute_batch(set_key)?;
    connection.execute_batch(
        "PRAGMA cipher_log_level = NONE; PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL",
    )?;
    Ok(connection)
}

#[cfg(not(target_family = "wasm"))]
fn is_storage_full(error: &Error) -> bool {
    error.sqlite_error_code() == Some(rusqlite::ErrorCode::DiskFull)
}
