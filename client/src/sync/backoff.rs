//! Retry decisions and delays. The delays grow exponentially and are randomised.

use std::time::Duration;

use posthouse_spec::backoff::{exponential, jitter};
use posthouse_spec::client::Refusal;

use crate::error::ClientError;

/// Maximum delay, milliseconds.
const MAX_DELAY_MS: u64 = 30_000;

/// Growing delay between attempts.
pub(super) struct Backoff {
    first_ms: u64,
    /// Number of failures after which the delay doubles.
    step: u32,
    failures: u32,
}

impl Backoff {
    /// Creates the delay between connections: 250 ms to 30 s.
    pub(super) fn connection() -> Self {
        Self { first_ms: 250, step: 1, failures: 0 }
    }

    /// Creates the delay between passes with temporary errors: 1 s to 30 s.
    pub(super) fn work() -> Self {
        Self { first_ms: 1_000, step: 1, failures: 0 }
    }

    /// Creates the delay between looks for another device: 1 s to 30 s, within six minutes. Both devices wait in turn, several
    /// times, so delays that doubled each time would multiply.
    pub(super) fn other_device() -> Self {
        Self { step: 16, ..Self::work() }
    }

    /// Resets the delay after a success.
    pub(super) fn reset(&mut self) {
        self.failures = 0;
    }

    /// Keeps the next delay at most eight times the first one.
    pub(super) fn hurry(&mut self) {
        self.failures = self.failures.min(3 * self.step);
    }

    /// Returns the next delay after a failure.
    pub(super) fn next(&mut self) -> Duration {
        let max = exponential(self.first_ms, MAX_DELAY_MS, (self.failures / self.step).into());
        self.failures = self.failures.saturating_add(1);
        Duration::from_millis(jitter(max, rand::random()))
    }
}

/// Returns true if a new connection would fail in the same way.
pub(super) fn is_final(error: &ClientError) -> bool {
    match error {
        ClientError::Vault(_) | ClientError::OtherRelay { .. } | ClientError::UntrustedRelay { .. } => true,
        ClientError::Refused { reason, .. } => matches!(
            reason,
            Refusal::RolledBack
                | Refusal::DeviceRevoked
                | Refusal::Superseded
                | Refusal::Version
                | Refusal::UnknownAccount
                | Refusal::AccountDeleted
                | Refusal::InvalidSignature
                | Refusal::NumberReused
        ),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_device_is_noticed_soon_after_a_minute_and_asked_rarely_after_ten() {
        let (mut backoff, mut waited) = (Backoff::other_device(), Duration::ZERO);
        while waited.as_secs() < 600 {
            let delay = backoff.next();
            assert!(waited.as_secs() >= 56 || delay <= Duration::from_secs(4), "{delay:?} after {waited:?}");
            waited += delay;
        }
        assert!(backoff.next().as_secs() >= 15);
    }

    #[test]
    fn the_delay_grows_to_its_maximum_and_starts_over_after_a_success() {
        let mut backoff = Backoff::connection();
        let delays: Vec<Duration> = (0..9).map(|_| backoff.next()).collect();
        assert!((125..=250).contains(&delays[0].as_millis()), "{delays:?}");
        assert!((15_000..=30_000).contains(&delays[8].as_millis()), "{delays:?}");
        backoff.hurry();
        assert!((1_000..=2_000).contains(&backoff.next().as_millis()));
        backoff.reset();
        assert!(backoff.next().as_millis() <= 250);
    }
}
