//! The copy of the database from before an upgrade, with which the former program can be used again.
//!
//! Each migration commits alone, so an interrupted upgrade leaves a version in between. During an upgrade, SQLite's
//! `user_version` contains the version of the copy, and the next start keeps that copy. The copy itself and earlier
//! backups do not have this mark, so a return to one of them ends the upgrade.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::{Duration, SystemTime};

use posthouse_spec::Millis;
use sqlx::AssertSqlSafe;

use super::data_folder::io_error;
use super::error::StoreError;
use super::query::{Connection, Query};
use super::vacuum::vacuum_into;
use crate::durable::sync_folder;

/// Name of the copy in the data folder.
pub const FORMER: &str = "relay.db.former";
/// Name of the copy until it is complete.
const UNFINISHED: &str = "relay.db.former.unfinished";
/// Number of days after an upgrade for which the copy is kept. It contains data that was deleted since.
pub const KEEP_FORMER_DAYS: u64 = 14;

/// Copies a database of the version `found`, unless an interrupted upgrade has a copy already.
pub(super) async fn begin_upgrade(
    conn: &mut Connection,
    folder: &Path,
    found: i64,
) -> Result<(), StoreError> {
    let (path, unfinished) = (folder.join(FORMER), folder.join(UNFINISHED));
    let version = copied_version(conn).await?;
    // Before the first migration, the former program can still have changed the database.
    if (1..found).contains(&version) && path.exists() {
        tracing::info!(version, copy = %path.display(), "an interrupted conversion of the database continues");
        return Ok(());
    }
    if_present(fs::remove_file(&unfinished)).map_err(io_error("remove", &unfinished))?;
    if let Err(error) = vacuum_into(conn, &unfinished).await {
        // Frees the space on a full disk. If this fails, the next start removes the file.
        let _ = fs::remove_file(&unfinished);
        return Err(error);
    }
    fs::rename(&unfinished, &path).and_then(|()| sync_folder(&path)).map_err(io_error("write", &path))?;
    tracing::info!(version = found, copy = %path.display(), "the database is converted for this version of the program");
    set_copied_version(conn, found).await
}

/// Records that all migrations are applied. The time for which the copy is kept begins now.
pub(super) async fn finish_upgrade(conn: &mut Connection, folder: &Path) -> Result<(), StoreError> {
    if copied_version(conn).await? == 0 {
        return Ok(());
    }
    let path = folder.join(FORMER);
    let dated = File::open(&path).and_then(|file| file.set_modified(SystemTime::now()));
    if_present(dated).map_err(io_error("set the time of", &path))?;
    set_copied_version(conn, 0).await
}

/// Deletes the copy if it is older than [`KEEP_FORMER_DAYS`].
pub fn expire_former_copy(folder: &Path, now: Millis) -> Result<(), StoreError> {
    let path = folder.join(FORMER);
    let keep = Duration::from_secs(KEEP_FORMER_DAYS * 24 * 60 * 60);
    let expired = fs::metadata(&path).and_then(|file| file.modified()).and_then(|made| {
        if made + keep <= SystemTime::UNIX_EPOCH + Duration::from_millis(now.0) {
            fs::remove_file(&path)?;
            tracing::info!(copy = %path.display(), "the copy from before the last upgrade has expired and is deleted");
        }
        Ok(())
    });
    if_present(expired).map_err(io_error("remove", &path))
}

/// Returns the version of the copy during an upgrade, otherwise 0.
async fn copied_version(conn: &mut Connection) -> Result<i64, StoreError> {
    let row = Query::new("SELECT user_version FROM pragma_user_version").fetch_one(conn).await;
    row.map_err(StoreError::sql("read the state of the upgrade"))?.row_id(0)
}

async fn set_copied_version(conn: &mut Connection, version: i64) -> Result<(), StoreError> {
    let set = Query::new(AssertSqlSafe(format!("PRAGMA user_version = {version}"))).execute(conn).await;
    set.map(drop).map_err(StoreError::sql("record the state of the upgrade"))
}

/// Ignores the error that a file does not exist.
fn if_present(result: io::Result<()>) -> io::Result<()> {
    result.or_else(|error| if error.kind() == ErrorKind::NotFound { Ok(()) } else { Err(error) })
}
