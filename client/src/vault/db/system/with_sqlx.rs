//! sqlx and SQLCipher.

use std::path::Path;

use sqlx::migrate::{self, MigrateError, MigrationType, Migrator};
use sqlx::sqlite::{SqliteConnectOptions, SqliteConnection, SqliteJournalMode, SqliteLockingMode};
use sqlx::{ConnectOptions as _, Connection as _, SqlSafeStr as _};

use super::{Migration, OpenError, PRAGMAS, STATEMENTS, raw_key};
use crate::error::VaultError;
use crate::system::{open_private, path_for_sqlite};
use crate::vault::db::file::file_error;
use crate::vault::db::key::VaultKey;

/// The calls that the vault uses.
pub(crate) mod sql {
    pub(crate) use sqlx::sqlite::{SqliteConnection, SqliteRow};
    pub(crate) use sqlx::{
        AssertSqlSafe, Connection, Error, Row, TypeInfo, ValueRef, query, query_as, query_scalar,
    };
}

/// Opens the database, creates it before if `create` is set, and applies the migrations that it lacks.
pub(crate) async fn open(
    path: &Path,
    key: &VaultKey,
    create: bool,
    migrations: &[Migration],
) -> Result<SqliteConnection, OpenError> {
    refuse_plain_build().await.map_err(OpenError::Other)?;
    if create {
        // Created here with its final permissions, so that other users can never read it.
        drop(open_private(path, false).map_err(file_error("make", path)).map_err(OpenError::Other)?);
    }
    let mut connection = options(path, key).connect().await?;
    if create {
        // One flush for the whole schema, instead of two for each migration.
        let mut tx = connection.begin().await?;
        migrate(&mut tx, migrations).await?;
        tx.commit().await?;
    } else {
        migrate(&mut connection, migrations).await?;
    }
    Ok(connection)
}

fn options(path: &Path, key: &VaultKey) -> SqliteConnectOptions {
    let options = SqliteConnectOptions::new()
        .filename(path_for_sqlite(path))
        .create_if_missing(false)
        .pragma("key", raw_key(key).to_string())
        .locking_mode(SqliteLockingMode::Exclusive)
        .journal_mode(SqliteJournalMode::Wal)
        .statement_cache_capacity(STATEMENTS)
        .disable_statement_logging();
    PRAGMAS.into_iter().fold(options, |options, (name, value)| options.pragma(name, value))
}

/// Refuses a build without SQLCipher, before any file is touched. It would ignore the key and write
/// an unencrypted vault.
async fn refuse_plain_build() -> Result<(), VaultError> {
    let mut memory = SqliteConnectOptions::new()
        .in_memory(true)
        .disable_statement_logging()
        .connect()
        .await
        .map_err(|error| VaultError::Sql(error.to_string()))?;
    // Errors are reported by this program. SQLCipher would also write them to the terminal. The
    // setting applies to the whole process.
    sqlx::query("PRAGMA cipher_log_level = NONE").execute(&mut memory).await?;
    let version: Option<String> =
        sqlx::query_scalar("PRAGMA cipher_version").fetch_optional(&mut memory).await?;
    memory.close().await?;
    if version.is_some_and(|version| !version.is_empty()) { Ok(()) } else { Err(VaultError::NotEncrypted) }
}

async fn migrate(connection: &mut SqliteConnection, migrations: &[Migration]) -> Result<(), OpenError> {
    let migrations = migrations
        .iter()
        .map(|(version, name, sql)| {
            migrate::Migration::new(
                *version,
                (*name).into(),
                MigrationType::Simple,
                sql.into_sql_str(),
                false,
            )
        })
        .collect();
    // Not `run`, because its future is not `Send`.
    Migrator::with_migrations(migrations).run_direct(None, connection, false).await.map_err(|error| {
        match error {
            MigrateError::VersionMissing(_) => OpenError::Newer,
            MigrateError::VersionMismatch(version) | MigrateError::Dirty(version) => {
                OpenError::Changed(version)
            }
            MigrateError::Execute(error) | MigrateError::ExecuteMigration(error, _) => OpenError::Sql(error),
            error => OpenError::Other(VaultError::Sql(error.to_string())),
        }
    })
}

/// Returns SQLite's primary result code.
pub(crate) fn result_code(error: &sqlx::Error) -> Option<u32> {
    let code: u32 = error.as_database_error()?.code()?.parse().ok()?;
    Some(code & 0xff)
}

/// Returns SQLite's description of an error.
pub(crate) fn message(error: &sqlx::Error) -> String {
    error.as_database_error().map_or_else(|| error.to_string(), |error| error.message().to_owned())
}
