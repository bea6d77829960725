//! Requests of clients: announce, store and give up blobs.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::{Stream, StreamExt as _};
use posthouse_crypto::{BlobToken, chunk_name};
use posthouse_federation::Clock;
use posthouse_federation::rate_limit::Rate;
use posthouse_relay_config::BlobSettings;
use posthouse_relay_store::{BlobQuota, BlobRow, DeletedBlob, KeepOutcome, NewBlob, Store, StoreError};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::Refusal;
use posthouse_spec::client::http::{BlobAnnouncement, BlobStatus, MediaLimits};
use posthouse_spec::limits::MAX_BLOB_CHUNK;
use posthouse_spec::{AccountId, BlobName, Millis};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::deletion::{Deletion, Deletions};
use super::place::Place;
use super::reserve;
use super::small_uploads::SmallUploads;
use super::sources::Sources;
use super::space::{Admissions, Reservations};
use super::storage::{ChunkKey, ChunkStorage, StorageError, threads};
use super::traffic::Traffic;
use super::transfers::Transfers;
use crate::accounts::service::store_failed;
use crate::budget::rate_limit::SharedRateLimiter;
use crate::budget::shares::{Share, Shares};
use crate::budget::{Claim, Holder, MemoryBudget, NoMemory, Turns};
use crate::error::{ApiError, ApiResult};
use crate::network::Network;

/// Maximum number of chunks of one account that are received or stored at once. A client sends 4.
const MAX_UPLOADS_OF_ONE: usize = 8;
/// Maximum bytes of the chunks of all accounts that are received or stored.
const MAX_UPLOAD_MEMORY: usize = 128 * 1024 * 1024;
/// Maximum number of chunks that one account downloads at once. Each has an open file and a buffer. Further ones wait.
const MAX_DOWNLOADS_OF_ONE: usize = 32;
/// Time after which a client may try again if it sends too many chunks at once, milliseconds.
const UPLOAD_WAIT_MS: u64 = 1000;
/// Bytes of a chunk that must arrive within [`MIN_UPLOAD_TIME`], unless it ends before.
const MIN_UPLOAD: usize = 16 * 1024;
/// Time in which [`MIN_UPLOAD`] must arrive. A slower upload is given up.
const MIN_UPLOAD_TIME: Duration = Duration::from_secs(30);
/// Time for which an upload is kept until it is complete, milliseconds: two days.
pub(super) const UNFINISHED_MS: u64 = 2 * 24 * 60 * 60 * 1000;
/// What fails if the store does.
pub(super) const LIST: &str = "reading or writing the list of files";
/// A day, milliseconds.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// The files of this relay's clients. Clones share them.
#[derive(Clone)]
pub struct Blobs {
    pub(super) inner: Arc<Inner>,
}

pub(super) struct Inner {
    pub(super) store: Store,
    pub(super) storage: ChunkStorage,
    pub(super) settings: BlobSettings,
    pub(super) clock: Clock,
    pub(super) admissions: Admissions,
    pub(super) deletions: Deletions,
    pub(super) place: Place,
    pub(super) reservations: Reservations,
    pub(super) transfers: Transfers,
    pub(super) small_uploads: SmallUploads,
    pub(super) downloads: Turns,
    upload_memory: Arc<MemoryBudget>,
    upload_shares: Arc<Shares<AccountId>>,
    announcements: SharedRateLimiter<AccountId>,
}

impl Blobs {
    /// Creates the service.
    #[must_use]
    pub fn new(
        store: Store,
        storage: ChunkStorage,
        network: Network,
        settings: BlobSettings,
        clock: Clock,
    ) -> Self {
        Self::with_sources(store, storage, Box::new(network), settings, clock)
    }

