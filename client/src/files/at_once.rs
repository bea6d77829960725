//! Runs several transfers at once, as many as the line can carry.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use posthouse_runtime::time::{Instant, timeout};
use posthouse_spec::limits::BLOB_CHUNK;

use crate::error::ClientError;

/// Maximum number of chunks that are uploaded at once: half of what a relay permits an account.
const UPLOADS: usize = 4;
/// Maximum number of chunks that are downloaded at once: as many as a relay reads from another one. Between relays on TCP, each chunk
/// begins with a small window, so a long link needs many.
const DOWNLOADS: usize = 8;
/// Time in which the chunks that are transferred at once should arrive. On a slow line one chunk after the other arrives before the
/// connection breaks, and messages do not wait long behind them.
const TARGET: Duration = Duration::from_secs(5);
/// Time for which the first bytes of a download are watched, and the interval between two looks.
const WATCH: Duration = Duration::from_secs(2);
const LOOK_AFTER: Duration = Duration::from_millis(20);

/// Transfers that run at the same time. The first one runs alone until it shows the speed of the line.
pub(crate) struct AtOnce<'a> {
    /// Each returns the time that it took.
    running: FuturesUnordered<BoxFuture<'a, (Duration, Result<(), ClientError>)>>,
    limit: usize,
    most: usize,
    /// The bytes that arrive before the first transfer ends.
    watched: Option<Watched<'a>>,
}

/// A counter of received bytes, with its value at a time.
#[derive(Clone, Copy)]
struct Watched<'a> {
    received: &'a AtomicU64,
    before: u64,
    since: Instant,
}

impl<'a> AtOnce<'a> {
    /// Returns a set of uploads. Their speed is known only when one ends, because buffers take the first bytes at once.
    pub(crate) fn uploads() -> Self {
        Self { running: FuturesUnordered::new(), limit: 1, most: UPLOADS, watched: None }
    }

    /// Returns a set of downloads, which add their bytes to `received`. If the first one ran alone to its end, the congestion control
    /// of a long link would take its low rate for that of the link.
    pub(crate) fn downloads(received: &'a AtomicU64) -> Self {
        let watched = Watched { received, before: received.load(Ordering::Relaxed), since: Instant::now() };
        Self { most: DOWNLOADS, watched: Some(watched), ..Self::uploads() }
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
        self.watched = None;
        while !self.running.is_empty() {
            self.next().await?;
        }
        Ok(())
    }

    /// Waits until a transfer has ended, or the limit may have changed.
    async fn next(&mut self) -> Result<(), ClientError> {
        let sharing = self.running.len();
        let ended = match self.watched.filter(|watched| watched.since.elapsed() < WATCH) {
            Some(Watched { received, before, since }) => {
                let Ok(ended) = timeout(LOOK_AFTER, self.running.next()).await else {
                    let bytes = received.load(Ordering::Relaxed).saturating_sub(before);
                    self.adapt(bytes as f64 / BLOB_CHUNK as f64, since.elapsed());
                    return Ok(());
                };
                ended
            }
            None => self.running.next().await,
        };
        let Some((took, done)) = ended else { return Ok(()) };
        self.watched = None;
        self.adapt(sharing as f64, took);
        if done.is_err() {
            // What is under way may still arrive whole.
            while self.running.next().await.is_some() {}
        }
        done
    }

    /// Sets the limit for a line that has carried this many chunks in this time.
    fn adapt(&mut self, chunks: f64, took: Duration) {
        self.limit = ((chunks * TARGET.div_duration_f64(took)) as usize).clamp(1, self.most);
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, AtomicUsize};

    use super::*;
    use crate::error::file::FileFault;

    /// Returns how many others were running when each download began, on a line that needs this time for one chunk.
    async fn others_at_start(alone: Duration) -> Vec<u32> {
        const PARTS: u32 = 16;
        let (running, seen) = (AtomicU32::new(0), parking_lot::Mutex::new(Vec::new()));
        let received = AtomicU64::new(0);
        let mut transfers = AtOnce::downloads(&received);
        for _ in 0..DOWNLOADS {
            let transfer = async {
                seen.lock().push(running.fetch_add(1, Ordering::Relaxed));
                for _ in 0..PARTS {
                    tokio::time::sleep(alone / PARTS * running.load(Ordering::Relaxed)).await;
                    received.fetch_add(BLOB_CHUNK as u64 / u64::from(PARTS), Ordering::Relaxed);
                }
                running.fetch_sub(1, Ordering::Relaxed);
                Ok(())
            };
            transfers.start(Box::pin(transfer)).await.unwrap();
        }
        transfers.finish().await.unwrap();
        seen.into_inner()
    }

    #[tokio::test(start_paused = true)]
    async fn the_first_bytes_show_how_many_downloads_the_line_can_carry() {
        assert_eq!(others_at_start(TARGET / 25).await, Vec::from_iter((0..).take(DOWNLOADS)));
        assert_eq!(others_at_start(TARGET).await, [0; DOWNLOADS]);
    }

    #[tokio::test]
    async fn an_error_waits_for_the_other_transfers() {
        let (started, ended) = (AtomicUsize::new(0), AtomicUsize::new(0));
        let mut transfers = AtOnce::uploads();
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
