//! Files that the operator deletes or refuses.
//!
//! A refused file has no row in the store, and cannot get one. So only a request for a file that the store does not know
//! has to look whether it is refused.

use posthouse_relay_store::{DeletedBlob, RefusedBlob};
use posthouse_spec::client::Refusal;
use posthouse_spec::{AccountId, BlobName};

use super::cleaning::SweepError;
use super::service::{Blobs, LIST};
use crate::accounts::service::store_failed;
use crate::error::{ApiError, ApiResult};

/// Number of files of an account that are looked up at once.
const BATCH: u32 = 256;

impl Blobs {
    /// Deletes a file for all accounts. Returns `false` if this relay does not have it.
    ///
    /// # Errors
    /// The store cannot be written, or the chunks cannot be deleted. The daily sweep then deletes them.
    pub async fn delete_file(&self, blob: BlobName) -> Result<bool, SweepError> {
        let deletion = self.begin_deletion(blob).await;
        let was_unfinished = self.inner.small_uploads.forget(&blob);
        let was_stored = self.inner.store.delete_blob(blob).await?;
        self.delete_all_chunks(blob).await?;
        drop(deletion);
        Ok(was_stored || was_unfinished)
    }

    /// Deletes all files that an account keeps or uploads, except those that other accounts keep, too. Returns their number.
    ///
    /// # Errors
    /// The store cannot be read or written.
    pub async fn delete_files_of(&self, account: AccountId) -> Result<u64, SweepError> {
        let mut count = 0;
        // These first, because the store gets an upload that ends during the deletion.
        for blob in self.inner.small_uploads.blobs_of(&account) {
            self.try_give_up(account, blob).await?;
            count += 1;
        }
        loop {
            let blobs = self.inner.store.blobs_of(&account, BATCH).await?;
            if blobs.is_empty() {
                return Ok(count);
            }
            for blob in blobs {
                self.try_give_up(account, blob).await?;
                count += 1;
            }
        }
    }

    /// Deletes a file, and refuses later uploads and downloads of it.
    ///
    /// # Errors
    /// The store cannot be written, or the chunks cannot be deleted. The daily sweep then deletes them.
    pub async fn refuse_file(&self, refused: RefusedBlob) -> Result<(), SweepError> {
        let blob = refused.blob;
        let deletion = self.begin_deletion(blob).await;
        self.inner.store.refuse_blob(refused).await?;
        self.inner.small_uploads.forget(&blob);
        self.delete_all_chunks(blob).await?;
        drop(deletion);
        Ok(())
    }

    /// Returns an error if the operator refuses a file that the store does not know.
    pub(super) async fn check_not_refused(&self, blob: &BlobName) -> ApiResult<()> {
        let store = &self.inner.store;
        if store.blob_refusal(blob).await.map_err(store_failed(LIST))?.is_none() {
            return Ok(());
        }
        let detail = format!(
            "the administrator of {} has refused this file: the relay will neither accept nor forward it",
            store.domain()
        );
        Err(ApiError::new(Refusal::Policy, detail))
    }

    /// Returns an error if the operator refuses the file of a small upload, and deletes the upload then. The refusal may have come
    /// while the upload was announced. The caller must have begun a deletion.
    pub(super) async fn end_if_refused(&self, blob: BlobName) -> ApiResult<()> {
        let checked = self.check_not_refused(&blob).await;
        if checked.as_ref().is_err_and(|error| error.reason() == Refusal::Policy) {
            self.inner.small_uploads.forget(&blob);
            self.delete_chunks(&DeletedBlob { blob, chunks: Vec::new() }).await;
        }
        checked
    }

    /// Deletes all stored chunks of a blob, including those without a row in the store.
    async fn delete_all_chunks(&self, blob: BlobName) -> Result<(), SweepError> {
        self.inner.reservations.set(blob, 0);
        Ok(self.try_delete_chunks(&DeletedBlob { blob, chunks: Vec::new() }).await?)
    }
}
