//! Decides when a silent connection is pinged, and when it counts as dead.

use std::time::Duration;

use posthouse_runtime::time::Instant;

/// Silence after which a ping is sent.
pub(super) const PING_AFTER: Duration = Duration::from_secs(10);
/// Silence after which the connection is closed.
const MAX_SILENCE: Duration = Duration::from_secs(30);
/// Silence after which a ping is sent during a call.
const CALL_PING_AFTER: Duration = Duration::from_secs(2);
/// Time for the answer to a ping during a call. A change of network kills this connection together with the call's links, and it has to
/// be back when the browser gives those up, after about 9 s.
const CALL_ANSWER_TIMEOUT: Duration = Duration::from_secs(4);

/// The signs of life of one connection.
pub(super) struct Liveness {
    /// When the last frame arrived.
    pub(super) heard: Instant,
    /// When a ping was sent, if one has been sent since.
    pub(super) pinged: Option<Instant>,
}

impl Liveness {
    /// Returns the state of a connection on which a frame has just arrived.
    pub(super) fn heard_now() -> Self {
        Self { heard: Instant::now(), pinged: None }
    }

    /// Returns when a ping is due or, after a ping, when the connection counts as dead.
    pub(super) fn deadline(&self, is_in_call: bool) -> Instant {
        match (self.pinged, is_in_call) {
            (None, false) => self.heard + PING_AFTER,
            (None, true) => self.heard + CALL_PING_AFTER,
            (Some(_), false) => self.heard + MAX_SILENCE,
            (Some(pinged), true) => pinged + CALL_ANSWER_TIMEOUT,
        }
    }

    /// Checks whether the relay has been silent for too long.
    pub(super) fn is_dead(&self, is_in_call: bool, now: Instant) -> bool {
        now >= self.heard + MAX_SILENCE || self.pinged.is_some() && now >= self.deadline(is_in_call)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_call_that_begins_after_a_long_silence_waits_for_the_answer_to_its_ping() {
        let mut liveness = Liveness::heard_now();
        let heard = liveness.heard;
        let at = |seconds| heard + Duration::from_secs(seconds);
        assert!(liveness.deadline(true) < at(9) && !liveness.is_dead(true, at(9)));
        liveness.pinged = Some(at(9));
        assert!(!liveness.is_dead(true, at(12)) && liveness.is_dead(true, at(13)));
        assert!(!liveness.is_dead(false, at(29)) && liveness.is_dead(false, at(30)));
    }
}
