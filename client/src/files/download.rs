//! Download of the chunks of a file.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use posthouse_crypto::{BlobOpener, BlobToken, chunk_name, open_list};
use posthouse_runtime::time;
use posthouse_spec::backoff::{exponential, jitter};
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::{BLOB_CHUNK, MAX_BLOB_CHUNK};
use posthouse_spec::{BlobName, Domain};
use zeroize::Zeroizing;

use super::at_once::AtOnce;
use super::save::Saving;
use crate::clock;
use crate::context::Context;
use crate::error::file::FileFault;
use crate::error::{ClientError, VaultError};
use crate::model::file::StoredFile;
use crate::model::transfer::{Transfer, TransferStep};
use crate::vault::files::blobs;
use crate::vault::files::blobs::BlobRow;
use crate::vault::rooms::members;

/// Maximum number of attempts for a chunk without any progress, and of those that end with a wrong hash.
const ATTEMPTS: u32 = 5;
/// Delay before the second attempt. It doubles with each one.
const FIRST_DELAY_MS: u64 = 350;

/// A file that is being downloaded.
pub(crate) struct Download<'a> {
    pub(crate) context: &'a Context,
    /// Local number of the message, if progress is to be reported.
    pub(crate) local: Option<u64>,
    pub(crate) file: &'a StoredFile,
    /// Relays of the room, which may have the file if its own relay has lost it.
    pub(crate) others: BTreeSet<Domain>,
}

