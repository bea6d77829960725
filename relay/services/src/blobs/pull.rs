//! Chunks that are read from other relays.
//!
//! A transfer runs in a task of its own and collects the chunk in memory. All clients that want the
//! chunk read from there while it grows, so the first bytes do not wait for the last ones, and many
//! readers cause one transfer. The last bytes wait until the hash is right. Once the chunk is cached, slow
//! readers get the rest from the storage. The account that has asked first is charged for the transfer.

use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::{self, BoxStream};
use futures::{FutureExt as _, StreamExt as _, TryStreamExt as _};
use posthouse_crypto::{BlobToken, chunk_name};
use posthouse_relay_store::{BlobRow, DeletedBlob};
use posthouse_spec::cbor::Octets;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::MAX_BLOB_CHUNK;
use posthouse_spec::peer::BlobRequest;
use posthouse_spec::{AccountId, BlobName, Domain};
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::reading::{ChunkBody, ReadMode};
use super::service::{Blobs, expected_len};
use super::sources::SourceAnswer;
use super::storage::ChunkKey;
use super::traffic::Traffic;
use super::transfers::{End, Failure, Progress, RETURN, Running, TransferKey};
use crate::budget::{Claim, Holder, NoMemory};
use crate::error::{ApiError, ApiResult};

/// Maximum number of attempts with one relay. Each continues where the previous one ended.
const ATTEMPTS: usize = 3;
/// Time for which a chunk that cannot be cached stays in memory for its slow readers.
const HOLD: Duration = Duration::from_secs(60);

impl Blobs {
    /// Returns a chunk that one of the `sources` has, as it arrives.
    pub(super) async fn pull(
        &self,
        account: AccountId,
        blob: BlobName,
        chunk: BlobName,
        token: &BlobToken,
        offset: u64,
        sources: Vec<Domain>,
    ) -> ApiResult<ChunkBody> {
        let key = (ChunkKey { blob, chunk }, token.hash());
        let transfers = &self.inner.transfers;
        let turn = transfers.turns.take(account).await;
        let (mut progress, to_start) = transfers.join(key);
        match to_start {
            Some(sender) => {
                let (blobs, token) = (self.clone(), token.clone());
                transfers.tasks.spawn(
                    async move {
                        let transfers = &blobs.inner.transfers;
                        // Before the transfer can be cancelled, or its readers would wait for ever.
                        let running = transfers.run(key, sender.clone());
                        let run = Box::pin(blobs.run(account, key, token, sources, sender, running));
                        transfers.stop.run_until_cancelled(run).await;
                        drop(turn);
                    }
                    .boxed(),
                );
            }
            None => drop(turn),
        }
        // The sender ends only after it has set the end, or when the relay stops.
        let begun = progress.wait_for(|progress| progress.len.is_some() || progress.end.is_some()).await;
        let begun = begun.map_err(|_| failed((Refusal::Busy, "the transfer was interrupted".to_owned())))?;
        let (len, restarts) = match (&begun.end, begun.len) {
            (Some(End::Failed(why)), _) => return Err(failed(why.clone())),
            (_, Some(len)) => (len, begun.restarts),
            (_, None) => return Err(failed((Refusal::NotFound, "the chunk is empty".to_owned()))),
        };
        drop(begun);
        let place = ReadPosition { len, offset, restarts, next: 0, position: 0 };
        let reader = Reader { blobs: self.clone(), key: key.0, progress, place, rest: None };
        Ok(ChunkBody { len, bytes: reader.into_stream() })
    }

    /// Ends all transfers when `stop` is cancelled, and waits for their tasks.
    pub async fn end_transfers(self, stop: CancellationToken) {
        stop.cancelled().await;
        let transfers = &self.inner.transfers;
        transfers.stop.cancel();
        transfers.tasks.close();
        transfers.tasks.wait().await;
    }

    /// Transfers a chunk, and caches it.
    async fn run(
        &self,
        account: AccountId,
        key: TransferKey,
        token: BlobToken,
        sources: Vec<Domain>,
        progress: watch::Sender<Progress>,
        running: Running<'_>,
    ) {
        let transfers = &self.inner.transfers;
        // An earlier transfer may have ended since the reader looked into the storage.
        if let Ok(Some(ChunkBody { len, .. })) =
            self.own_chunk(key.0.blob, key.0.chunk, &token, ReadMode::Checked).await
        {
            drop(running);
            progress.send_modify(|progress| {
                progress.len = Some(len);
                progress.finish(End::Cached);
            });
            return;
        }
        let ended = CancellationToken::new();
        let end = ended.clone();
        let claim = transfers.memory.claim(Holder::Account(account), move || end.cancel());
        let transfer = async {
            transfers.backlog.until_short(&key.0.blob).await;
            self.transfer(account, &key.0, &token, &sources, &progress, &claim).await
        };
        let arrived = tokio::select! {
            // A client may leave with the last byte. The chunk is complete then.
            biased;
            arrived = transfer => arrived,
            () = ended.cancelled() => Err(failure(&NoMemory.into())),
            () = running.until_abandoned(RETURN) => return,
        };
        let end = match arrived {
            Err(why) => End::Failed(why),
            Ok(chunk) => {
                let waiting = transfers.backlog.add(key.0.blob);
                progress.send_modify(|progress| progress.end = Some(End::Complete));
                let is_cached = self.cache(&key, chunk).await;
                drop(waiting);
                if is_cached {
                    End::Cached
                } else {
                    let read = ended.run_until_cancelled(running.until_abandoned(Duration::ZERO));
                    let _ = tokio::time::timeout(HOLD, read).await;
                    End::Failed((Refusal::Busy, "the file was read too slowly; resume the download".into()))
                }
            }
        };
        // From now on the storage has it, or the next reader begins again.
        drop(running);
        progress.send_modify(|progress| progress.finish(end));
    }

