//! Measures the space for files, and frees it: deletes blobs that nobody keeps any more.

use std::collections::HashSet;
use std::time::{Duration, SystemTime};

use futures::TryStreamExt as _;
use futures::future::BoxFuture;
use posthouse_relay_store::{DeletedBlob, StoreError};
use posthouse_spec::{AccountId, BlobName};

use super::place::Tenure;
use super::reserve;
use super::service::{Blobs, Inner, LIST, UNFINISHED_MS, unavailable};
use super::space::Admission;
use super::storage::{ChunkKey, StorageError};
use crate::accounts::service::store_failed;
use crate::error::ApiResult;
use crate::metrics::{MEDIA_BYTES, MEDIA_MISSING, MEDIA_OWNED, MEDIA_SPACE, gauge_value};

/// Age from which a chunk without a blob is deleted. A chunk that is being cached is younger.
const ORPHAN_AGE: Duration = Duration::from_secs(24 * 60 * 60);
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

impl Blobs {
    /// Updates the gauges.
    pub fn measure(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            let place = self.place();
            if let Some(tenure) = place.tenure {
                metrics::gauge!(MEDIA_OWNED).set(u8::from(tenure == Tenure::Own));
                metrics::gauge!(MEDIA_MISSING).set(gauge_value(place.missing));
            }
            match self.space().await {
                Ok(space) => metrics::gauge!(MEDIA_SPACE).set(gauge_value(space)),
                Err(error) => tracing::debug!(%error, "the space for files cannot be read now"),
            }
        })
    }

    /// Returns how many bytes new files can take. Cached parts of other relays' files make room for them.
    pub(super) async fn space(&self) -> Result<u64, SweepError> {
        let inner = &*self.inner;
        let unfinished = inner.small_uploads.bytes();
        let totals = inner.store.blob_totals().await?;
        let own = totals.kept.saturating_add(unfinished);
        for (kind, bytes) in [("own", own), ("cached", totals.cached)] {
            metrics::gauge!(MEDIA_BYTES, "kind" => kind).set(gauge_value(bytes));
        }
        let left = inner.settings.total.saturating_sub(own);
        let free = inner.storage.free_bytes().await?;
        Ok(free.map_or(left, |free| {
            left.min(free.saturating_add(totals.cached).saturating_sub(inner.settings.min_free))
        }))
    }

    /// Returns the bytes that an account may hold if the admitted files reach into the reserve. A quota that the operator has given
    /// to this account applies in the reserve, too.
    pub(super) async fn share_of_reserve(&self, account: &AccountId) -> ApiResult<Option<u64>> {
        let Inner { store, storage, settings, admissions, reservations, small_uploads, .. } = &*self.inner;
        let unstored = admissions.bytes().saturating_add(small_uploads.bytes());
        let totals = store.blob_totals().await.map_err(store_failed(LIST))?;
        let used = totals.kept.saturating_add(unstored);
        // The disk may be smaller than the configured total.
        let disk = storage.free_bytes().await.map_err(|error| unavailable(&error))?.unwrap_or(u64::MAX);
        let taken = settings.min_free.saturating_add(reservations.total());
        let on_disk = disk.saturating_add(totals.cached).saturating_sub(taken);
        let free = settings.total.saturating_sub(used).min(on_disk);
        let Some(share) = reserve::share(used, free, settings.reserve_percent) else { return Ok(None) };
        let own = store.media_quota(account).await.map_err(store_failed(LIST))?;
        Ok(own.is_none().then_some(share))
    }

    /// Deletes blobs whose time is over, and cached chunks that were not read for long.
    ///
    /// # Errors
    /// The store cannot be written.
    pub fn expire(&self) -> BoxFuture<'_, Result<(), StoreError>> {
        Box::pin(async move {
            if let Err(error) = Box::pin(self.look_at_place()).await {
                tracing::warn!(%error, "the ownership mark of the file storage cannot be read");
            }
            if self.outage().is_some()
                && let Err(error) = self.inner.storage.probe().await
            {
                tracing::warn!(%error, "the file storage still cannot be used");
            }
            let now = (self.inner.clock)();
            let cached_before =
                posthouse_spec::Millis(now.0.saturating_sub(self.inner.settings.cache_days * DAY_MS));
            let unfinished = self.inner.small_uploads.take_expired(now);
            unfinished.iter().for_each(|upload| self.inner.reservations.set(upload.blob, 0));
            for upload in &unfinished {
                self.delete_unless_known(upload).await?;
            }
            loop {
                let gone = self.inner.store.expire_blobs(now, cached_before).await?;
                if gone.is_empty() {
                    return Ok(());
                }
                tracing::info!(files = gone.len(), "files have expired and are deleted");
                for blob in &gone {
                    self.delete_unless_known(blob).await?;
                }
            }
        })
    }

    /// Counts the files that the storage lacks. If the place belongs to this store, deletes the chunks that belong to no
    /// blob. Only a crash leaves such chunks.
    ///
    /// # Errors
    /// The storage or the store cannot be read.
    pub fn sweep(&self) -> BoxFuture<'_, Result<(), SweepError>> {
        Box::pin(async move {
            let Inner { store, storage, clock, place, .. } = &*self.inner;
            let is_own = Box::pin(self.look_at_place()).await? == Tenure::Own;
            let before = SystemTime::now() - ORPHAN_AGE;
            if is_own {
                storage.remove_leftovers(before).await?;
            }
            // An upload that is not complete is kept for a shorter time.
            let mut unseen: HashSet<BlobName> =
                store.blobs_kept_beyond(clock().after(UNFINISHED_MS)).await?.into_iter().collect();
            let mut files = storage.list();
            let mut known: HashSet<BlobName> = HashSet::new();
            let mut listed = HashSet::new();
            while let Some(file) = files.try_next().await? {
                let blob = file.key.blob;
                unseen.remove(&blob);
                if !is_own || listed.remove(&file.key) || file.modified >= before || known.contains(&blob) {
                    continue;
                }
                match store.blob(&blob).await? {
                    // The row of a cached blob counts its chunks, and lists none.
                    Some(row) if row.chunks.is_empty() => {
                        known.insert(blob);
                        continue;
                    }
                    Some(row) if row.chunks.contains(&file.key.chunk) => {
                        listed.extend(row.chunks.into_iter().map(|chunk| ChunkKey { blob, chunk }));
                        continue;
                    }
                    _ => {}
                }
                tracing::info!(%blob, "a chunk without a file is deleted");
                self.delete_unless_known(&DeletedBlob { blob, chunks: vec![file.key.chunk] }).await?;
            }
            let mut missing = 0;
            for blob in unseen {
                // It may have been deleted since.
                missing += u64::from(store.blob_token(&blob).await?.is_some());
            }
            if missing > 0 {
                tracing::warn!(missing, "the file storage is missing files that the store lists");
            }
            place.state().missing = missing;
            Ok(())
        })
    }

    /// Makes space by deleting cached chunks of other relays: for the `new` bytes in the total of all files,
    /// and for `writing` bytes on the disk, beside those that must stay free. Returns whether there is
    /// enough now.
    pub(super) async fn make_space(&self, new: Option<&Admission<'_>>, writing: u64) -> ApiResult<bool> {
        let doing = "counting all files";
        let Inner { store, storage, settings, admissions, small_uploads, .. } = &*self.inner;
        loop {
            let free = storage.free_bytes().await.map_err(|error| unavailable(&error))?;
            let is_free = free.is_none_or(|free| free >= settings.min_free.saturating_add(writing));
            if is_free && new.is_none() {
                return Ok(true);
            }
            // Read in the order in which a file moves through them, so that none is missed.
            let unstored = admissions.bytes().saturating_add(small_uploads.bytes());
            let totals = store.blob_totals().await.map_err(store_failed(doing))?;
            let exceeds_total = |bytes: u64| new.is_some() && bytes.saturating_add(unstored) > settings.total;
            if exceeds_total(totals.kept) {
                return Ok(false);
            }
            if is_free && !exceeds_total(totals.kept.saturating_add(totals.cached)) {
                return Ok(true);
            }
            let evicted = store.evict_cached_blob().await.map_err(store_failed(doing))?;
            let Some(evicted) = evicted else { return Ok(false) };
            self.delete_unless_known(&evicted).await.map_err(store_failed(doing))?;
        }
    }

    /// Deletes the chunks of a blob that was deleted from the store, unless a client has announced them
    /// again since.
    pub(super) async fn delete_unless_known(&self, gone: &DeletedBlob) -> Result<(), StoreError> {
        // Another deletion may concern other chunks only, so it cannot replace this one.
        let _deletion = self.begin_deletion(gone.blob).await;
        self.delete_unlisted(gone).await
    }
}

/// Error of work on all files.
#[derive(Debug, thiserror::Error)]
pub enum SweepError {
    /// The storage cannot be read.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The store cannot be read.
    #[error(transparent)]
    Store(#[from] StoreError),
}
