//! The choice between two valid chains of one account. Clients and relays make the same choice.
//!
//! Chains fork if a stolen device and the owner, or two devices, sign different events for one
//! position. Only the events after the common part count, and only those of the recovery key: a
//! thief of a device can sign any number of the others.

use std::cmp::Reverse;

use posthouse_spec::account::{Event, EventBody};
use posthouse_spec::{EventHash, Millis, PublicKey, Signed};

use super::account::Account;
use crate::hash::event_hash;

/// How another chain compares with the pinned one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Preference {
    /// Both have the same events.
    Same,
    /// The other chain continues the pinned one.
    Extends,
    /// The pinned chain continues the other one.
    Older,
    /// The chains fork, and the other branch wins.
    OtherWins,
    /// The chains fork, and the pinned branch wins.
    PinnedWins,
    /// The chains fork, and the recovery key has signed on neither branch. The pinned one stays.
    Undecided,
}

impl Preference {
    /// Checks whether the other chain replaces the pinned one.
    #[must_use]
    pub fn takes_other(self) -> bool {
        matches!(self, Self::Extends | Self::OtherWins)
    }
}

impl Account {
    /// Compares another chain with this one, which is pinned. A chain of another account never
    /// wins.
    #[must_use]
    pub fn prefer(&self, other: &Self) -> Preference {
        let common = self.common_events(other);
        match (&self.chain()[common..], &other.chain()[common..]) {
            _ if common == 0 => Preference::PinnedWins,
            ([], []) => Preference::Same,
            ([], _) => Preference::Extends,
            (_, []) => Preference::Older,
            // The pinned rotation also beats another one, or a thief of former words could undo it.
            (ours, _) if rotates(ours) => Preference::PinnedWins,
            (_, theirs) if rotates(theirs) => Preference::OtherWins,
            (ours, theirs) => match (rank(ours, self.recovery()), rank(theirs, self.recovery())) {
                (None, None) => Preference::Undecided,
                (ours, theirs) if theirs > ours => Preference::OtherWins,
                _ => Preference::PinnedWins,
            },
        }
    }

    /// Returns the number of events with which both chains begin.
    #[must_use]
    pub fn common_events(&self, other: &Self) -> usize {
        self.hashes.iter().zip(&other.hashes).take_while(|(ours, theirs)| ours == theirs).count()
    }

    /// Returns the time for a new event of the recovery key: `now`, or later if that is needed to
    /// win against this chain.
    #[must_use]
    pub fn winning_time(&self, now: Millis) -> Millis {
        rank(self.chain(), self.recovery()).map_or(now, |(created, _)| now.max(created.after(1)))
    }
}

fn rotates(branch: &[Signed<Event>]) -> bool {
    branch.iter().flat_map(Signed::peek).any(|event| matches!(event.body, EventBody::RotateRecovery(_)))
}

/// Returns the rank of the latest event that the recovery key has signed. It is the maximum and not
/// the last one, so that a further event never weakens a branch.
fn rank(branch: &[Signed<Event>], recovery: PublicKey) -> Option<(Millis, Reverse<EventHash>)> {
    let by_owner = branch.iter().filter(|event| event.kid() == recovery);
    by_owner.filter_map(|event| Some((event.peek().ok()?.created, Reverse(event_hash(event))))).max()
}