    /// Reads a chunk from the first source that has it. Continues with the next one after a failure.
    async fn transfer(
        &self,
        account: AccountId,
        key: &ChunkKey,
        token: &BlobToken,
        sources: &[Domain],
        progress: &watch::Sender<Progress>,
        claim: &Claim,
    ) -> Result<Bytes, Failure> {
        let mut why = (Refusal::NotFound, "no relay was named that could have the file".to_owned());
        // The file is gone only if every relay says so.
        let mut note = |failure: Failure| {
            if failure.0 != Refusal::NotFound || why.0 == Refusal::NotFound {
                why = failure;
            }
        };
        for source in sources {
            if let Err(error) = self.inner.transfers.sources.find(account, source, (self.inner.clock)()).await
            {
                note(failure(&error));
                continue;
            }
            let mut is_mixed = progress.borrow().received > 0;
            for _ in 0..ATTEMPTS {
                let before = progress.borrow().received;
                match self.read_some(key, token, source, progress, claim).await {
                    Ok(is_whole) => {
                        let chunk = Bytes::from(progress.borrow().parts.concat());
                        if is_whole && chunk_name(&chunk) == key.chunk {
                            return Ok(chunk);
                        }
                        progress.send_modify(Progress::restart);
                        // The wrong bytes may be those of the previous relay.
                        if std::mem::take(&mut is_mixed) {
                            continue;
                        }
                        tracing::warn!(%source, "a relay sent an altered chunk");
                        note((Refusal::RelayUnreachable, format!("{source} sent an altered file")));
                        break;
                    }
                    Err(failure) => note(failure),
                }
                // Without progress, another attempt would most likely end in the same way.
                if progress.borrow().received == before {
                    break;
                }
            }
        }
        Err(why)
    }

    /// Reads from one relay until the chunk is complete. Returns `false` if it cannot be the chunk.
    async fn read_some(
        &self,
        key: &ChunkKey,
        token: &BlobToken,
        source: &Domain,
        progress: &watch::Sender<Progress>,
        claim: &Claim,
    ) -> Result<bool, Failure> {
        let unreachable = |error: posthouse_federation::PeerError| failure(&error.into());
        let mut received = progress.borrow().received;
        let request = BlobRequest {
            blob: key.blob,
            token: Octets::new(token.as_bytes().to_vec()).unwrap_or_default(),
            chunk: key.chunk,
            offset: received,
        };
        let transfers = &self.inner.transfers;
        let (len, mut bytes) = match transfers.sources.request(source, &request).await.map_err(unreachable)? {
            SourceAnswer::Found { len, bytes } => (len, bytes),
            SourceAnswer::Refused(refusal) => return Err((refusal.reason, refusal.detail.to_string())),
        };
        let known = progress.borrow().len.filter(|_| received > 0);
        if len > MAX_BLOB_CHUNK as u64 || known.is_some_and(|known| known != len) {
            return Ok(false);
        }
        progress.send_modify(|progress| progress.len = Some(len));
        while received < len {
            let Some(part) = bytes.next().await.transpose().map_err(unreachable)? else {
                return Err((Refusal::RelayUnreachable, format!("{source} sent only part of the chunk")));
            };
            received += part.len() as u64;
            Traffic::Fetched.count(part.len());
            if part.is_empty() || received > len {
                return Ok(false);
            }
            let needed = progress.borrow().memory_with(&part);
            claim.grow_to(needed).map_err(|full| failure(&full.into()))?;
            progress.send_modify(|progress| progress.add(part));
        }
        Ok(true)
    }

