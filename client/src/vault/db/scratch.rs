//! A temporary vault, in which a backup is checked before it is restored. It lies in a temporary
//! folder, under a key that is never stored.

use std::path::PathBuf;

use posthouse_runtime::fs;
use rusqlite::Connection;

use super::handle::Database;
use super::key::VaultKey;
use super::{database, file};
use crate::error::VaultError;
use crate::vault::db::sql::Sql as _;

/// An empty vault without a profile.
pub(crate) struct Scratch {
    database: Database,
    folder: Folder,
}

/// The temporary folder, which is deleted when this value is dropped.
struct Folder(PathBuf);

impl Drop for Folder {
    fn drop(&mut self) {
        // Remaining files are encrypted with a key that no longer exists.
        let _ = fs::remove_dir_all(&self.0);
    }
}

impl Scratch {
    /// Creates a temporary vault.
    pub(crate) async fn make() -> Result<Self, VaultError> {
        let name = format!("posthouse-scratch-{}", hex::encode(rand::random::<[u8; 8]>()));
        let folder = Folder(fs::temp_dir().join(name));
        file::make_dir(&folder.0)?;
        let key = VaultKey::new(rand::random());
        let mut database = database::open(&folder.0.join("vault.db"), &key, true).await?;
        // One transaction that is never committed: nothing here must be durable, and waiting for
        // the disk is slow.
        database.connection()?.run("BEGIN", &[])?;
        Ok(Self { database, folder })
    }

    pub(crate) fn db(&mut self) -> Result<&mut Connection, VaultError> {
        self.database.connection()
    }

    /// Closes and deletes the vault.
    pub(crate) async fn close(self) -> Result<(), VaultError> {
        let Self { mut database, folder } = self;
        database.close().await?;
        drop(folder);
        Ok(())
    }
}
