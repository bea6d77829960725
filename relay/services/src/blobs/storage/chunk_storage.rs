//! One storage for chunks, wherever it is.

use std::collections::HashSet;
use std::ops::Range;
use std::sync::Arc;
use std::time::SystemTime;

use bytes::Bytes;
use futures::stream::BoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use posthouse_relay_config::storage::StorageConfig;
use posthouse_relay_store::outages::{LastFailure, Outage};
use posthouse_spec::BlobName;
use url::Url;

use super::bucket::{Bucket, Probed};
use super::chunk::{ChunkFile, ChunkKey, ChunkRead};
use super::error::StorageError;
use super::folder::Folder;
use crate::metrics::MEDIA_FAILURES;

/// Storage of chunks. Clones share it.
///
/// The caller checks that the name of a chunk is the SHA-256 of its bytes. A chunk that is deleted while it is put may
/// remain.
#[derive(Debug, Clone)]
pub struct ChunkStorage {
    backend: Backend,
    /// The kinds of requests are apart, because a key may permit only some. A probe ends with a deletion, and counts as one.
    reads: Arc<LastFailure>,
    writes: Arc<LastFailure>,
    deletions: Arc<LastFailure>,
}

#[derive(Debug, Clone)]
enum Backend {
    Folder(Arc<Folder>),
    Bucket(Arc<Bucket>),
}

impl ChunkStorage {
    /// Opens the storage, and tries whether it can be used. A folder is created if it is missing, a bucket is not.
    ///
    /// # Errors
    /// The folder cannot be used. A bucket that cannot is only reported: chat works without files.
    pub async fn open(config: &StorageConfig) -> Result<Self, StorageError> {
        let storage = Self::unopened(config)?;
        if let Backend::Folder(folder) = &storage.backend {
            folder.make().await?;
        }
        if let Err(error) = storage.probe().await {
            tracing::warn!(%error, "the storage for files cannot be used; files cannot be sent or read until it can");
        }
        Ok(storage)
    }

    /// Prepares the use of the storage. Creates and sends nothing.
    pub fn unopened(config: &StorageConfig) -> Result<Self, StorageError> {
        Ok(Self::on(match config {
            StorageConfig::Folder(root) => Backend::Folder(Arc::new(Folder::new(root.clone()))),
            StorageConfig::S3(config) => Backend::Bucket(Arc::new(Bucket::new(config)?)),
        }))
    }

    /// Opens a folder on a disk whose free space a test tells.
    #[cfg(test)]
    pub(in crate::blobs) async fn open_on(
        root: std::path::PathBuf,
        free: super::folder::FreeSpace,
    ) -> Result<Self, StorageError> {
        let folder = Folder::on(root, free);
        folder.make().await?;
        Ok(Self::on(Backend::Folder(Arc::new(folder))))
    }

    fn on(backend: Backend) -> Self {
        Self { backend, reads: Arc::default(), writes: Arc::default(), deletions: Arc::default() }
    }

    /// Tries whether a bucket permits all that the relay does.
    pub async fn probe(&self) -> Result<Probed, StorageError> {
        match &self.backend {
            Backend::Folder(_) => Ok(Probed::default()),
            Backend::Bucket(bucket) => noted(&self.deletions, bucket.check().await),
        }
    }

    /// Returns the last failure, unless the same kind of request has worked since.
    pub fn outage(&self) -> Option<Outage> {
        [&self.writes, &self.reads, &self.deletions].iter().find_map(|last| last.outage())
    }

    /// Returns the mark that says whose the storage is.
    pub async fn mark(&self) -> Result<Option<Vec<u8>>, StorageError> {
        let read = match &self.backend {
            Backend::Folder(folder) => folder.mark().await,
            Backend::Bucket(bucket) => bucket.mark().await,
        };
        noted(&self.reads, read)
    }

    /// Replaces the mark, durably and at once.
    pub(crate) async fn set_mark(&self, mark: Vec<u8>) -> Result<(), StorageError> {
        let written = match &self.backend {
            Backend::Folder(folder) => folder.set_mark(mark).await,
            Backend::Bucket(bucket) => bucket.set_mark(mark).await,
        };
        noted(&self.writes, written)
    }

    /// Stores a chunk. When this returns, the chunk survives a power loss. Storing it again changes nothing but its age. With
    /// `beside_messages` a folder writes one chunk at a time, in small steps.
    ///
    /// # Errors
    /// The chunk is not stored, or may not survive. It can be put again.
    pub async fn put(&self, key: &ChunkKey, bytes: Bytes, beside_messages: bool) -> Result<(), StorageError> {
        let written = match &self.backend {
            Backend::Folder(folder) => folder.put(key, bytes, beside_messages).await,
            Backend::Bucket(bucket) => bucket.put(key, bytes).await,
        };
        noted(&self.writes, written)
    }

