//! Runs several transfers at once, as many as the line can carry.

use std::time::Duration;

use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use posthouse_runtime::time::Instant;

use crate::error::ClientError;

/// Maximum number of chunks that are uploaded at once: half of what a relay permits an account.
pub(crate) const UPLOADS: usize = 4;
/// Maximum number of chunks that are downloaded at once: as many as a relay reads from another one. Between relays on TCP, each chunk
/// begins with a small window, so a long link needs many.
pub(crate) const DOWNLOADS: usize = 8;
/// Time in which the chunks that are transferred at once should arrive. On a slow line one chunk after the other arrives before the
/// connection breaks.
const TARGET: Duration = Duration::from_secs(10);

/// Transfers that run at the same time. The first one runs alone.
pub(crate) struct AtOnce<'a> {
    /// Each returns the time that it would have taken alone.
    running: FuturesUnordered<BoxFuture<'a, (Duration, Result<(), ClientError>)>>,
    limit: usize,
    most: usize,
}

impl<'a> AtOnce<'a> {
    /// Returns a set of at most `most` transfers.
    pub(crate) fn up_to(most: usize) -> Self {
        Self { running: FuturesUnordered::new(), limit: 1, most }
    }

    /// Starts a transfer as soon as few enough others run. Returns the error of another one, after the rest has ended.
    pub(crate) async fn start(
        &mut self,
        transfer: BoxFuture<'a, Result<(), ClientError>>,
    ) -> Result<(), ClientError> {
        while self.running.len() >= self.limit {
            self.next().await?;
        }
        let sharing = u32::try_from(self.limit).unwrap_or(u32::MAX);
        self.running.push(Box::pin(async move {
            let began = Instant::now();
            let done = transfer.await;
            (began.elapsed() / sharing, done)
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
        let Some((alone, done)) = self.running.next().await else { return Ok(()) };
        self.limit = (TARGET.div_duration_f64(alone) as usize).clamp(1, self.most);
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

    /// Returns how many others were running when each transfer began, on a line that needs this time for one chunk.
    async fn others_at_start(alone: Duration) -> Vec<u32> {
        let (running, seen) = (AtomicU32::new(0), parking_lot::Mutex::new(Vec::new()));
        let mut transfers = AtOnce::up_to(DOWNLOADS);
        for _ in 0..=DOWNLOADS {
            let transfer = async {
                let others = running.fetch_add(1, Ordering::Relaxed);
                seen.lock().push(others);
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
    async fn the_first_transfer_shows_how_many_the_line_can_carry() {
        assert_eq!(others_at_start(TARGET / 20).await, [0, 0, 1, 2, 3, 4, 5, 6, 7]);
        assert_eq!(others_at_start(TARGET * 2).await, [0; DOWNLOADS + 1]);
    }

    #[tokio::test]
    async fn an_error_waits_for_the_other_transfers() {
        let (started, ended) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let mut transfers = AtOnce::up_to(UPLOADS);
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
