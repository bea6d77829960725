//! Decides when the writer waits for more jobs before it commits.
//!
//! A commit costs about as much as thirty messages in it. When many people write, a fast disk would commit each message alone, so
//! the writer leaves a few milliseconds between small commits. It never does that for a few devices: one that waits for each answer
//! before it sends again, as a bot may, would only be slowed down.
//!
//! Time is an argument.

use std::time::{Duration, Instant};

use posthouse_relay_rules::mailbox::MailboxKey;

use crate::maps::HashSet;

/// Minimum time from the start of one small commit to that of the next, while many devices are active.
const INTERVAL: Duration = Duration::from_millis(5);
/// Number of operations from which a commit is not small.
const LARGE_BATCH: usize = 32;
/// Number of devices that count as many, if they all have jobs within [`PERIOD`].
const MANY_DEVICES: usize = 256;
const PERIOD: Duration = Duration::from_secs(1);

/// The recent activity of devices.
#[derive(Debug, Default)]
pub(crate) struct Pace {
    devices: HashSet<MailboxKey>,
    /// When `devices` was last empty.
    counting_since: Option<Instant>,
    busy_until: Option<Instant>,
    last_commit: Option<Instant>,
}

impl Pace {
    /// Records that a device has a job.
    pub(crate) fn handle_job(&mut self, who: MailboxKey, now: Instant) {
        if self.counting_since.is_none_or(|since| now > since + PERIOD) {
            self.devices.clear();
            self.counting_since = Some(now);
        }
        self.devices.insert(who);
        if self.devices.len() >= MANY_DEVICES {
            (self.counting_since, self.busy_until) = (None, Some(now + PERIOD));
        }
    }

    /// Records the start of a transaction that has written to the disk.
    pub(crate) fn handle_commit(&mut self, begun: Instant) {
        self.last_commit = Some(begun);
    }

    /// Returns the time until which a batch with this number of operations waits, if it does.
    pub(crate) fn wait_until(&self, operations: usize, now: Instant) -> Option<Instant> {
        let is_busy = self.busy_until.is_some_and(|until| now < until);
        let next = self.last_commit? + INTERVAL;
        (is_busy && operations < LARGE_BATCH && now < next).then_some(next)
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::{AccountId, DeviceId};

    use super::*;

    /// Lets `devices` take turns for two seconds, with one job and one commit in each millisecond.
    fn after_turns(devices: u32) -> (Pace, Instant) {
        let (mut pace, mut now) = (Pace::default(), Instant::now());
        for turn in 0..2_000 {
            let mut id = [0; 32];
            id[..4].copy_from_slice(&(turn % devices).to_le_bytes());
            now += Duration::from_millis(1);
            pace.handle_job(MailboxKey { account: AccountId::new(id), device: DeviceId::new(id) }, now);
            pace.handle_commit(now);
        }
        (pace, now)
    }

    #[test]
    fn a_few_devices_never_wait() {
        let (pace, now) = after_turns(100);
        assert_eq!(pace.wait_until(1, now), None);
    }

    #[test]
    fn small_batches_of_many_devices_wait_until_it_is_quiet_again() {
        let (mut pace, now) = after_turns(1_000);
        assert_eq!(pace.wait_until(1, now), Some(now + INTERVAL));
        assert_eq!(pace.wait_until(LARGE_BATCH, now), None);
        assert_eq!(pace.wait_until(1, now + INTERVAL), None);
        pace.handle_commit(now + PERIOD);
        assert_eq!(pace.wait_until(1, now + PERIOD), None);
    }
}
