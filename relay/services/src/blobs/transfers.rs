//! The transfers from other relays that are running.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::{Mutex, MutexGuard};
use posthouse_spec::BlobTokenHash;
use posthouse_spec::client::Refusal;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::cache_backlog::CacheBacklog;
use super::sources::Sources;
use super::storage::ChunkKey;
use crate::budget::{MemoryBudget, Turns};

/// Time for which a transfer goes on without a reader: a client whose connection broke comes back and continues.
pub(super) const RETURN: Duration =
    if cfg!(test) { Duration::from_millis(100) } else { Duration::from_secs(10) };
/// Maximum number of chunks that are read from other relays for one account at once. Further ones wait.
const MAX_OF_ONE: usize = 16;
/// Maximum bytes of the transfers of one account. A chunk counts twice, because its parts are copied into one piece.
const MEMORY_OF_ONE: usize = 40 * 1024 * 1024;
/// Maximum bytes of all transfers.
const MEMORY_OF_ALL: usize = 256 * 1024 * 1024;
/// Bytes that a part needs beside its content. Without them, a relay could fill the memory with tiny parts.
const PART_OVERHEAD: usize = 128;

/// Identifies a transfer. Only readers with the same token share one.
pub(super) type TransferKey = (ChunkKey, BlobTokenHash);
/// Why a transfer has failed.
pub(super) type Failure = (Refusal, String);

/// The transfers that are running.
pub(super) struct Transfers {
    pub(super) sources: Box<dyn Sources>,
    running: Mutex<HashMap<TransferKey, watch::Sender<Progress>>>,
    pub(super) turns: Turns,
    pub(super) memory: Arc<MemoryBudget>,
    /// The tasks of transfers, and those that store uploaded chunks.
    pub(super) tasks: TaskTracker,
    /// Ends all transfers.
    pub(super) stop: CancellationToken,
    pub(super) backlog: CacheBacklog,
}

/// What has arrived of a chunk.
#[derive(Debug, Default)]
pub(super) struct Progress {
    /// Length of the whole chunk, bytes, once it is known.
    pub(super) len: Option<u64>,
    /// The bytes so far. Empty after the end, unless that is [`End::Complete`].
    pub(super) parts: Vec<Bytes>,
    /// Length of the parts, bytes.
    pub(super) received: u64,
    /// How often the transfer has begun again, because a relay had sent other bytes than those of the chunk.
    pub(super) restarts: u32,
    pub(super) end: Option<End>,
}

/// How a transfer has ended.
#[derive(Debug, Clone)]
pub(super) enum End {
    /// All parts are here, and their hash is right.
    Complete,
    /// The storage has the chunk.
    Cached,
    /// No relay has sent it, or its readers were too slow.
    Failed(Failure),
}

impl Progress {
    pub(super) fn add(&mut self, part: Bytes) {
        self.received += part.len() as u64;
        self.parts.push(part);
    }

    /// Returns the memory that the transfer needs with one more part, bytes.
    pub(super) fn memory_with(&self, part: &Bytes) -> usize {
        let received = usize::try_from(self.received).unwrap_or(MEMORY_OF_ALL);
        2 * (received + part.len()) + PART_OVERHEAD * (self.parts.len() + 1)
    }

    /// Forgets what has arrived, because it is wrong.
    pub(super) fn restart(&mut self) {
        *self = Self { restarts: self.restarts + 1, ..Self::default() };
    }

    /// Ends the transfer, and frees its memory.
    pub(super) fn finish(&mut self, end: End) {
        self.parts = Vec::new();
        self.end = Some(end);
    }
}

/// A running transfer. Others can join it until this is dropped.
pub(super) struct Running<'a> {
    of: &'a Transfers,
    key: TransferKey,
    pub(super) progress: watch::Sender<Progress>,
}

impl Transfers {
    pub(super) fn new(sources: Box<dyn Sources>) -> Self {
        Self {
            sources,
            running: Mutex::default(),
            turns: Turns::new(MAX_OF_ONE),
            memory: MemoryBudget::new(MEMORY_OF_ONE, MEMORY_OF_ALL),
            tasks: TaskTracker::new(),
            stop: CancellationToken::new(),
            backlog: CacheBacklog::default(),
        }
    }

    /// Joins the transfer of a chunk. Returns the other end, too, if it has to be started.
    pub(super) fn join(
        &self,
        key: TransferKey,
    ) -> (watch::Receiver<Progress>, Option<watch::Sender<Progress>>) {
        let mut running = self.running();
        if let Some(progress) = running.get(&key) {
            return (progress.subscribe(), None);
        }
        let (sender, progress) = watch::channel(Progress::default());
        running.insert(key, sender.clone());
        (progress, Some(sender))
    }

    /// Takes responsibility for a transfer that [`Transfers::join`] has begun.
    pub(super) fn run(&self, key: TransferKey, progress: watch::Sender<Progress>) -> Running<'_> {
        Running { of: self, key, progress }
    }

    pub(super) fn running(&self) -> MutexGuard<'_, HashMap<TransferKey, watch::Sender<Progress>>> {
        self.running.lock()
    }
}

impl Running<'_> {
    /// Waits until nobody has read the chunk for the time `idle`. Nobody can join the transfer after that.
    pub(super) async fn until_abandoned(&self, idle: Duration) {
        loop {
            self.progress.closed().await;
            tokio::time::sleep(idle).await;
            let mut running = self.of.running();
            // A reader may have joined since.
            if self.progress.receiver_count() == 0 {
                running.remove(&self.key);
                return;
            }
        }
    }
}

impl Drop for Running<'_> {
    fn drop(&mut self) {
        let mut running = self.of.running();
        // After this transfer was abandoned, another one may have begun.
        if running.get(&self.key).is_some_and(|progress| progress.same_channel(&self.progress)) {
            running.remove(&self.key);
        }
    }
}