    pub(super) fn with_sources(
        store: Store,
        storage: ChunkStorage,
        sources: Box<dyn Sources>,
        settings: BlobSettings,
        clock: Clock,
    ) -> Self {
        let announcements = SharedRateLimiter::new(Rate::per_minute(settings.files_per_minute.into()));
        let inner = Inner {
            store,
            storage,
            settings,
            clock,
            admissions: Admissions::default(),
            deletions: Deletions::default(),
            place: Place::default(),
            reservations: Reservations::default(),
            transfers: Transfers::new(sources),
            small_uploads: SmallUploads::default(),
            downloads: Turns::new(MAX_DOWNLOADS_OF_ONE),
            upload_memory: MemoryBudget::new(MAX_UPLOADS_OF_ONE * MAX_BLOB_CHUNK, MAX_UPLOAD_MEMORY),
            upload_shares: Shares::for_each(MAX_UPLOADS_OF_ONE),
            announcements,
        };
        Self { inner: Arc::new(inner) }
    }

    /// Returns the limits for an account, and what it has used; `None` if this relay stores no files.
    ///
    /// # Errors
    /// The store cannot be read.
    pub async fn limits(&self, account: &AccountId) -> ApiResult<Option<MediaLimits>> {
        let BlobSettings { max_file, days, total, .. } = self.inner.settings;
        if total == 0 {
            return Ok(None);
        }
        let quota = self.quota(account).await?.account;
        let used = self.inner.store.blob_usage(account).await.map_err(store_failed(LIST))?;
        Ok(Some(MediaLimits { max_file, quota, used, days }))
    }

    /// Stores that an account uploads a blob, and returns which chunks are missing. If none is, the
    /// blob is kept for the time of the settings.
    ///
    /// # Errors
    /// The announcement is malformed, or a limit is reached.
    pub async fn announce(
        &self,
        account: AccountId,
        announcement: &BlobAnnouncement,
    ) -> ApiResult<BlobStatus> {
        let Inner { store, settings, clock, admissions, deletions, reservations, small_uploads, .. } =
            &*self.inner;
        if settings.total == 0 {
            return Err(ApiError::new(Refusal::Policy, "this relay stores no files; ask its administrator"));
        }
        let new = checked(announcement)?;
        if announcement.length > settings.max_file.max(1) + settings.max_file / 8 {
            let mib = settings.max_file / (1024 * 1024);
            let detail = format!("the file is larger than the {mib} MiB that this relay permits");
            return Err(ApiError::new(Refusal::TooLarge, detail));
        }
        let now = clock();
        let until = now.after(UNFINISHED_MS);
        if let Some(upload) = small_uploads.get(&account, &new.blob, until) {
            if !upload.is(&new) {
                kept(KeepOutcome::Different)?;
            }
            return self.finish_small(account, new).await;
        }
        let mut space = None;
        let lease = store.blob_lease(&account, &new.blob).await.map_err(store_failed(LIST))?;
        let row = store.blob(&new.blob).await.map_err(store_failed(LIST))?;
        if row.is_none() {
            self.check_not_refused(&new.blob).await?;
        }
        // After the upload the client announces the file again.
        let is_known = lease.is_some_and(|until| until >= now.after(DAY_MS))
            && row.as_ref().is_some_and(|row| row.is(&new));
        if lease.is_none() {
            self.inner
                .announcements
                .take(account, now)
                .map_err(|wait| ApiError::rate_limited("new files", wait))?;
            if row.as_ref().is_none_or(|row| row.chunks.is_empty()) {
                // Reserved first, so that two announcements cannot both get the last space.
                let (_, admission) =
                    space.insert((reservations.begin(new.blob, new.bytes), admissions.begin(new.bytes)));
                if !self.make_space(Some(admission), reservations.total()).await? {
                    tracing::warn!("a new file is refused: the space for files, or the disk, is full");
                    return Err(full());
                }
            }
        }
        let mut quota = self.quota(&account).await?;
        let share = if space.is_some() { self.share_of_reserve(&account).await? } else { None };
        let share = share.filter(|share| *share < quota.account);
        quota.account = share.unwrap_or(quota.account);
        let admitted = |outcome| match (outcome, share) {
            (KeepOutcome::AccountFull(used), Some(share)) => Err(reserve::refusal(used, share)),
            _ => kept(outcome),
        };
        if row.is_none() && lease.is_none() {
            let used = store.blob_usage(&account).await.map_err(store_failed(LIST))?;
            let used = used.saturating_add(small_uploads.bytes_of(&account));
            if used.saturating_add(new.bytes) > quota.account {
                admitted(KeepOutcome::AccountFull(used))?;
            }
            if small_uploads.begin(account, &new, until) {
                if let Some((reservation, _admission)) = space {
                    reservation.keep();
                }
                return self.finish_small(account, new).await;
            }
        }
        let (blob, token, length) = (new.blob, new.token, new.length);
        if !is_known {
            let outcome = store.announce_blob(account, new, until, quota).await;
            admitted(outcome.map_err(store_failed(LIST))?)?;
        }
        if let Some((reservation, _admission)) = space {
            reservation.keep();
        }
        if row.is_some_and(|row| row.chunks.is_empty()) {
            // The blob was cached. From now on only the announced chunks are counted.
            let cached = DeletedBlob { blob, chunks: Vec::new() };
            self.delete_unless_known(&cached).await.map_err(store_failed(LIST))?;
        }
        // A deletion that has begun before the blob was stored again still deletes its chunks.
        deletions.wait(&blob).await;
        let missing = self.missing(&blob).await?;
        reservations.set(blob, bytes_of(&missing, length));
        if !missing.is_empty() {
            return Ok(BlobStatus { missing, expires: until });
        }
        let until = now.after(settings.days * DAY_MS);
        let outcome = store.keep_blob(account, blob, token, until, quota).await;
        let expires = kept(outcome.map_err(store_failed(LIST))?)?;
        Ok(BlobStatus { missing, expires })
    }

