//! Copies the database through an open connection.

use std::fs::{File, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use super::data_folder::io_error;
use super::error::StoreError;
use super::query::{Connection, Query};
use crate::blocking;
use crate::durable::PRIVATE;

/// Writes a durable copy of the database to a new file that only its owner can read.
pub(super) async fn vacuum_into(conn: &mut Connection, to: &Path) -> Result<(), StoreError> {
    let doing = "copy the database";
    let text = to.to_str().ok_or_else(|| StoreError::Database {
        doing,
        why: "the name of the folder is not in UTF-8".to_owned(),
    })?;
    Query::new("VACUUM INTO ?").bind(text).execute(conn).await.map_err(StoreError::sql(doing))?;
    let path = to.to_owned();
    let flushed = blocking::run(move || {
        std::fs::set_permissions(&path, Permissions::from_mode(PRIVATE))?;
        File::open(&path)?.sync_all()
    });
    let flushed = flushed.await.map_err(std::io::Error::other).and_then(|flushed| flushed);
    flushed.map_err(io_error("flush", to))
}
