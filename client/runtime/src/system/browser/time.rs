//! Clocks and timers.

use std::pin::pin;
use std::time::Duration;

use futures::future::{Either, select};
use futures_timer::Delay;
use tokio::sync::Notify;
pub use web_time::{Instant, SystemTime};

/// Maximum time of one timer. A browser runs a timer of more than 24 days at once.
const MAX_DELAY: Duration = Duration::from_secs(24 * 60 * 60);
/// A browser cuts the time of a timer to whole milliseconds.
const ROUNDING: Duration = Duration::from_millis(1);

static RESUMED: Notify = Notify::const_new();

/// The time was over before the future was ready.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("the time is over")]
pub struct Elapsed;

/// Waits for a time, from this call on.
pub fn sleep(time: Duration) -> impl Future<Output = ()> {
    let deadline = Instant::now().checked_add(time);
    async move {
        match deadline {
            Some(deadline) => sleep_until(deadline).await,
            None => std::future::pending().await,
        }
    }
}

/// Waits until an instant.
pub async fn sleep_until(deadline: Instant) {
    while let Some(left) = deadline.checked_duration_since(Instant::now()).filter(|left| !left.is_zero()) {
        Delay::new(left.min(MAX_DELAY) + ROUNDING).await;
    }
}

/// Waits for a future, at most for a time.
pub fn timeout<F: Future>(time: Duration, future: F) -> impl Future<Output = Result<F::Output, Elapsed>> {
    before(sleep(time), Box::pin(future))
}

/// Waits for a future, at most until an instant.
pub fn timeout_at<F: Future>(
    deadline: Instant,
    future: F,
) -> impl Future<Output = Result<F::Output, Elapsed>> {
    before(sleep_until(deadline), Box::pin(future))
}

async fn before<F: Future + Unpin>(end: impl Future<Output = ()>, future: F) -> Result<F::Output, Elapsed> {
    match select(future, pin!(end)).await {
        Either::Left((output, _)) => Ok(output),
        Either::Right(_) => Err(Elapsed),
    }
}

/// Waits until the network has changed, or the worker runs again after it was frozen.
pub async fn resumed() {
    RESUMED.notified().await;
}

/// Reports what [`resumed`] waits for.
pub fn resume() {
    RESUMED.notify_waiters();
}