    /// Returns which chunks of a small upload are missing. If none is, the store gets the blob.
    async fn finish_small(&self, account: AccountId, new: NewBlob) -> ApiResult<BlobStatus> {
        let Inner { store, settings, clock, reservations, small_uploads, .. } = &*self.inner;
        let (blob, now) = (new.blob, clock());
        let (chunks, until) = (BlobRow::from(&new).chunks, now.after(UNFINISHED_MS));
        // Prevents the deletion of the chunks until the store contains the blob.
        let _deletion = self.begin_deletion(blob).await;
        self.end_if_refused(blob).await?;
        if small_uploads.get(&account, &blob, until).is_none() {
            // It was deleted since. The client finds out with its next chunk, and begins again.
            return Ok(BlobStatus {
                missing: (0..).zip(&chunks).map(|(at, _)| at).collect(),
                expires: until,
            });
        }
        let missing = self.missing_of(&blob, &chunks).await?;
        reservations.set(blob, bytes_of(&missing, new.length));
        if !missing.is_empty() {
            return Ok(BlobStatus { missing, expires: until });
        }
        let until = now.after(settings.days * DAY_MS);
        let outcome = store.announce_blob(account, new, until, self.quota(&account).await?).await;
        let outcome = outcome.map_err(store_failed(LIST))?;
        let upload = small_uploads.end(&account, &blob);
        if let (Some(refused), false) = (upload, matches!(outcome, KeepOutcome::Kept(_))) {
            self.delete_unlisted(&refused).await.map_err(store_failed(LIST))?;
        }
        Ok(BlobStatus { missing, expires: kept(outcome)? })
    }

    /// Keeps a blob that this relay has for another account, without an upload.
    ///
    /// # Errors
    /// The relay does not have the whole blob, the token is wrong, or a limit is reached.
    pub async fn keep(&self, account: AccountId, blob: BlobName, token: &BlobToken) -> ApiResult<BlobStatus> {
        let Inner { store, settings, clock, deletions, .. } = &*self.inner;
        let until = clock().after(settings.days * DAY_MS);
        let outcome = store.keep_blob(account, blob, token.hash(), until, self.quota(&account).await?).await;
        let outcome = outcome.map_err(store_failed(LIST))?;
        if outcome == KeepOutcome::Unknown {
            self.check_not_refused(&blob).await?;
        }
        let expires = kept(outcome)?;
        deletions.wait(&blob).await;
        Ok(BlobStatus { missing: self.missing(&blob).await?, expires })
    }

