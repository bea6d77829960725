//! Runs several transfers at once, as many as the line can carry.

use std::time::Duration;

use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use posthouse_runtime::time::Instant;

use crate::connection::system::MAX_CHUNKS_AT_ONCE;
use crate::error::ClientError;

/// Maximum number of chunks that are transferred at once, if they pass only the own relay.
const NEAR: usize = 4;
/// The same for chunks from another relay. Between relays on TCP, each chunk has only 256 KiB on its way, so a long link needs many.
const DISTANT: usize = MAX_CHUNKS_AT_ONCE;
/// Time in which the chunks that are transferred at once should arrive. On a slow line one chunk after the other arrives before the
/// connection breaks, and messages do not wait long behind them.
const TARGET: Duration = Duration::from_secs(5);

/// Transfers that run at the same time. Each one that ends shows how many the line can carry.
pub(crate) struct AtOnce<'a> {
    /// Each returns the time that it took.
    running: FuturesUnordered<BoxFuture<'a, (Duration, Result<(), ClientError>)>>,
    limit: usize,
    most: usize,
}

impl Default for AtOnce<'_> {
    /// The first transfer runs alone.
    fn default() -> Self {
        Self { running: FuturesUnordered::new(), limit: 1, most: NEAR }
    }
}

impl<'a> AtOnce<'a> {
    /// Returns a set for the first attempt to download a file from another relay. It begins with all transfers, because BBR would take
    /// the rate of a single one for that of the link, and need seconds to recover. On a line that is too slow for this and breaks, the
    /// next attempt uses the default.
    pub(crate) fn distant() -> Self {
        Self { running: FuturesUnordered::new(), limit: DISTANT, most: DISTANT }
    }

    /// Starts a transfer as soon as few enough others run. Returns the error of another one, after the rest has ended.
    pub(crate) async fn start(
        &mut self,
        transfer: BoxFuture<'a, Result<(), ClientError>>,
    ) -> Result<(), ClientError> {
        while self.running.len() >= self.limit {
            self.next().await?;
        }
        self.running.push(Box::pin(async move {
            let began = Instant::now();
            let done = transfer.await;
            (began.elapsed(), done)
        }));
        Ok(())
    }

    /// Waits for all transfers.
    pub(crate) async fn finish(mut self) -> Result<(), ClientError> {
        while !self.running.is_empty() {
            self.next().await?;
        }
        Ok(())
    }

    async fn next(&mut self) -> Result<(), ClientError> {
        let sharing = self.running.len() as f64;
        let Some((took, done)) = self.running.next().await else { return Ok(()) };
        self.limit = ((sharing * TARGET.div_duration_f64(took)) as usize).clamp(1, self.most);
        if done.is_err() {
            // What is under way may still arrive whole.
            while self.running.next().await.is_some() {}
        }
        done
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};

    use super::*;
    use crate::error::file::FileFault;

    /// Returns how many others were running when each of 20 transfers began, on a line that needs this time for one chunk.
    async fn others_at_start(is_distant: bool, alone: Duration) -> Vec<u32> {
        let (running, seen) = (AtomicU32::new(0), parking_lot::Mutex::new(Vec::new()));
        let mut transfers = if is_distant { AtOnce::distant() } else { AtOnce::default() };
        for _ in 0..20 {
            let transfer = async {
                seen.lock().push(running.fetch_add(1, Ordering::Relaxed));
                tokio::time::sleep(alone).await;
                tokio::time::sleep(alone * (running.load(Ordering::Relaxed) - 1)).await;
                running.fetch_sub(1, Ordering::Relaxed);
                Ok(())
            };
            transfers.start(Box::pin(transfer)).await.unwrap();
        }
        transfers.finish().await.unwrap();
        seen.into_inner()
    }

    #[tokio::test(start_paused = true)]
    async fn the_time_of_a_transfer_decides_how_many_follow_at_once() {
        let fast = others_at_start(false, TARGET / 25).await;
        assert_eq!((&fast[..5], fast.iter().max()), (&[0, 0, 1, 2, 3][..], Some(&3)));
        assert_eq!(others_at_start(false, TARGET).await, [0; 20]);
        assert_eq!(others_at_start(true, TARGET).await, Vec::from_iter((0..16).chain([0; 4])));
    }

    #[tokio::test]
    async fn an_error_waits_for_the_other_transfers() {
        let (started, ended) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let mut transfers = AtOnce::default();
        let mut done = Ok(());
        for number in 0..10 {
            done = transfers
                .start(Box::pin(async {
                    let number = started.fetch_add(1, Ordering::Relaxed);
                    tokio::time::sleep(Duration::from_millis(if number == 3 { 1 } else { 20 })).await;
                    ended.fetch_add(1, Ordering::Relaxed);
                    if number == 3 { Err(FileFault::CaptionTooLong.into()) } else { Ok(()) }
                }))
                .await;
            if done.is_err() {
                break;
            }
            assert!(number < 9, "the error is reported");
        }
        assert!(done.is_err());
        assert_eq!(started.load(Ordering::Relaxed), ended.load(Ordering::Relaxed));
    }
}
