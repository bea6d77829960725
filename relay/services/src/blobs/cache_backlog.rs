//! Chunks of other relays that wait in memory to be cached.
//!
//! A client asks for the next chunk as soon as it has one. If the storage is slower than the network, the chunks of a large file
//! would accumulate. So the next transfer of a file waits for the storage.

use std::collections::HashMap;
use std::time::Duration;

use posthouse_spec::BlobName;
use tokio::sync::watch;

/// Number of waiting chunks of one blob from which its next transfer waits.
const LIMIT: usize = 2;
/// Maximum time for which a transfer waits, so that files can be read while the storage does not answer.
const MAX_WAIT: Duration = Duration::from_secs(2);

/// The number of waiting chunks of each blob.
#[derive(Debug, Default)]
pub(super) struct CacheBacklog(watch::Sender<HashMap<BlobName, usize>>);

/// A chunk that is counted until this is dropped.
pub(super) struct Waiting<'a> {
    of: &'a CacheBacklog,
    blob: BlobName,
}

impl CacheBacklog {
    /// Counts a chunk.
    pub(super) fn add(&self, blob: BlobName) -> Waiting<'_> {
        self.0.send_modify(|counts| *counts.entry(blob).or_default() += 1);
        Waiting { of: self, blob }
    }

    /// Waits until another chunk of a blob may be transferred.
    pub(super) async fn until_short(&self, blob: &BlobName) {
        let mut counts = self.0.subscribe();
        let short = counts.wait_for(|counts| counts.get(blob).is_none_or(|count| *count < LIMIT));
        drop(tokio::time::timeout(MAX_WAIT, short).await);
    }
}

impl Drop for Waiting<'_> {
    fn drop(&mut self) {
        self.of.0.send_modify(|counts| match counts.get_mut(&self.blob) {
            Some(count) if *count > 1 => *count -= 1,
            _ => drop(counts.remove(&self.blob)),
        });
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt as _;
    use tokio::time::Instant;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_transfer_waits_for_the_chunks_of_its_own_file_for_a_limited_time() {
        let (backlog, film, other) =
            (CacheBacklog::default(), BlobName::new([1; 32]), BlobName::new([2; 32]));
        let mut waiting: Vec<_> = (0..LIMIT).map(|_| backlog.add(film)).collect();
        assert!(backlog.until_short(&other).now_or_never().is_some());
        let began = Instant::now();
        backlog.until_short(&film).await;
        assert_eq!(began.elapsed(), MAX_WAIT);

        let mut next = Box::pin(backlog.until_short(&film));
        assert!((&mut next).now_or_never().is_none());
        waiting.pop();
        assert!(next.now_or_never().is_some());
        drop(waiting);
        assert!(backlog.0.borrow().is_empty());
    }
}