    /// Stores that an account no longer keeps a blob. Deletes its chunks if nobody does.
    ///
    /// # Errors
    /// The store cannot be written.
    pub async fn give_up(&self, account: AccountId, blob: BlobName) -> ApiResult<()> {
        self.try_give_up(account, blob).await.map_err(store_failed(LIST))
    }

    pub(super) async fn try_give_up(&self, account: AccountId, blob: BlobName) -> Result<(), StoreError> {
        let deletion = self.begin_deletion(blob).await;
        let Inner { store, small_uploads, .. } = &*self.inner;
        let unfinished = small_uploads.end(&account, &blob);
        let gone = store.give_up_blob(account, blob).await?;
        for gone in [gone, unfinished].into_iter().flatten() {
            self.delete_unlisted(&gone).await?;
        }
        drop(deletion);
        Ok(())
    }

    /// Begins to delete chunks of a blob, after others that do the same.
    pub(super) async fn begin_deletion(&self, blob: BlobName) -> Deletion {
        loop {
            match self.inner.deletions.begin(blob) {
                Some(deletion) => return deletion,
                None => self.inner.deletions.wait(&blob).await,
            }
        }
    }

    /// Receives a chunk of an announced blob. When this returns, the chunk survives a power loss.
    ///
    /// # Errors
    /// The blob was not announced by this account, the bytes are not those of the chunk, or the storage
    /// is full.
    pub async fn put<E: std::fmt::Display>(
        &self,
        account: AccountId,
        blob: BlobName,
        chunk: BlobName,
        body: impl Stream<Item = Result<Bytes, E>>,
    ) -> ApiResult<()> {
        let Inner { store, clock, upload_memory, upload_shares, small_uploads, .. } = &*self.inner;
        let share = upload_shares.take(account, 1);
        let share = share.ok_or_else(|| ApiError::rate_limited("uploads at once", UPLOAD_WAIT_MS))?;
        let now = clock();
        let (row, lease) = match small_uploads.get(&account, &blob, now.after(UNFINISHED_MS)) {
            Some(row) => (row, None),
            None => {
                let lease = store.blob_lease(&account, &blob).await.map_err(store_failed(LIST))?;
                let row = store.blob(&blob).await.map_err(store_failed(LIST))?;
                (row.ok_or_else(not_announced)?, Some(lease.ok_or_else(not_announced)?))
            }
        };
        let expected = expected_len(&row, &chunk).ok_or_else(|| {
            ApiError::new(Refusal::NotFound, "the file has no chunk of this name; announce all its chunks")
        })?;
        if lease.is_some_and(|lease| lease < now.after(DAY_MS)) {
            // A long upload must not lose its first chunks before the last ones arrive.
            let until = now.after(UNFINISHED_MS);
            let outcome = store.keep_blob(account, blob, row.token, until, self.quota(&account).await?).await;
            kept(outcome.map_err(store_failed(LIST))?)?;
        }
        if !self.make_space(None, expected as u64).await? {
            tracing::warn!("a part of a file is refused: the disk is nearly full");
            return Err(full());
        }
        let ended = CancellationToken::new();
        let end = ended.clone();
        let claim = upload_memory.claim(Holder::Account(account), move || end.cancel());
        let bytes = ended.run_until_cancelled(receive(body, expected, &claim)).await.ok_or(NoMemory)??;
        claim.protect()?;
        let hashed = threads::run(move || (chunk_name(&bytes), bytes)).await;
        let (name, bytes) = hashed.map_err(|error| ApiError::internal("hashing a chunk", &error))?;
        if name != chunk {
            return Err(ApiError::malformed("the chunk", "its SHA-256 is not its name; upload it again"));
        }
        // In a task, because a client that cancels an upload also ends this request. The share limits the tasks.
        let storing = self.clone().store_chunk(account, ChunkKey { blob, chunk }, bytes, (share, claim));
        let stored = self.inner.transfers.tasks.spawn(storing);
        stored.await.map_err(|error| ApiError::internal("storing a chunk", &error))?
    }

