//! Rate limits for one remote relay: token buckets for the items on its lanes and for its requests.
//!
//! A bucket holds the tokens of at least one second and refills evenly. Items on a lane are charged
//! after they were read. If the bucket is overdrawn, the receiver pauses, and the sender stops when
//! its credit runs out; nothing is lost and no rule is broken. A request that finds an empty bucket
//! waits, as long as no more requests wait than an honest relay sends at once. Further requests are
//! refused ([`PeerRule::TooFast`](posthouse_spec::peer::hello::PeerRule::TooFast)).
//!
//! This module is sans-IO: the caller passes the time.

use posthouse_spec::Millis;
use posthouse_spec::envelope::LaneClass;

use crate::rate_limit::{Rate, TokenBucket};

/// Default limit for messages from one relay, per second. It is far above what a relay can store.
pub const MESSAGES_PER_SECOND: u64 = 100_000;
/// Default limit for bytes on each lane, per second.
pub const BYTES_PER_SECOND: u64 = 256 * 1024 * 1024;
/// Default limit for requests of each kind, per second.
pub const REQUESTS_PER_SECOND: u64 = 200;
/// Default limit for connections from one address, per minute.
pub const CONNECTIONS_PER_MINUTE: u64 = 120;
/// Limit for items on the control lane (commits, Welcomes and similar), per second.
const CONTROL_PER_SECOND: u64 = 2_000;
/// Limits for items on the slots lane and on the media lane, per second.
const SLOTS_PER_SECOND: u64 = 20_000;
const MEDIA_PER_SECOND: u64 = 2_000;
/// Limit for envelopes on one lane, per second, regardless of their content: each has a signature
/// to verify.
const ENVELOPES_PER_SECOND: u64 = 4_000;
/// Limit for hellos, per second, and their burst.
const HELLOS_PER_SECOND: u64 = 5;
const HELLO_BURST: u64 = 30;
/// Limit for ephemerals, per second, and their burst. Further ones are dropped.
const EPHEMERALS_PER_SECOND: u64 = 500;
/// Maximum number of requests that wait for tokens. A relay sends at most 16 at once.
const MAX_WAITING_REQUESTS: u64 = 20;
/// Limits that the operator can configure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeerLimits {
    /// Messages that one relay may send per second.
    pub messages_per_second: u64,
    /// Bytes that one relay may send on each lane per second.
    pub bytes_per_second: u64,
    /// Requests of each kind that one relay may send per second. The burst is twice as large.
    pub requests_per_second: u64,
    /// Connections that one public address may open per minute, and at once.
    pub connections_per_minute: u64,
}

impl Default for PeerLimits {
    fn default() -> Self {
        Self {
            messages_per_second: MESSAGES_PER_SECOND,
            bytes_per_second: BYTES_PER_SECOND,
            requests_per_second: REQUESTS_PER_SECOND,
            connections_per_minute: CONNECTIONS_PER_MINUTE,
        }
    }
}

impl PeerLimits {
    fn item_rate(&self, class: LaneClass) -> Rate {
        let per_second = match class {
            LaneClass::Control => CONTROL_PER_SECOND,
            LaneClass::Messages => self.messages_per_second,
            LaneClass::Slots => SLOTS_PER_SECOND,
            LaneClass::Media => MEDIA_PER_SECOND,
        };
        Rate::per_second(per_second)
    }

    fn request_rate(&self, kind: RequestKind) -> Rate {
        match kind {
            RequestKind::Hello => Rate::per_second(HELLOS_PER_SECOND).with_burst(HELLO_BURST),
            RequestKind::Ephemeral => Rate::per_second(EPHEMERALS_PER_SECOND),
            RequestKind::Room | RequestKind::Keys | RequestKind::Mailbag | RequestKind::Blob => {
                Rate::per_second(self.requests_per_second)
                    .with_burst(self.requests_per_second.saturating_mul(2))
            }
        }
    }
}

/// Kind of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestKind {
    /// Hello.
    Hello,
    /// Request about a room.
    Room,
    /// Request for accounts or key packages.
    Keys,
    /// Request to a holder of mailbags.
    Mailbag,
    /// Request for a chunk of a blob.
    Blob,
    /// Ephemeral, such as a typing notification. It has no answer.
    Ephemeral,
}

/// Remaining budget of one relay. Its size is constant.
#[derive(Debug, Clone)]
pub struct Budget {
    limits: PeerLimits,
    lanes: [LaneBuckets; 4],
    requests: [TokenBucket; 6],
}

