//! One storage for chunks, wherever it is.

use std::collections::HashSet;
use std::ops::Range;
use std::sync::Arc;
use std::time::SystemTime;

use bytes::Bytes;
use futures::stream::BoxStream;
use posthouse_spec::BlobName;
use url::Url;

use super::bucket::Bucket;
use super::chunk::{ChunkFile, ChunkKey, ChunkRead};
use super::config::StorageConfig;
use super::error::StorageError;
use super::folder::Folder;

/// Storage of chunks. Clones share it.
///
/// The caller checks that the name of a chunk is the SHA-256 of its bytes. A chunk that is deleted while it is put may
/// remain.
#[derive(Debug, Clone)]
pub struct ChunkStorage(Backend);

#[derive(Debug, Clone)]
enum Backend {
    Folder(Arc<Folder>),
    Bucket(Arc<Bucket>),
}

impl ChunkStorage {
    /// Opens the storage, and tries whether it can be used. A folder is created if it is missing, a bucket is not.
    ///
    /// # Errors
    /// The storage cannot be used. [`StorageError::is_temporary`] tells whether it may be later.
    pub async fn open(config: &StorageConfig) -> Result<Self, StorageError> {
        Ok(Self(match config {
            StorageConfig::Folder(root) => Backend::Folder(Arc::new(Folder::open(root.clone()).await?)),
            StorageConfig::S3(config) => Backend::Bucket(Arc::new(Bucket::open(config).await?)),
        }))
    }

    /// Tries whether a bucket can be used. A folder is created only when the relay starts.
    ///
    /// # Errors
    /// The bucket does not answer, or lacks a permission.
    pub async fn check(config: &StorageConfig) -> Result<(), StorageError> {
        match config {
            StorageConfig::Folder(_) => Ok(()),
            StorageConfig::S3(config) => Bucket::new(config)?.check().await,
        }
    }

    /// Opens a folder on a disk whose free space a test tells.
    #[cfg(test)]
    pub(in crate::blobs) async fn open_on(
        root: std::path::PathBuf,
        free: super::folder::FreeSpace,
    ) -> Result<Self, StorageError> {
        Ok(Self(Backend::Folder(Arc::new(Folder::open_on(root, free).await?))))
    }

    /// Stores a chunk. When this returns, the chunk survives a power loss. Storing it again changes nothing but its age. With
    /// `beside_messages` a folder writes one chunk at a time, in small steps.
    ///
    /// # Errors
    /// The chunk is not stored, or may not survive. It can be put again.
    pub async fn put(&self, key: &ChunkKey, bytes: Bytes, beside_messages: bool) -> Result<(), StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.put(key, bytes, beside_messages).await,
            Backend::Bucket(bucket) => bucket.put(key, bytes).await,
        }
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
        match &self.0 {
            Backend::Folder(folder) => folder.get(key, range).await,
            Backend::Bucket(bucket) => bucket.get(key, range).await,
        }
    }

    /// Deletes a chunk. A missing one counts as deleted.
    ///
    /// # Errors
    /// The chunk may still be there.
    pub async fn delete(&self, key: &ChunkKey) -> Result<(), StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.delete(key).await,
            Backend::Bucket(bucket) => bucket.delete(key).await,
        }
    }

    /// Returns which of these chunks of a blob are stored.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn stored(&self, blob: &BlobName, chunks: &[BlobName]) -> Result<Vec<bool>, StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.stored(blob, chunks).await,
            Backend::Bucket(bucket) => {
                let found: HashSet<BlobName> = bucket.chunks_of(blob).await?.into_iter().collect();
                Ok(chunks.iter().map(|chunk| found.contains(chunk)).collect())
            }
        }
    }

    /// Returns the chunks of a blob that are stored.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn chunks_of(&self, blob: &BlobName) -> Result<Vec<BlobName>, StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.chunks_of(blob).await,
            Backend::Bucket(bucket) => bucket.chunks_of(blob).await,
        }
    }

    /// Lists all chunks, in no order that means anything. Files that are no chunks are left out.
    #[must_use]
    pub fn list(&self) -> BoxStream<'static, Result<ChunkFile, StorageError>> {
        match &self.0 {
            Backend::Folder(folder) => folder.list(),
            Backend::Bucket(bucket) => bucket.list(),
        }
    }

    /// Removes files that were last written before this time by a put that never ended, and returns their number. Only a
    /// crash leaves such files, and only in a folder.
    ///
    /// # Errors
    /// A file cannot be removed.
    pub async fn remove_leftovers(&self, before: SystemTime) -> Result<u64, StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.remove_leftovers(before).await,
            Backend::Bucket(_) => Ok(0),
        }
    }

    /// Returns the space that the relay can still use in the folder's file system, bytes. A bucket has no such limit.
    ///
    /// # Errors
    /// The file system does not tell.
    pub async fn free_bytes(&self) -> Result<Option<u64>, StorageError> {
        match &self.0 {
            Backend::Folder(folder) => folder.free_bytes().await.map(Some),
            Backend::Bucket(_) => Ok(None),
        }
    }

    /// Returns whether [`ChunkStorage::download_url`] can return a URL.
    #[must_use]
    pub fn may_redirect(&self) -> bool {
        matches!(self.0, Backend::Bucket(_))
    }

    /// Returns a URL from which anybody can download a chunk for ten minutes. There is none if the chunk is missing, for a folder,
    /// or where the configuration does not permit it.
    ///
    /// # Errors
    /// The storage cannot be read.
    pub async fn download_url(&self, key: &ChunkKey) -> Result<Option<Url>, StorageError> {
        match &self.0 {
            Backend::Folder(_) => Ok(None),
            Backend::Bucket(bucket) => bucket.download_url(key).await,
        }
    }
}
