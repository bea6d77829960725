//! Chunks that no announcement lists.
//!
//! A chunk may be in the storage only while a quota counts it: an announcement lists it, or the row of a cached blob includes its
//! bytes. That the name of its blob is known is not enough, because announcements of one name may list different chunks.

use posthouse_relay_store::{DeletedBlob, StoreError};
use posthouse_spec::BlobName;

use super::service::Blobs;
use super::storage::{ChunkKey, StorageError};

impl Blobs {
    /// Deletes those chunks of `gone` that neither the store nor a small upload lists. The caller must have begun a deletion.
    /// What cannot be deleted is left to the daily sweep.
    pub(super) async fn delete_unlisted(&self, gone: &DeletedBlob) -> Result<(), StoreError> {
        let (inner, blob) = (&self.inner, gone.blob);
        // In this order, because a complete upload is stored before it is forgotten here.
        let mut listed = inner.small_uploads.chunks_of(&blob);
        listed.extend(inner.store.blob(&blob).await?.into_iter().flat_map(|row| row.chunks));
        if listed.is_empty() {
            self.delete_chunks(gone).await;
            return Ok(());
        }
        let delete = async {
            self.check_may_delete().await?;
            let chunks: Vec<BlobName> = match gone.chunks.as_slice() {
                [] => inner.storage.chunks_of(&blob).await?,
                chunks => chunks.to_vec(),
            };
            for chunk in chunks {
                if !listed.contains(&chunk) {
                    inner.storage.delete(&ChunkKey { blob, chunk }).await?;
                }
            }
            Ok::<_, StorageError>(())
        };
        if let Err(error) = delete.await {
            tracing::warn!(%error, "a part of a file could not be deleted; the daily sweep tries again");
        }
        Ok(())
    }
}
