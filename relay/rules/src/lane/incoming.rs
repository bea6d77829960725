//! Destination side of a lane: which items are new, and where the lane resumes.

use posthouse_spec::{Incarnation, LaneSeq, Millis};

/// Maximum stored incarnations of one lane; the latest are kept. An origin starts a new one after a
/// restore or an expiry, so more than two are rare. The limit prevents an origin from filling the
/// disk with invented ones.
pub const MAX_INCARNATIONS: usize = 8;

/// Decision about successive items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    /// They start behind the expected position. None is accepted.
    Gap,
    /// All but the first `skip` items are accepted.
    Run {
        /// Items that were received before.
        skip: u64,
        /// The new cursor.
        next: LaneSeq,
    },
}

/// Decides about `count` items from position `first` on. `cursor` is the expected position.
#[must_use]
pub fn check_positions(cursor: LaneSeq, first: LaneSeq, count: u64) -> Arrival {
    if first > cursor {
        return Arrival::Gap;
    }
    let end = LaneSeq(first.0.saturating_add(count));
    Arrival::Run { skip: (cursor.0 - first.0).min(count), next: cursor.max(end) }
}

/// Decision about a single item.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ItemDecision {
    /// It is the expected one. The cursor advances.
    First,
    /// It was received before.
    Repeat,
    /// It is behind the expected position.
    Ahead,
}

/// Decides about a single item.
#[must_use]
pub fn pass(cursor: LaneSeq, seq: LaneSeq) -> ItemDecision {
    match seq.cmp(&cursor) {
        std::cmp::Ordering::Equal => ItemDecision::First,
        std::cmp::Ordering::Less => ItemDecision::Repeat,
        std::cmp::Ordering::Greater => ItemDecision::Ahead,
    }
}

/// Returns the position at which a lane resumes: the cursor, or the first refused item before it
/// that the origin still has. The origin may not know that refusal yet.
#[must_use]
pub fn resume_at(cursor: LaneSeq, first_refused: Option<LaneSeq>) -> LaneSeq {
    first_refused.map_or(cursor, |seq| cursor.min(seq))
}

/// Returns the incarnations to forget: all but the [`MAX_INCARNATIONS`] whose cursors moved last.
#[must_use]
pub fn excess_incarnations(incarnations: &[(Incarnation, Millis)]) -> Vec<Incarnation> {
    let mut newest_first: Vec<_> = incarnations.iter().collect();
    newest_first.sort_by_key(|(_, touched)| std::cmp::Reverse(*touched));
    newest_first.into_iter().skip(MAX_INCARNATIONS).map(|(incarnation, _)| *incarnation).collect()
}
