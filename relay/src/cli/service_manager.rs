//! Tells systemd that the relay is ready, works and stops. Without systemd this does nothing.

use std::time::Duration;

use posthouse_relay_store::StoreError;
use sd_notify::{NotifyState, notify, watchdog_enabled};

use crate::server::Server;

/// Checks in one interval of the watchdog. The earlier the last ping before a fault, the less time the relay has to recover.
const PINGS_PER_INTERVAL: u32 = 6;
/// Checks in one interval while they fail, so that the watchdog learns of a recovery at once.
const RETRIES_PER_INTERVAL: u32 = 60;

/// Tells that all sockets listen.
pub(super) fn ready() {
    tell(NotifyState::Ready);
}

/// Tells that the relay shuts down.
pub(super) fn stopping() {
    tell(NotifyState::Stopping);
}

/// Tells the watchdog again and again that the relay does not need a restart. Never returns.
pub(super) async fn keep_alive(server: &Server) {
    match watchdog_enabled().filter(|interval| *interval > Duration::ZERO) {
        Some(interval) => watch(interval, || server.is_ready(), || tell(NotifyState::Watchdog)).await,
        None => std::future::pending().await,
    }
}

async fn watch<F>(interval: Duration, check: impl Fn() -> F, ping: impl Fn())
where
    F: Future<Output = Result<(), StoreError>>,
{
    loop {
        match check().await {
            Ok(()) => {}
            // A restart frees no space, and would stop the delivery of what is stored.
            Err(error @ StoreError::Full) => tracing::warn!(%error, "the relay cannot store new messages"),
            Err(error) => {
                tracing::error!(%error, "the service manager is not being notified that the relay is working");
                tokio::time::sleep(interval / RETRIES_PER_INTERVAL).await;
                continue;
            }
        }
        ping();
        tokio::time::sleep(interval / PINGS_PER_INTERVAL).await;
    }
}

fn tell(state: NotifyState<'_>) {
    if let Err(error) = notify(&[state]) {
        tracing::warn!(%error, "the service manager cannot be notified of the relay's state");
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use tokio::time::{Instant, sleep, timeout};

    use super::*;

    const INTERVAL: Duration = Duration::from_secs(60);

    /// Returns the longest time without a ping, for a store that hangs between two seconds after the start.
    async fn longest_silence(from: u64, to: u64) -> Duration {
        let start = Instant::now();
        let (last, longest) = (Cell::new(start), Cell::new(Duration::ZERO));
        let check = || async {
            if !(from..to).contains(&start.elapsed().as_secs()) {
                return Ok(());
            }
            sleep(Duration::from_secs(2)).await;
            Err(StoreError::Closed)
        };
        let ping = || longest.set(longest.get().max(last.replace(Instant::now()).elapsed()));
        timeout(INTERVAL * 5, watch(INTERVAL, check, ping)).await.unwrap_err();
        longest.get()
    }

    #[tokio::test(start_paused = true)]
    async fn the_watchdog_spares_a_relay_that_is_healthy_again() {
        for from in 1..60 {
            for length in [1, 5, 20, 45] {
                let silence = longest_silence(from, from + length).await;
                assert!(silence < INTERVAL, "{silence:?} for {length} s from second {from}");
            }
        }
        assert!(longest_silence(1, 100).await > INTERVAL, "a relay that hangs is restarted");
    }
}
