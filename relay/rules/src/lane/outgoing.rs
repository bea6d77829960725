//! Origin side of a lane: positions and acknowledgements.

use posthouse_spec::{Incarnation, LaneSeq};

/// State of an outgoing lane. The items from `acked` up to, but not including, `next` are waiting.
///
/// These fields must be durable: `incarnation`, `next` and `acked`, in the transaction that adds an
/// item or deletes acknowledged ones; and `sending`, before the first item since a start is sent.
/// Changes of `handed` between two starts are kept in memory only. [`Ledger::restarted`] returns
/// its value after a start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ledger {
    /// Incarnation of the lane. Positions of different incarnations are unrelated.
    pub incarnation: Incarnation,
    /// Position of the next new item.
    pub next: LaneSeq,
    /// Oldest position that is not acknowledged.
    pub acked: LaneSeq,
    /// Position from which on no item has ever been sent. A destination that expects a later one
    /// knows more than this relay, so this relay was restored from a copy.
    pub handed: LaneSeq,
    /// Whether anything has been sent since the last start.
    pub sending: bool,
}

/// Effect of an acknowledgement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Acknowledged {
    /// A range of items was acknowledged and may be deleted.
    Advanced {
        /// First position of the range.
        from: LaneSeq,
        /// Position after the range.
        to: LaneSeq,
    },
    /// It repeats an earlier one.
    Repeat,
    /// It belongs to another incarnation, or acknowledges positions that do not exist. It is
    /// ignored.
    Stray,
}

impl Ledger {
    /// Creates a lane in its first incarnation.
    #[must_use]
    pub const fn begin(incarnation: Incarnation) -> Self {
        Self { incarnation, next: LaneSeq(1), acked: LaneSeq(1), handed: LaneSeq(1), sending: false }
    }

    /// Returns the state after a start.
    ///
    /// How much was sent before the start is not stored. The upper bound is everything that had a
    /// position then, if anything was sent since the start before. New items are certainly unsent.
    /// So a restored copy of the store is recognised even if new items have the same positions as
    /// lost ones, and however often the relay is restarted before it reaches the other one.
    #[must_use]
    pub const fn restarted(self) -> Self {
        let handed = if self.sending { self.next } else { self.handed };
        Self { handed, sending: false, ..self }
    }

    /// Assigns a position to the next item.
    pub fn number(&mut self) -> LaneSeq {
        let given = self.next;
        self.next = given.next();
        given
    }

    /// Returns the number of waiting items.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.next.0.saturating_sub(self.acked.0)
    }

    /// Records that everything before `next` was sent.
    pub fn hand_out(&mut self, next: LaneSeq) {
        self.sending = true;
        self.handed = self.handed.max(next);
    }

    /// Handles an acknowledgement: everything before `next` is durable at the destination. The
    /// items may be deleted only when this change is durable.
    pub fn acknowledge(&mut self, incarnation: Incarnation, next: LaneSeq) -> Acknowledged {
        if incarnation != self.incarnation || next > self.next {
            return Acknowledged::Stray;
        }
        if next <= self.acked {
            return Acknowledged::Repeat;
        }
        let from = std::mem::replace(&mut self.acked, next);
        Acknowledged::Advanced { from, to: next }
    }

    /// Starts a new incarnation in which the waiting items are numbered from 1. Returns the number
    /// by which all positions decrease.
    pub fn begin_incarnation(&mut self, incarnation: Incarnation) -> u64 {
        let shift = self.acked.0.saturating_sub(1);
        let next = LaneSeq(self.next.0.saturating_sub(shift));
        *self = Self { next, ..Self::begin(incarnation) };
        shift
    }

    /// Drops the items up to a position, and starts a new incarnation with the others, because the
    /// destination would wait forever for the missing positions. Returns the number by which the
    /// remaining positions decrease, or `None` if there was nothing to drop.
    pub fn expire(&mut self, through: LaneSeq, incarnation: Incarnation) -> Option<u64> {
        if through < self.acked {
            return None;
        }
        self.acked = through.next().min(self.next);
        Some(self.begin_incarnation(incarnation))
    }
}
