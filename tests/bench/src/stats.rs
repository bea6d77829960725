//! Tracking of messages from sender to receiver: latency, loss, duplicates and order.

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt;
use std::time::{Duration, Instant};

use bytes::Bytes;

/// Delivery statistics.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    /// Messages that arrived.
    pub(crate) delivered: u64,
    /// Messages that were sent and did not arrive.
    pub(crate) lost: u64,
    /// Repeated arrivals of a message.
    pub(crate) duplicated: u64,
    /// Messages that arrived after a later one.
    pub(crate) reordered: u64,
    /// Latencies of the messages that arrived during the measurement.
    pub(crate) latencies: Vec<Duration>,
}

/// A message was lost, duplicated or reordered, and the run cannot continue.
#[derive(Debug)]
pub(crate) struct DeliveryError(pub(crate) String);

impl fmt::Display for DeliveryError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a message was lost, duplicated or reordered: {}", self.0)
    }
}

impl Error for DeliveryError {}

/// Returns a percentile of the latencies, in milliseconds.
pub(crate) fn percentile_ms(latencies: &mut [Duration], percent: usize) -> Option<f64> {
    let rank = (latencies.len() * percent).div_ceil(100).max(1) - 1;
    if rank >= latencies.len() {
        return None;
    }
    let (_, latency, _) = latencies.select_nth_unstable(rank);
    Some(latency.as_secs_f64() * 1000.0)
}

/// Returns the median: the middle value, or the mean of the two middle values.
pub(crate) fn median(values: impl IntoIterator<Item = f64>) -> f64 {
    let mut values: Vec<f64> = values.into_iter().collect();
    values.sort_by(f64::total_cmp);
    let (low, high) = (values.get(values.len().saturating_sub(1) / 2), values.get(values.len() / 2));
    low.zip(high).map_or(f64::NAN, |(low, high)| f64::midpoint(*low, *high))
}

/// Rounds a figure to `digits` decimals. More would claim a precision that no run has.
pub(crate) fn rounded(value: f64, digits: i32) -> Option<f64> {
    let scale = 10f64.powi(digits);
    value.is_finite().then(|| (value * scale).round() / scale)
}

impl Tally {
    /// Adds the counts of another one.
    pub(crate) fn add(&mut self, other: Self) {
        self.delivered += other.delivered;
        self.lost += other.lost;
        self.duplicated += other.duplicated;
        self.reordered += other.reordered;
        self.latencies.extend(other.latencies);
    }

    /// Returns a percentile of the latencies, in milliseconds.
    pub(crate) fn percentile_ms(&mut self, percent: usize) -> Option<f64> {
        percentile_ms(&mut self.latencies, percent)
    }
}

/// Messages on their way from one sender to one receiver.
///
/// The encrypted bodies are prepared in advance and sent in rotation. A relay cannot notice this,
/// and the receiver recognises each message by its bytes. There must be more than twice as many
/// bodies as unanswered messages. Otherwise a missing or duplicated message could be confused with
/// the same body of another round.
#[derive(Debug)]
pub(crate) struct DeliveryTracker {
    bodies: Vec<Bytes>,
    sent_at: Vec<Instant>,
    sent: u64,
    /// Number of the message that should arrive next, from 0.
    next: u64,
    missing: BTreeSet<u64>,
    tally: Tally,
}

/// The received body is not one that this sender has sent.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct UnknownMessage;

impl DeliveryTracker {
    /// Tracks messages with these bodies.
    pub(crate) fn new(bodies: Vec<Bytes>) -> Self {
        let sent_at = vec![Instant::now(); bodies.len()];
        Self { bodies, sent_at, sent: 0, next: 0, missing: BTreeSet::new(), tally: Tally::default() }
    }

    /// Returns the next body to send, and records the time.
    pub(crate) fn send(&mut self, now: Instant) -> Bytes {
        let place = self.place(self.sent);
        self.sent_at[place] = now;
        self.sent += 1;
        self.bodies[place].clone()
    }

    /// Returns the number of messages that were sent.
    pub(crate) fn sent(&self) -> u64 {
        self.sent
    }

    /// Returns the number of messages that have not arrived yet.
    pub(crate) fn outstanding(&self) -> u64 {
        self.sent - self.tally.delivered
    }

    /// Records an arrival. Returns the latency, or `None` for a duplicate.
    pub(crate) fn arrive(&mut self, body: &[u8], now: Instant) -> Result<Option<Duration>, UnknownMessage> {
        let mut number = self.next;
        if self.bodies[self.place(number)] != body {
            let place = self.bodies.iter().position(|known| known == body).ok_or(UnknownMessage)?;
            number = self.ahead(place);
        }
        if number >= self.sent {
            return self.arrive_again(number, now);
        }
        // The skipped messages may still arrive late.
        self.missing.extend(self.next..number);
        self.next = number + 1;
        Ok(Some(self.deliver(number, now)))
    }

