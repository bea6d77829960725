//! Copies of the database, for backups.

use std::path::Path;

use super::error::StoreError;
use super::open::{FILE, connect_with, latest_known_migration, latest_migration, options};
use super::query::Query;
use super::vacuum::vacuum_into;
use crate::handle::Store;

impl Store {
    /// Writes a copy of the database, which may be in use. It contains everything that was settled before.
    ///
    /// # Errors
    /// The database cannot be read, or the copy cannot be written.
    pub async fn copy(folder: &Path, to: &Path) -> Result<(), StoreError> {
        let mut conn = connect_with(options(folder).read_only(true)).await?;
        vacuum_into(&mut conn, to).await?;
        conn.close().await.map_err(StoreError::sql("close the database"))
    }

    /// Checks a copy of the database: its structure, and whether this program can open it.
    ///
    /// # Errors
    /// It is damaged, or was written by a newer version.
    pub async fn check_copy(folder: &Path) -> Result<(), StoreError> {
        let doing = "check the copy of the database";
        let mut conn = connect_with(options(folder).read_only(true).immutable(true)).await?;
        let (found, known) = (latest_migration(&mut conn).await?, latest_known_migration());
        if found > known {
            return Err(StoreError::Newer { folder: folder.to_owned(), found, known });
        }
        let row = Query::new("SELECT count(*) FROM pragma_quick_check WHERE quick_check <> 'ok'");
        let row = row.fetch_one(&mut conn).await.map_err(StoreError::sql(doing))?;
        if row.number(0)? > 0 {
            return Err(StoreError::damaged(format!("{} fails SQLite's check", folder.join(FILE).display())));
        }
        conn.close().await.map_err(StoreError::sql(doing))
    }
}