    /// Stores a received chunk. Deletes it again if its blob was deleted while it arrived.
    async fn store_chunk(
        self,
        account: AccountId,
        key: ChunkKey,
        bytes: Bytes,
        _held: (Share<AccountId>, Claim),
    ) -> ApiResult<()> {
        let Inner { store, storage, clock, deletions, reservations, small_uploads, .. } = &*self.inner;
        let (blob, len) = (key.blob, bytes.len());
        deletions.wait(&blob).await;
        storage.put(&key, bytes, store.has_unsettled()).await.map_err(|error| unavailable(&error))?;
        // A deletion forgets the blob first. So either it finds this chunk, or this check fails.
        let row = match small_uploads.get(&account, &blob, clock().after(UNFINISHED_MS)) {
            None if store.blob_lease(&account, &blob).await.map_err(store_failed(LIST))?.is_some() => {
                store.blob(&blob).await.map_err(store_failed(LIST))?
            }
            row => row,
        };
        // The blob may have been announced again, with other chunks.
        let is_wanted = row.is_some_and(|row| expected_len(&row, &key.chunk) == Some(len));
        if !is_wanted {
            let written = DeletedBlob { blob, chunks: vec![key.chunk] };
            self.delete_unless_known(&written).await.map_err(store_failed(LIST))?;
            return Err(not_announced());
        }
        reservations.arrived(&blob, len as u64);
        Traffic::Uploaded.count(len);
        Ok(())
    }

    pub(super) async fn quota(&self, account: &AccountId) -> ApiResult<BlobQuota> {
        let own = self.inner.store.media_quota(account).await.map_err(store_failed(LIST))?;
        let BlobSettings { quota, total, .. } = self.inner.settings;
        Ok(BlobQuota { account: own.unwrap_or(quota), total })
    }

    /// Returns the positions of the chunks that are not stored.
    async fn missing(&self, blob: &BlobName) -> ApiResult<Vec<u32>> {
        let row = self.inner.store.blob(blob).await.map_err(store_failed(LIST))?;
        self.missing_of(blob, &row.map(|row| row.chunks).unwrap_or_default()).await
    }

    /// Returns the positions of these chunks of a blob that are not stored.
    async fn missing_of(&self, blob: &BlobName, chunks: &[BlobName]) -> ApiResult<Vec<u32>> {
        let have = self.inner.storage.stored(blob, chunks).await.map_err(|error| unavailable(&error))?;
        Ok((0..).zip(have).filter(|(_, have)| !have).map(|(at, _)| at).collect())
    }

    /// Deletes the chunks of a blob. What cannot be deleted is left to the daily sweep.
    pub(super) async fn delete_chunks(&self, gone: &DeletedBlob) {
        self.inner.reservations.set(gone.blob, 0);
        if let Err(error) = self.try_delete_chunks(gone).await {
            tracing::warn!(%error, "a file could not be deleted; the daily sweep tries again");
        }
    }

    pub(super) async fn try_delete_chunks(&self, gone: &DeletedBlob) -> Result<(), StorageError> {
        self.check_may_delete().await?;
        let Inner { storage, .. } = &*self.inner;
        let chunks = match gone.chunks.as_slice() {
            // Of another relay's blob, only the storage knows which chunks are here.
            [] => storage.chunks_of(&gone.blob).await?,
            chunks => chunks.to_vec(),
        };
        for chunk in chunks {
            storage.delete(&ChunkKey { blob: gone.blob, chunk }).await?;
        }
        Ok(())
    }
}

/// Returns the length that a chunk must have; `None` if the blob has no such chunk.
pub(super) fn expected_len(row: &BlobRow, chunk: &BlobName) -> Option<usize> {
    let position = row.chunks.iter().position(|name| name == chunk)?;
    Some(BlobShape::of_content(row.length)?.sealed_len(position))
}

/// Returns the length of these chunks of a blob whose padded content has the `length`, bytes.
fn bytes_of(chunks: &[u32], length: u64) -> u64 {
    let shape = BlobShape::of_content(length);
    shape.map_or(0, |shape| chunks.iter().map(|at| shape.sealed_len(*at as usize) as u64).sum())
}