    /// Ends the tracking. Messages that are still missing are lost.
    pub(crate) fn finish(mut self) -> Tally {
        self.tally.lost = self.outstanding();
        self.tally
    }

    /// Adds a latency to the measured ones.
    pub(crate) fn measured(&mut self, latency: Duration) {
        self.tally.latencies.push(latency);
    }

    fn arrive_again(&mut self, number: u64, now: Instant) -> Result<Option<Duration>, UnknownMessage> {
        // No message so far ahead was sent yet, so this is the same body of the previous round.
        let number = number.checked_sub(self.bodies.len() as u64).ok_or(UnknownMessage)?;
        if self.missing.remove(&number) {
            self.tally.reordered += 1;
            return Ok(Some(self.deliver(number, now)));
        }
        self.tally.duplicated += 1;
        Ok(None)
    }

    fn deliver(&mut self, number: u64, now: Instant) -> Duration {
        self.tally.delivered += 1;
        now.saturating_duration_since(self.sent_at[self.place(number)])
    }

    fn place(&self, number: u64) -> usize {
        (number % self.bodies.len() as u64) as usize
    }

    /// Returns the number of the next message whose body has the index `place`.
    fn ahead(&self, place: usize) -> u64 {
        let round = self.bodies.len() as u64;
        self.next + (place as u64 + round - self.next % round) % round
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn track(bodies: u8) -> DeliveryTracker {
        DeliveryTracker::new((0..bodies).map(|body| Bytes::from(vec![body])).collect())
    }

    fn run(track: &mut DeliveryTracker, arrivals: &[u8]) {
        for body in arrivals {
            track.arrive(&[*body], Instant::now()).unwrap();
        }
    }

    fn send(track: &mut DeliveryTracker, count: u64) {
        for _ in 0..count {
            track.send(Instant::now());
        }
    }

    #[test]
    fn in_order_over_several_rounds_nothing_is_amiss() {
        let mut track = track(4);
        for round in 0..10u8 {
            send(&mut track, 1);
            run(&mut track, &[round % 4]);
        }
        assert_eq!(track.finish(), Tally { delivered: 10, ..Tally::default() });
    }

    #[test]
    fn a_message_that_does_not_come_is_lost() {
        let mut track = track(8);
        send(&mut track, 3);
        run(&mut track, &[0, 2]);
        assert_eq!(track.outstanding(), 1);
        let tally = track.finish();
        assert_eq!((tally.delivered, tally.lost, tally.reordered), (2, 1, 0));
    }

    #[test]
    fn a_late_message_is_counted_once() {
        let mut track = track(8);
        send(&mut track, 3);
        run(&mut track, &[0, 2, 1]);
        let tally = track.finish();
        assert_eq!((tally.delivered, tally.lost, tally.reordered, tally.duplicated), (3, 0, 1, 0));
    }

    #[test]
    fn a_repeated_message_is_a_duplicate_in_the_first_round_and_later() {
        let mut track = track(4);
        send(&mut track, 2);
        run(&mut track, &[0, 1, 1, 0]);
        send(&mut track, 3);
        run(&mut track, &[2, 3, 0, 0]);
        let tally = track.finish();
        assert_eq!((tally.delivered, tally.duplicated, tally.lost), (5, 3, 0));
    }

    #[test]
    fn a_message_that_nobody_sent_is_a_stranger() {
        let mut track = track(4);
        send(&mut track, 1);
        assert_eq!(track.arrive(&[9], Instant::now()), Err(UnknownMessage));
        assert_eq!(track.arrive(&[2], Instant::now()), Err(UnknownMessage));
    }

    #[test]
    fn a_median_lies_in_the_middle() {
        assert_eq!(median([3.0, 1.0, 2.0]), 2.0);
        assert_eq!(median([4.0, 1.0, 2.0, 3.0]), 2.5);
        assert!(median([]).is_nan());
    }

    #[test]
    fn percentiles_are_by_nearest_rank() {
        let mut tally =
            Tally { latencies: (1..=100).rev().map(Duration::from_millis).collect(), ..Tally::default() };
        assert_eq!(tally.percentile_ms(50), Some(50.0));
        assert_eq!(tally.percentile_ms(99), Some(99.0));
        assert_eq!(Tally::default().percentile_ms(50), None);
    }
}
