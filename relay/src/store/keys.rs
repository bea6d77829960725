//! The relay's own keys and manifests, where the store has them.

use super::engine::error::StoreError;
use super::handle::Store;
use super::postgres::key_files::{KeyFiles, read, write};

impl Store {
    /// Returns the keys and manifests, or `None` on SQLite, where only the data folder has them.
    pub(crate) async fn key_files(&self) -> Result<Option<KeyFiles>, StoreError> {
        let Some(database) = self.postgres() else { return Ok(None) };
        read(self.readers().into(), database).await.map(Some)
    }

    /// Adds or replaces files, all or none. A former owner cannot.
    pub(crate) async fn put_key_files(&self, files: KeyFiles) -> Result<(), StoreError> {
        let Some(database) = self.postgres().cloned() else { return Ok(()) };
        self.write(move |tx| Box::pin(async move { write(tx.conn.tx().await?, &database, &files).await }))
            .await
    }
}