impl Download<'_> {
    /// Makes sure that all chunks are in the vault's folder. Returns all of them, and the names of those with content.
    /// They stay for a day, or until [`Download::put`] marks the file as complete.
    ///
    /// The first attempt passes each chunk to `saving` as it arrives. A later one leaves that to [`Saving::finish`], because
    /// attempts follow each other quickly while a lost chunk is uploaded again, and each would write the file anew.
    pub(crate) async fn run(&self, saving: &Arc<Saving>) -> Result<(BlobRow, Vec<BlobName>), ClientError> {
        let shape = self.shape()?;
        let done = Arc::new(AtomicU64::new(0));
        let (folder, first) = (self.context.vault.files().clone(), self.file.blob);
        let is_new = blocking(move || Ok(!folder.has_all(&[first]))).await?;
        let (row, chunks) = self.names(shape, &done).await?;
        if !shape.has_list() {
            return Ok((row, chunks));
        }
        let (folder, numbered) = (self.context.vault.files().clone(), chunks.clone().into_iter().enumerate());
        let (here, missing): (Vec<_>, Vec<_>) =
            blocking(move || Ok(numbered.partition(|(_, chunk)| folder.has_all(&[*chunk])))).await?;
        // A download can take long, and a hidden file would keep its plaintext after a crash, even if the message is deleted.
        let saving = (here.is_empty() && saving.leaves_no_trace()).then_some(saving);
        let is_distant = is_new && self.file.relay != self.context.owner.alias.domain;
        // Separately, because the chunks that are here say nothing about the speed of the line.
        for some in [here, missing] {
            let mut transfers = if is_distant { AtOnce::distant() } else { AtOnce::default() };
            for (number, chunk) in some {
                transfers.start(Box::pin(self.store_chunk(number, chunk, shape, &done, saving))).await?;
            }
            transfers.finish().await?;
        }
        Ok((row, chunks))
    }

    /// Stores that the file was used, and whether it is complete.
    pub(crate) async fn put(&self, row: &BlobRow, complete: bool) -> Result<(), ClientError> {
        let mut tx = self.context.vault.begin().await?;
        blobs::put(tx.db()?, row, complete, clock::now())?;
        Ok(tx.commit().await?)
    }

    /// Returns the content from a position to the end of its chunk. Downloads no other content.
    pub(crate) async fn part(&self, offset: u64) -> Result<Zeroizing<Vec<u8>>, ClientError> {
        if offset >= self.file.size {
            return Ok(Zeroizing::default());
        }
        let shape = self.shape()?;
        let done = Arc::new(AtomicU64::new(0));
        let (row, chunks) = self.names(shape, &done).await?;
        let opener = BlobOpener::new(&self.file.secret.0, self.file.size).ok_or_else(|| self.damaged())?;
        let (number, skipped) = (offset / BLOB_CHUNK as u64, offset % BLOB_CHUNK as u64);
        let number = usize::try_from(number).map_err(|_| self.damaged())?;
        let name = chunks.get(number).ok_or_else(|| self.damaged())?;
        // The progress is the position in the file. The chunks before this one follow the list.
        done.fetch_add((1..=number).map(|at| shape.sealed_len(at) as u64).sum(), Ordering::Relaxed);
        let sealed = self.chunk(*name, shape, &done).await?;
        let mut content = opener.chunk(number, &sealed).ok_or_else(|| self.damaged())?;
        let skipped = content.len().min(skipped as usize);
        content.drain(..skipped);
        if shape.has_list()
            && offset + content.len() as u64 >= self.file.size
            && let Err(error) = self.finish(&row, chunks, number, &done).await
        {
            tracing::info!(%error, "a file that was read stays incomplete");
        }
        Ok(content)
    }

    /// Completes a file whose content ends in the chunk `last`. A backup needs its padding, too.
    async fn finish(
        &self,
        row: &BlobRow,
        mut chunks: Vec<BlobName>,
        last: usize,
        done: &Arc<AtomicU64>,
    ) -> Result<(), ClientError> {
        let (padding, folder) = (chunks.split_off(last + 1), self.context.vault.files().clone());
        // A player may read the end of a video first.
        if !blocking(move || Ok(folder.has_all(&chunks))).await? {
            return Ok(());
        }
        for chunk in padding {
            self.chunk(chunk, self.shape()?, done).await?;
        }
        self.put(row, true).await
    }

    /// Downloads the list, or the only chunk, without storing it.
    pub(crate) async fn first_chunk(&self) -> Result<Vec<u8>, ClientError> {
        self.fetch(self.file.blob, self.shape()?, &Arc::default()).await
    }

    fn shape(&self) -> Result<BlobShape, ClientError> {
        BlobShape::of_file(self.file.size).ok_or_else(|| self.damaged())
    }

    /// Returns all chunks, and the names of those with content. From then on the vault knows the file's chunks.
    async fn names(
        &self,
        shape: BlobShape,
        done: &Arc<AtomicU64>,
    ) -> Result<(BlobRow, Vec<BlobName>), ClientError> {
        let first = self.chunk(self.file.blob, shape, done).await?;
        let chunks = if shape.has_list() {
            open_list(&self.file.secret.0, shape, &first).ok_or_else(|| self.damaged())?
        } else {
            vec![self.file.blob]
        };
        drop(first);
        let mut all = chunks.clone();
        if shape.has_list() {
            all.insert(0, self.file.blob);
        }
        let row = BlobRow { blob: self.file.blob, chunks: all, bytes: shape.sealed_total() };
        self.put(&row, false).await?;
        Ok((row, chunks))
    }

    async fn store_chunk(
        &self,
        number: usize,
        chunk: BlobName,
        shape: BlobShape,
        done: &Arc<AtomicU64>,
        saving: Option<&Arc<Saving>>,
    ) -> Result<(), ClientError> {
        let sealed = self.chunk(chunk, shape, done).await?;
        if let Some(saving) = saving.cloned() {
            blocking(move || Ok(saving.write(number, &sealed))).await??;
        }
        // Also those count that an earlier attempt has downloaded.
        self.report(shape, done, 0);
        Ok(())
    }

    /// Returns a chunk: from the folder, or from the relay.
    async fn chunk(
        &self,
        chunk: BlobName,
        shape: BlobShape,
        done: &Arc<AtomicU64>,
    ) -> Result<Vec<u8>, ClientError> {
        let folder = self.context.vault.files().clone();
        // A damaged one is fetched again.
        let found = blocking(move || Ok(folder.get(&chunk)?.filter(|bytes| chunk_name(bytes) == chunk)));
        if let Some(bytes) = found.await? {
            done.fetch_add(bytes.len() as u64, Ordering::Relaxed);
            return Ok(bytes);
        }
        let bytes = self.fetch(chunk, shape, done).await?;
        let folder = self.context.vault.files().clone();
        blocking(move || {
            folder.delete(&chunk)?;
            folder.put(&chunk, &bytes)?;
            Ok(bytes)
        })
        .await
    }

    fn report(&self, shape: BlobShape, done: &AtomicU64, bytes: u64) {
        let done = done.fetch_add(bytes, Ordering::Relaxed) + bytes;
        let Some(local) = self.local else { return self.context.transfers.note_progress() };
        let (name, total) = (self.file.name.clone(), shape.sealed_total());
        let done = done.min(total);
        self.context.transfers.report(Transfer { local, name, step: TransferStep::Downloading, done, total });
    }

    async fn fetch(
        &self,
        chunk: BlobName,
        shape: BlobShape,
        done: &Arc<AtomicU64>,
    ) -> Result<Vec<u8>, ClientError> {
        let Context { relay, owner, .. } = self.context;
        let token: BlobToken = self.file.secret.0.read_token();
        let mut sources: Vec<String> = std::iter::once(&self.file.relay)
            .chain(self.others.iter().filter(|other| **other != self.file.relay))
            .map(ToString::to_string)
            .collect();
        let report = |bytes| self.report(shape, done, bytes);
        let mut bytes = Vec::with_capacity(shape.sealed_total().min(MAX_BLOB_CHUNK as u64) as usize);
        let (mut attempt, mut altered) = (0, 0);
        loop {
            let before = bytes.len();
            let path = format!("/v1/blobs/{}/{chunk}?from={}", self.file.blob, sources.join(","));
            // If the relay checks a chunk, it deletes a damaged one, so that it can be uploaded again.
            let unchecked = attempt == 0 && altered == 0;
            let error = match relay.get_chunk(owner, &path, &token, unchecked, &mut bytes, report).await {
                Ok(()) => {
                    let name;
                    (name, bytes) = blocking(move || Ok((chunk_name(&bytes), bytes))).await?;
                    if name == chunk {
                        return Ok(bytes);
                    }
                    tracing::warn!(%chunk, "a chunk arrived altered");
                    altered += 1;
                    done.fetch_sub(bytes.len() as u64, Ordering::Relaxed);
                    bytes.clear();
                    // Another relay may have it whole.
                    sources.rotate_left(1);
                    self.damaged()
                }
                Err(ClientError::Refused { reason: Refusal::NotFound, .. }) => {
                    return Err(FileFault::Gone { name: self.file.name.clone() }.into());
                }
                Err(error) => error,
            };
            attempt = if bytes.len() > before { 0 } else { attempt + 1 };
            let is_lasting = !error.is_temporary() && !matches!(error, ClientError::File(_));
            if is_lasting || attempt.max(altered) >= ATTEMPTS {
                return Err(error);
            }
            let delay = exponential(FIRST_DELAY_MS, u64::MAX, attempt.into());
            time::sleep(Duration::from_millis(jitter(delay, rand::random()))).await;
        }
    }

    fn damaged(&self) -> ClientError {
        FileFault::Damaged { name: self.file.name.clone() }.into()
    }
}

/// Checks whether a relay of the conversation has a file: its first chunk, and the last one. Relays keep parts of
/// files that their users have read.
pub(crate) async fn is_available(
    context: &Context,
    file: &StoredFile,
    local: u64,
) -> Result<bool, ClientError> {
    let others = members::relays_with(context.vault.read().await?.db()?, local)?;
    let download = Download { context, local: None, file, others };
    let Some(shape) = BlobShape::of_file(file.size) else { return Ok(false) };
    let ends = async {
        let first = download.first_chunk().await?;
        let list = shape.has_list().then(|| open_list(&file.secret.0, shape, &first)).flatten();
        if let Some(last) = list.and_then(|chunks| chunks.last().copied()) {
            download.fetch(last, shape, &Arc::default()).await?;
        }
        Ok(())
    };
    match ends.await {
        Ok(()) => Ok(true),
        Err(ClientError::File(_)) => Ok(false),
        Err(error) => Err(error),
    }
}

/// Runs work on files in a thread of its own.
pub(crate) async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, VaultError> + Send + 'static,
) -> Result<T, ClientError> {
    let done = crate::blocking::run(work).await;
    Ok(done.map_err(|error| VaultError::Content(format!("file processing failed: {error}")))??)
}
