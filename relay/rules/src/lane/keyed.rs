//! Origin side of a lane whose items have keys: only the latest item of each key waits, and the
//! destination has no cursor.
//!
//! A position is valid only within one stream. An item gets it when it is sent, and a new stream
//! assigns positions again. So an item may arrive twice, which has no effect, because the highest
//! version wins.

use std::collections::VecDeque;

use posthouse_spec::{Incarnation, LaneSeq, SlotChange};

/// State of a lane, kept in memory only.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyedLane {
    incarnation: Incarnation,
    oldest: LaneSeq,
    /// The changes of the items that were sent. Items are sent in this order.
    sent: VecDeque<SlotChange>,
}

impl KeyedLane {
    /// Creates a lane on which nothing was sent.
    #[must_use]
    pub const fn begin(incarnation: Incarnation) -> Self {
        Self { incarnation, oldest: LaneSeq(1), sent: VecDeque::new() }
    }

    /// Returns the incarnation of the lane.
    #[must_use]
    pub const fn incarnation(&self) -> Incarnation {
        self.incarnation
    }

    /// Returns the oldest position that is not acknowledged.
    #[must_use]
    pub const fn oldest(&self) -> LaneSeq {
        self.oldest
    }

    /// Returns the position of the next item.
    #[must_use]
    pub fn next(&self) -> LaneSeq {
        LaneSeq(self.oldest.0 + self.sent.len() as u64)
    }

    /// Returns the change up to which everything was sent.
    #[must_use]
    pub fn through(&self) -> SlotChange {
        self.sent.back().copied().unwrap_or_default()
    }

    /// Resumes at a position: the items from there on are sent again. Returns `false` if there is
    /// no such position.
    pub fn rewind_to(&mut self, position: LaneSeq) -> bool {
        let Some(kept) = position.0.checked_sub(self.oldest.0).and_then(|kept| usize::try_from(kept).ok())
        else {
            return false;
        };
        let known = kept <= self.sent.len();
        self.sent.truncate(kept);
        known
    }

    /// Records an item as sent. Returns its position.
    pub fn send(&mut self, sent: SlotChange) -> LaneSeq {
        let position = self.next();
        self.sent.push_back(sent);
        position
    }

    /// Handles an acknowledgement of everything before `next`. Returns the change up to which no item waits
    /// any more, if the acknowledgement is new.
    pub fn acknowledge(&mut self, incarnation: Incarnation, next: LaneSeq) -> Option<SlotChange> {
        if incarnation != self.incarnation || next > self.next() || next <= self.oldest {
            return None;
        }
        let count = usize::try_from(next.0 - self.oldest.0).unwrap_or(usize::MAX).min(self.sent.len());
        self.oldest = next;
        self.sent.drain(..count).next_back()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INCARNATION: Incarnation = Incarnation::new([1; 16]);

    #[test]
    fn acknowledged_items_are_returned_once() {
        let mut lane = KeyedLane::begin(INCARNATION);
        assert_eq!((lane.send(SlotChange(5)), lane.send(SlotChange(9))), (LaneSeq(1), LaneSeq(2)));
        assert_eq!(lane.through(), SlotChange(9));
        assert_eq!(lane.acknowledge(Incarnation::new([2; 16]), LaneSeq(2)), None);
        assert_eq!(lane.acknowledge(INCARNATION, LaneSeq(4)), None);
        assert_eq!(lane.acknowledge(INCARNATION, LaneSeq(2)), Some(SlotChange(5)));
        assert_eq!(lane.acknowledge(INCARNATION, LaneSeq(2)), None);
        assert_eq!((lane.oldest(), lane.next()), (LaneSeq(2), LaneSeq(3)));
    }

    #[test]
    fn a_new_stream_continues_after_the_last_acknowledgement() {
        let mut lane = KeyedLane::begin(INCARNATION);
        for change in 1..=3 {
            lane.send(SlotChange(change));
        }
        lane.acknowledge(INCARNATION, LaneSeq(2));
        assert!(!lane.rewind_to(LaneSeq(1)) && lane.rewind_to(LaneSeq(2)));
        assert_eq!((lane.next(), lane.through()), (LaneSeq(2), SlotChange(0)));
        assert_eq!(lane.send(SlotChange(4)), LaneSeq(2));
        assert!(!lane.rewind_to(LaneSeq(9)));
    }
}