/// Checks the form of an announcement.
fn checked(announcement: &BlobAnnouncement) -> ApiResult<NewBlob> {
    let BlobAnnouncement { blob, length, token, chunks } = announcement;
    let shape = BlobShape::of_content(*length)
        .ok_or_else(|| ApiError::malformed("the announcement", "no file has this length"))?;
    if chunks.0.len() != shape.chunks() * BlobName::LEN {
        let why = format!("for a file of this length, the number of chunks must be {}", shape.chunks());
        return Err(ApiError::malformed("the announcement", why));
    }
    if chunks.0[..BlobName::LEN] != blob.as_bytes()[..] {
        return Err(ApiError::malformed("the announcement", "the first chunk has the name of the file"));
    }
    let (blob, token, bytes) = (*blob, *token, shape.sealed_total());
    Ok(NewBlob { blob, token, length: *length, bytes, chunks: chunks.0.clone() })
}

/// Receives exactly `expected` bytes.
pub(super) async fn receive<E: std::fmt::Display>(
    body: impl Stream<Item = Result<Bytes, E>>,
    expected: usize,
    claim: &Claim,
) -> ApiResult<Bytes> {
    tokio::pin!(body);
    let mut received = Vec::new();
    let (mut counted, mut deadline) = (0, Instant::now() + MIN_UPLOAD_TIME);
    loop {
        if received.len() - counted >= MIN_UPLOAD {
            (counted, deadline) = (received.len(), Instant::now() + MIN_UPLOAD_TIME);
        }
        let part = tokio::time::timeout_at(deadline, body.next());
        match part.await.map_err(|_| ApiError::request_timeout())? {
            Some(Ok(part)) if received.len() + part.len() <= expected => {
                claim.append(&mut received, &part, expected)?
            }
            Some(Ok(_)) => {
                return Err(ApiError::new(
                    Refusal::TooLarge,
                    format!("the chunk has {expected} bytes, not more"),
                ));
            }
            Some(Err(error)) => return Err(ApiError::malformed("the body", error)),
            None if received.len() == expected => return Ok(received.into()),
            None => {
                let why = format!("it ended after {} of {expected} bytes; upload it again", received.len());
                return Err(ApiError::malformed("the chunk", why));
            }
        }
    }
}

fn kept(outcome: KeepOutcome) -> ApiResult<Millis> {
    match outcome {
        KeepOutcome::Kept(expires) => Ok(expires),
        KeepOutcome::Unknown => {
            let detail = "this relay does not have the file, or the token does not match the file";
            Err(ApiError::new(Refusal::NotFound, detail))
        }
        KeepOutcome::Different => {
            let why = "this relay has the file with a different length or different chunks";
            Err(ApiError::malformed("the announcement", why))
        }
        KeepOutcome::AccountFull(used) => {
            let detail = format!(
                "this file would exceed your storage quota on this relay; {} MiB are in use. Delete \
                 messages with files for everyone, or wait until older files expire",
                used / (1024 * 1024)
            );
            Err(ApiError::new(Refusal::Quota, detail))
        }
        KeepOutcome::RelayFull => Err(full()),
        KeepOutcome::Refused => {
            Err(ApiError::new(Refusal::Policy, "this relay's administrator has refused this file"))
        }
    }
}

fn not_announced() -> ApiError {
    let detail = "this account has not announced the file, or has given it up; announce it first";
    ApiError::new(Refusal::NotFound, detail)
}

fn full() -> ApiError {
    let detail = "the relay has no space for new files now; try again later, and tell its administrator";
    ApiError::new(Refusal::Busy, detail)
}

pub(super) fn unavailable(error: &StorageError) -> ApiError {
    match error {
        StorageError::Full(_) => {
            tracing::error!(%error, "the storage for files is full");
            full()
        }
        _ if error.is_temporary() => {
            tracing::warn!(%error, "the storage for files does not answer");
            ApiError::new(Refusal::Busy, "the relay's file storage is not responding; try again later")
        }
        _ => ApiError::internal("using the storage for files", error),
    }
}
