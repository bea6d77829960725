//! Chunks that were damaged in the storage.

use std::io;

use bytes::Bytes;
use futures::stream::{self, BoxStream};
use futures::{StreamExt as _, TryStreamExt as _};
use posthouse_crypto::FileHash;
use posthouse_relay_store::DeletedBlob;
use posthouse_spec::BlobName;

use super::service::Blobs;
use super::storage::{ChunkKey, StorageError};
use crate::metrics::MEDIA_DAMAGED;

/// The bytes of a whole chunk while they are checked.
struct Reading {
    blobs: Blobs,
    key: ChunkKey,
    bytes: BoxStream<'static, Result<Bytes, StorageError>>,
    hash: FileHash,
    held: Option<Bytes>,
}

impl Blobs {
    /// Passes on a whole chunk. Its last part waits until the hash is right, so that no reader takes a
    /// damaged chunk for a complete one.
    pub(super) fn checked(
        &self,
        key: ChunkKey,
        bytes: BoxStream<'static, Result<Bytes, StorageError>>,
    ) -> BoxStream<'static, io::Result<Bytes>> {
        let reading = Reading { blobs: self.clone(), key, bytes, hash: FileHash::default(), held: None };
        stream::unfold(Some(reading), |reading| async {
            let mut reading = reading?;
            match reading.next().await {
                Some(Ok(part)) => Some((Ok(part), Some(reading))),
                Some(Err(error)) => Some((Err(error), None)),
                None => None,
            }
        })
        .boxed()
    }

    /// Deletes a damaged chunk. So it is missing, and the next upload of it is taken.
    pub(super) async fn delete_damaged(&self, key: &ChunkKey) {
        let deletion = self.begin_deletion(key.blob).await;
        match self.is_damaged(key).await {
            Ok(true) => {
                tracing::error!(%key, "a part of a file was damaged in the storage, and is deleted; check the disk");
                metrics::counter!(MEDIA_DAMAGED).increment(1);
                if let Err(error) = self.inner.store.record_damage((self.inner.clock)()).await {
                    tracing::warn!(%error, "cannot record the damage for `status`");
                }
                let damaged = DeletedBlob { blob: key.blob, chunks: vec![key.chunk] };
                if let Err(error) = self.try_delete_chunks(&damaged).await {
                    tracing::error!(%error, "a damaged part of a file cannot be deleted");
                }
            }
            // Somebody has stored it again since it was read.
            Ok(false) => {}
            Err(error) => tracing::warn!(%error, "a damaged part of a file cannot be read again"),
        }
        drop(deletion);
    }

    async fn is_damaged(&self, key: &ChunkKey) -> Result<bool, StorageError> {
        let Some(mut read) = self.inner.storage.get(key, None).await? else { return Ok(false) };
        let mut hash = FileHash::default();
        while let Some(part) = read.bytes.try_next().await? {
            hash.update(&part);
        }
        Ok(BlobName::new(hash.finish()) != key.chunk)
    }
}

impl Reading {
    async fn next(&mut self) -> Option<io::Result<Bytes>> {
        while let Some(part) = self.bytes.next().await {
            let part = match part {
                Ok(part) => part,
                Err(error) => return Some(Err(io::Error::other(error))),
            };
            self.hash.update(&part);
            if let Some(before) = self.held.replace(part) {
                return Some(Ok(before));
            }
        }
        let last = self.held.take()?;
        if BlobName::new(std::mem::take(&mut self.hash).finish()) == self.key.chunk {
            return Some(Ok(last));
        }
        self.blobs.delete_damaged(&self.key).await;
        Some(Err(io::Error::other("the chunk was damaged in the relay's storage")))
    }
}
