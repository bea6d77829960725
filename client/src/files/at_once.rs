//! Runs several transfers at once, as many as the line can carry.

use std::time::Duration;

use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use posthouse_runtime::time::Instant;

use crate::error::ClientError;

/// Maximum number of chunks that are transferred at once.
const LIMIT: usize = 4;
/// Time of a chunk up to which one more is transferred at once. On a slow line one chunk after the other arrives before the
/// connection breaks.
const FAST: Duration = Duration::from_secs(10);

/// Transfers that run at the same time. The first one runs alone.
pub(crate) struct AtOnce<'a> {
    running: FuturesUnordered<BoxFuture<'a, (Duration, Result<(), ClientError>)>>,
    limit: usize,
}

impl Default for AtOnce<'_> {
    fn default() -> Self {
        Self { running: FuturesUnordered::new(), limit: 1 }
    }
}

impl<'a> AtOnce<'a> {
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
        let Some((took, done)) = self.running.next().await else { return Ok(()) };
        self.limit = if took < FAST { (self.limit + 1).min(LIMIT) } else { 1 };
        if done.is_err() {
            // What is under way may still arrive whole.
            while self.running.next().await.is_some() {}
        }
        done
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;
    use crate::error::file::FileFault;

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