#[derive(Debug, Clone, Copy, Default)]
struct LaneBuckets {
    items: TokenBucket,
    bytes: TokenBucket,
    envelopes: TokenBucket,
}

impl Budget {
    /// Creates a full budget.
    #[must_use]
    pub fn new(limits: PeerLimits) -> Self {
        Self { limits, lanes: Default::default(), requests: Default::default() }
    }

    /// Charges an envelope that was received on a lane. Returns the time after which the next one
    /// may be read, milliseconds.
    pub fn handle_envelope(&mut self, class: LaneClass, items: u64, bytes: u64, now: Millis) -> u64 {
        let of_bytes = Rate::per_second(self.limits.bytes_per_second);
        let of_envelopes = Rate::per_second(ENVELOPES_PER_SECOND);
        let lane = match class {
            LaneClass::Control => &mut self.lanes[0],
            LaneClass::Messages => &mut self.lanes[1],
            LaneClass::Slots => &mut self.lanes[2],
            LaneClass::Media => &mut self.lanes[3],
        };
        let items = lane.items.charge(self.limits.item_rate(class), items, now);
        let bytes = lane.bytes.charge(of_bytes, bytes, now);
        items.max(bytes).max(lane.envelopes.charge(of_envelopes, 1, now))
    }

    /// Charges a request. Returns the time after which it may be answered, milliseconds.
    ///
    /// # Errors
    /// More requests wait than an honest relay sends at once. The value is the time after which the
    /// request may be sent again, milliseconds.
    pub fn handle_request(&mut self, kind: RequestKind, now: Millis) -> Result<u64, u64> {
        let rate = self.limits.request_rate(kind);
        let (bucket, waiting) = match kind {
            RequestKind::Hello => (&mut self.requests[0], 0),
            RequestKind::Room => (&mut self.requests[1], MAX_WAITING_REQUESTS),
            RequestKind::Keys => (&mut self.requests[2], MAX_WAITING_REQUESTS),
            RequestKind::Mailbag => (&mut self.requests[3], MAX_WAITING_REQUESTS),
            RequestKind::Ephemeral => (&mut self.requests[4], 0),
            RequestKind::Blob => (&mut self.requests[5], MAX_WAITING_REQUESTS),
        };
        bucket.take(rate.with_burst(rate.burst().saturating_add(waiting)), 1, now)?;
        Ok(bucket.charge(rate, 0, now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Millis = Millis(1_000_000);

    #[test]
    fn honest_load_never_waits() {
        let mut budget = Budget::new(PeerLimits::default());
        // Far above the highest load measured from one relay: 64,000 messages and 64 MiB per
        // second, for a minute.
        let waits = (0..60_000_u64)
            .step_by(4)
            .map(|ms| budget.handle_envelope(LaneClass::Messages, 256, 256 * 1024, NOW.after(ms)));
        assert_eq!(waits.max(), Some(0));
    }

    #[test]
    fn a_lane_that_brings_too_much_is_read_later_and_holds_up_no_other() {
        let mut budget = Budget::new(PeerLimits { messages_per_second: 1_000, ..PeerLimits::default() });
        assert_eq!(budget.handle_envelope(LaneClass::Messages, 1_000, 1, NOW), 0);
        assert_eq!(budget.handle_envelope(LaneClass::Messages, 500, 1, NOW), 500);
        assert_eq!(budget.handle_envelope(LaneClass::Control, 500, 1, NOW), 0);
        assert_eq!(budget.handle_envelope(LaneClass::Messages, 0, 1, NOW.after(500)), 0);
    }

    #[test]
    fn requests_at_an_honest_rate_wait_and_faster_ones_are_refused() {
        let mut budget = Budget::new(PeerLimits { requests_per_second: 100, ..PeerLimits::default() });
        for _ in 0..200 {
            assert_eq!(budget.handle_request(RequestKind::Room, NOW), Ok(0));
        }
        for nth in 1..=MAX_WAITING_REQUESTS {
            assert_eq!(budget.handle_request(RequestKind::Room, NOW), Ok(nth * 10));
        }
        assert_eq!(budget.handle_request(RequestKind::Room, NOW), Err(10));
        assert_eq!(budget.handle_request(RequestKind::Keys, NOW), Ok(0), "each kind has its own");
        assert_eq!(budget.handle_request(RequestKind::Room, NOW.after(10)), Ok(MAX_WAITING_REQUESTS * 10));
    }
}
