//! The relay's own keys and manifests, where the store has them, and the keys of the store itself.

use super::engine::error::StoreError;
use super::handle::Store;
use super::postgres::key_files::{KeyFiles, read, write};
use super::postgres::store_keys::{self, CODE_KEY, KeyBytes, WAKE_KEY};

impl Store {
    /// Returns the keys and manifests, or `None` on SQLite, where only the data folder has them.
    pub async fn key_files(&self) -> Result<Option<KeyFiles>, StoreError> {
        let Some(database) = self.postgres() else { return Ok(None) };
        read(self.readers().into(), database).await.map(Some)
    }

    /// Adds or replaces files, all or none. A former owner cannot.
    pub async fn put_key_files(&self, files: KeyFiles) -> Result<(), StoreError> {
        let Some(database) = self.postgres().cloned() else { return Ok(()) };
        self.write(move |tx| Box::pin(async move { write(tx.conn.tx().await?, &database, &files).await }))
            .await
    }

    /// Returns the secret key for the hashes of codes and addresses.
    pub async fn code_key(&self) -> Result<KeyBytes, StoreError> {
        self.own_key(CODE_KEY, store_keys::random()).await
    }

    /// Returns the key for push services. The first call stores `new`.
    pub async fn wake_key(&self, new: Vec<u8>) -> Result<KeyBytes, StoreError> {
        self.own_key(WAKE_KEY, new.into()).await
    }

    async fn own_key(&self, table: &'static str, new: KeyBytes) -> Result<KeyBytes, StoreError> {
        let database = self.postgres().cloned();
        self.write(move |tx| {
            Box::pin(
                async move { store_keys::load(tx.conn.tx().await?, database.as_ref(), table, new).await },
            )
        })
        .await
    }
}