    /// Keeps a chunk for the next readers, if there is space. A failure costs them a transfer, no more.
    async fn cache(&self, (key, token): &TransferKey, chunk: Bytes) -> bool {
        let inner = &self.inner;
        let len = chunk.len();
        // The row of a blob that an account keeps counts only the chunks that it lists.
        let Ok(row) = inner.store.blob(&key.blob).await else { return false };
        let is_counted = |row: &BlobRow| row.chunks.is_empty() || expected_len(row, &key.chunk) == Some(len);
        if !row.as_ref().is_none_or(is_counted) {
            return false;
        }
        let bytes = len as u64;
        let writing = inner.reservations.total().saturating_add(bytes);
        let admission = inner.admissions.begin(bytes);
        if !matches!(self.make_space(Some(&admission), writing).await, Ok(true)) {
            return false;
        }
        let now = (inner.clock)();
        if let Err(error) = inner.store.cache_blob(now, key.blob, *token, bytes).await {
            tracing::warn!(%error, "a chunk of another relay could not be cached");
            return false;
        }
        drop(admission);
        inner.deletions.wait(&key.blob).await;
        let stored = inner.storage.put(key, chunk, inner.store.has_unsettled()).await;
        if let Err(error) = &stored {
            tracing::warn!(%error, "a chunk of another relay could not be cached");
        }
        // The blob may have been deleted, refused or announced while the chunk was written.
        if matches!(inner.store.blob(&key.blob).await, Ok(Some(row)) if is_counted(&row)) {
            return stored.is_ok();
        }
        let written = DeletedBlob { blob: key.blob, chunks: vec![key.chunk] };
        if let Err(error) = self.delete_unless_known(&written).await {
            tracing::warn!(%error, "a cached chunk could not be checked; the daily sweep does it");
        }
        false
    }
}

fn failure(error: &ApiError) -> Failure {
    (error.reason(), error.detail().to_owned())
}

fn failed((reason, detail): Failure) -> ApiError {
    ApiError::new(reason, detail)
}

/// A response while its chunk arrives.
struct Reader {
    blobs: Blobs,
    key: ChunkKey,
    progress: watch::Receiver<Progress>,
    place: ReadPosition,
    /// What the storage has of it, once it is cached.
    rest: Option<BoxStream<'static, io::Result<Bytes>>>,
}

/// What a response has passed on.
#[derive(Clone, Copy)]
struct ReadPosition {
    /// Length of the chunk that the client was told, bytes.
    len: u64,
    /// First byte that the client wants.
    offset: u64,
    /// Which beginning of the transfer the parts belong to.
    restarts: u32,
    /// Number of the next part, and its position in the chunk.
    next: usize,
    position: u64,
}

/// What a response does next.
enum Step {
    Pass(Bytes),
    /// Continue with the storage, from this byte on.
    ReadStored(u64),
    Fail(String),
}

impl ReadPosition {
    /// Returns whether there is a next step.
    fn is_ready(&mut self, progress: &Progress) -> bool {
        if self.restarts != progress.restarts && self.position <= self.offset {
            // Nothing was passed on yet.
            *self = Self { restarts: progress.restarts, next: 0, position: 0, ..*self };
        }
        let is_last = |part: &Bytes| self.position + part.len() as u64 >= self.len;
        let part = progress.parts.get(self.next).filter(|_| self.restarts == progress.restarts);
        progress.end.is_some() || part.is_some_and(|part| !is_last(part))
    }

    fn step(&mut self, progress: &Progress) -> Step {
        if let Some(End::Failed((_, why))) = &progress.end {
            return Step::Fail(why.clone());
        }
        if self.restarts != progress.restarts || progress.len != Some(self.len) {
            return Step::Fail("a relay sent an altered file at first; try again".to_owned());
        }
        let Some(part) = progress.parts.get(self.next) else {
            return Step::ReadStored(self.position.max(self.offset));
        };
        let skipped = self.offset.saturating_sub(self.position).min(part.len() as u64);
        self.next += 1;
        self.position += part.len() as u64;
        Step::Pass(part.slice(usize::try_from(skipped).unwrap_or(usize::MAX)..))
    }
}

impl Reader {
    fn into_stream(self) -> BoxStream<'static, io::Result<Bytes>> {
        let next = |reader: Option<Self>| async {
            let mut reader = reader?;
            let part = reader.next().await.transpose()?;
            let reader = part.is_ok().then_some(reader);
            Some((part, reader))
        };
        stream::unfold(Some(self), next).boxed()
    }

    async fn next(&mut self) -> io::Result<Option<Bytes>> {
        if let Some(rest) = &mut self.rest {
            return rest.try_next().await;
        }
        if self.place.position >= self.place.len {
            return Ok(None);
        }
        let step = {
            let more = self.progress.wait_for(|progress| self.place.is_ready(progress)).await;
            let more = more.map_err(|_| io::Error::other("the transfer was interrupted"))?;
            self.place.step(&more)
        };
        match step {
            Step::Pass(part) => Ok(Some(part)),
            Step::Fail(why) => Err(io::Error::other(why)),
            Step::ReadStored(from) => {
                let found = self.blobs.inner.storage.get(&self.key, Some(from..u64::MAX)).await;
                let read = found.map_err(io::Error::other)?;
                let read = read.ok_or_else(|| io::Error::other("the file was deleted; try again"))?;
                self.rest.insert(read.bytes.map_err(io::Error::other).boxed()).try_next().await
            }
        }
    }
}
