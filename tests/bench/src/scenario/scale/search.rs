//! The search for the highest rate at which nothing grows.

use std::time::Duration;

use crate::mix::{ONLINE_SHARE, Turn};
use crate::stats::percentile_ms;

/// The lowest rate that is tried, in messages per second.
const MIN_RATE: u32 = 10;
/// Factor between two rates until one has held and one has failed. Much more overload would end leases.
const STRIDE: f64 = 1.6;
/// Ratio of the rate that has failed to the one that has held, at which the search ends.
const PRECISION: f64 = 1.07;
/// Maximum 95th percentile of the latency, in milliseconds. A cap stops each process on the way for up to 100 ms at a time.
const MAX_P95_MS: f64 = 1_500.0;
/// Maximum growth of the mean latency, in seconds per second. It is about the share by which the load may exceed the capacity.
const MAX_GROWTH: f64 = 0.08;
/// Maximum time for a login or a commit.
const MAX_ACTION: Duration = Duration::from_secs(3);
/// Minimum share of the receipts that arrive. Some are always merged, or are for people who have left.
const MIN_RECEIPTS: f64 = 0.8;

/// The highest rate that has held, and the lowest that has failed.
#[derive(Debug, Default)]
pub(super) struct Search {
    pub(super) held: Option<u32>,
    pub(super) failed: Option<u32>,
}

/// What shows whether a relay keeps up.
#[derive(Debug, Clone, Copy)]
pub(super) struct Symptoms {
    /// Messages that should have been sent, on average.
    offered: f64,
    sent: f64,
    /// Messages that connected people have received.
    arrived: f64,
    pub(super) p50_ms: f64,
    pub(super) p95_ms: f64,
    /// Growth of the mean latency, in seconds per second.
    pub(super) growth: f64,
    pub(super) slowest_action: Duration,
    /// Share of the receipts that have arrived.
    pub(super) receipts: f64,
}

impl Search {
    /// Returns the next rate to try, unless the search is over.
    pub(super) fn next_rate(&self, guess: f64) -> Option<u32> {
        let rate = match (self.held.map(f64::from), self.failed.map(f64::from)) {
            (None, None) => guess,
            (Some(held), None) => held * STRIDE,
            (None, Some(failed)) => failed / STRIDE,
            (Some(held), Some(failed)) if failed > held * PRECISION => (held * failed).sqrt(),
            (Some(_), Some(_)) => return None,
        };
        let rate = Some((rate.round() as u32).max(MIN_RATE));
        rate.filter(|_| rate != self.held && rate != self.failed)
    }
}

impl Symptoms {
    pub(super) fn of(turn: &mut Turn, rate: u32, time: Duration) -> Self {
        let seconds = time.as_secs_f64();
        let mean = |half: &[Duration]| half.iter().sum::<Duration>().as_secs_f64() / half.len().max(1) as f64;
        // Before the percentiles, which change the order.
        let (early, late) = turn.latencies.split_at(turn.latencies.len() / 2);
        let growth = (mean(late) - mean(early)) / (seconds / 2.0);
        Self {
            offered: f64::from(rate) * seconds,
            sent: turn.sent_per_s * seconds,
            arrived: turn.latencies.len() as f64,
            p50_ms: percentile_ms(&mut turn.latencies, 50).unwrap_or(f64::INFINITY),
            p95_ms: percentile_ms(&mut turn.latencies, 95).unwrap_or(f64::INFINITY),
            growth,
            slowest_action: turn.slowest_action,
            receipts: turn.receipts_arrived / turn.receipts_sent,
        }
    }

    /// Returns why the rate is too high, if it is.
    pub(super) fn fault(&self) -> Option<&'static str> {
        // Times and senders are random, so a count may be three standard deviations lower by chance.
        let falls_short = |count: f64, expected: f64| count < 0.95 * expected - 3.0 * expected.sqrt();
        let faults = [
            (falls_short(self.sent, self.offered), "the generator falls behind"),
            (falls_short(self.arrived, self.sent * ONLINE_SHARE), "deliveries fall behind"),
            (self.growth > MAX_GROWTH, "the latency grows"),
            (self.p95_ms > MAX_P95_MS, "the latency is too high"),
            (self.slowest_action > MAX_ACTION, "logins or commits wait"),
            (self.receipts < MIN_RECEIPTS, "receipts are merged or late"),
        ];
        faults.into_iter().find_map(|(is_found, fault)| is_found.then_some(fault))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn search(capacity: u32) -> Search {
        let mut search = Search::default();
        while let Some(rate) = search.next_rate(100.0) {
            *(if rate <= capacity { &mut search.held } else { &mut search.failed }) = Some(rate);
        }
        search
    }

    #[test]
    fn the_search_ends_just_below_the_capacity() {
        for capacity in MIN_RATE..3_000 {
            let held = search(capacity).held.unwrap();
            assert!(
                held <= capacity && f64::from(held) * PRECISION >= f64::from(capacity),
                "{held} of {capacity}"
            );
        }
        assert_eq!(search(MIN_RATE - 1).held, None);
    }

    #[test]
    fn a_rate_fails_if_the_latency_grows_or_messages_or_receipts_are_missing() {
        let fault = |messages: u64, growth_ms: u64, receipts_arrived: f64| {
            let mut turn = Turn {
                sent_per_s: 100.0,
                delivered_per_s: 100.0,
                server_cpu_us: 0.0,
                database_cpu_us: 0.0,
                statements: None,
                receipts_sent: 1.6,
                receipts_arrived,
                typing_arrived: 0.8,
                resident_kib: 0,
                slowest_action: Duration::ZERO,
                latencies: (0..messages)
                    .map(|index| Duration::from_millis(200 + index * growth_ms))
                    .collect(),
            };
            Symptoms::of(&mut turn, 100, Duration::from_secs(5)).fault()
        };
        assert_eq!(fault(390, 0, 1.5), None);
        assert_eq!(fault(390, 2, 1.5), Some("the latency grows"));
        assert_eq!(fault(250, 0, 1.5), Some("deliveries fall behind"));
        assert_eq!(fault(390, 0, 1.0), Some("receipts are merged or late"));
    }
}