    /// Reads a chunk or a range of it. Returns `None` if there is none of this name.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn get(
        &self,
        key: &ChunkKey,
        range: Option<Range<u64>>,
    ) -> Result<Option<ChunkRead>, StorageError> {
        let read = match &self.backend {
            Backend::Folder(folder) => folder.get(key, range).await,
            Backend::Bucket(bucket) => bucket.get(key, range).await,
        };
        noted(&self.reads, read)
    }

    /// Deletes a chunk. A missing one counts as deleted.
    ///
    /// # Errors
    /// The chunk may still be there.
    pub async fn delete(&self, key: &ChunkKey) -> Result<(), StorageError> {
        let deleted = match &self.backend {
            Backend::Folder(folder) => folder.delete(key).await,
            Backend::Bucket(bucket) => bucket.delete(key).await,
        };
        noted(&self.deletions, deleted)
    }

    /// Returns which of these chunks of a blob are stored.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn stored(&self, blob: &BlobName, chunks: &[BlobName]) -> Result<Vec<bool>, StorageError> {
        match &self.backend {
            Backend::Folder(folder) => noted(&self.reads, folder.stored(blob, chunks).await),
            Backend::Bucket(_) => {
                let found: HashSet<BlobName> = self.chunks_of(blob).await?.into_iter().collect();
                Ok(chunks.iter().map(|chunk| found.contains(chunk)).collect())
            }
        }
    }

    /// Returns the chunks of a blob that are stored.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn chunks_of(&self, blob: &BlobName) -> Result<Vec<BlobName>, StorageError> {
        let listed = match &self.backend {
            Backend::Folder(folder) => folder.chunks_of(blob).await,
            Backend::Bucket(bucket) => bucket.chunks_of(blob).await,
        };
        noted(&self.reads, listed)
    }

    /// Lists all chunks, in no order that means anything. Files that are no chunks are left out.
    pub fn list(&self) -> BoxStream<'static, Result<ChunkFile, StorageError>> {
        let chunks = match &self.backend {
            Backend::Folder(folder) => folder.list(),
            Backend::Bucket(bucket) => bucket.list(),
        };
        let reads = Arc::clone(&self.reads);
        chunks.inspect_err(move |error| note_failure(&reads, error)).boxed()
    }

    /// Removes files that were last written before this time by a put that never ended, and returns their number. Only a
    /// crash leaves such files, and only in a folder.
    ///
    /// # Errors
    /// A file cannot be removed.
    pub async fn remove_leftovers(&self, before: SystemTime) -> Result<u64, StorageError> {
        match &self.backend {
            Backend::Folder(folder) => folder.remove_leftovers(before).await,
            Backend::Bucket(_) => Ok(0),
        }
    }

    /// Returns the space that the relay can still use in the folder's file system, bytes. A bucket has no such limit.
    ///
    /// # Errors
    /// The file system does not tell.
    pub async fn free_bytes(&self) -> Result<Option<u64>, StorageError> {
        match &self.backend {
            Backend::Folder(folder) => folder.free_bytes().await.map(Some),
            Backend::Bucket(_) => Ok(None),
        }
    }

    /// Returns whether [`ChunkStorage::download_url`] can return a URL.
    #[must_use]
    pub fn may_redirect(&self) -> bool {
        matches!(self.backend, Backend::Bucket(_))
    }

    /// Returns a URL from which anybody can download a chunk for ten minutes. There is none if the chunk is missing, for a folder,
    /// or where the configuration does not permit it.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn download_url(&self, key: &ChunkKey) -> Result<Option<Url>, StorageError> {
        match &self.backend {
            Backend::Folder(_) => Ok(None),
            Backend::Bucket(bucket) => {
                // Without redirects nothing was asked, so a success says nothing.
                bucket.download_url(key).await.inspect_err(|error| note_failure(&self.reads, error))
            }
        }
    }
}

/// Records the result of a request for the operator.
fn noted<T>(last: &LastFailure, result: Result<T, StorageError>) -> Result<T, StorageError> {
    result.inspect(|_| last.succeeded()).inspect_err(|error| note_failure(last, error))
}

fn note_failure(last: &LastFailure, error: &StorageError) {
    metrics::counter!(MEDIA_FAILURES).increment(1);
    last.failed(error);
}
