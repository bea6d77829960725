//! Parameters of a simulation, derived from the seed: its size, its load and its faults.

use crate::sim::identities::{MAX_RELAYS, MAX_ROOMS};
use crate::sim::rng::Rng;

/// A bug that is planted in the simulation, to prove that the laws find it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mutation {
    /// Relays answer before the transaction is durable.
    AcknowledgeBeforeCommit,
    /// The cursor of a lane is not stored in the transaction that stores its items.
    ForgetTheCursor,
    /// Items for a later epoch are removed from the lane instead of being deferred.
    SkipDeferral,
    /// Devices get a decision before their relay has applied it.
    DecisionBeforeState,
    /// An acknowledgement of an earlier incarnation of a lane counts for the current one.
    AckOfEarlierIncarnation,
    /// After an expiry, the remaining items of a lane get new positions in the same incarnation.
    RenumberInSameIncarnation,
    /// Each start treats all numbered items as sent, so the second start after a restore hides the
    /// loss.
    ForgetTheUnsent,
    /// A restored relay keeps mailbox positions that the device already knows with other contents.
    KeepThePositions,
    /// The cursors in a hello are ignored, so a restore is found only on lanes with new items.
    IgnoreTheHello,
}

impl Mutation {
    pub(crate) const ALL: [Self; 9] = [
        Self::AcknowledgeBeforeCommit,
        Self::ForgetTheCursor,
        Self::SkipDeferral,
        Self::DecisionBeforeState,
        Self::AckOfEarlierIncarnation,
        Self::RenumberInSameIncarnation,
        Self::ForgetTheUnsent,
        Self::KeepThePositions,
        Self::IgnoreTheHello,
    ];

    /// Returns whether the bug can only appear if a relay is restored.
    const fn is_about_restores(self) -> bool {
        matches!(self, Self::ForgetTheUnsent | Self::KeepThePositions | Self::IgnoreTheHello)
    }
}

/// Kind of simulation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Nothing is dropped or refused.
    Plain,
    /// Mailboxes are small, so relays refuse messages.
    SmallMailboxes,
    /// The retention is short, so lanes expire and begin new incarnations.
    ShortRetention,
    /// One relay is restored from an older copy of its disk. Only data that no other relay has may
    /// be lost.
    Restore,
}

impl Profile {
    /// Returns whether all members are invited before the first fault, and none afterwards.
    pub(crate) fn is_settled(self) -> bool {
        matches!(self, Self::ShortRetention | Self::Restore)
    }
}

/// Parameters of one simulation.
#[derive(Debug, Clone)]
pub(crate) struct Plan {
    pub(crate) seed: u64,
    pub(crate) profile: Profile,
    pub(crate) relays: usize,
    pub(crate) rooms: usize,
    pub(crate) messages: usize,
    pub(crate) commits: usize,
    /// End of the faults and of the messages, in milliseconds.
    pub(crate) quiet_at: u64,
    /// Start of the faults, in milliseconds.
    pub(crate) calm_until: u64,
    /// Mean time between two faults, in milliseconds.
    pub(crate) fault_every: u64,
    /// Probability of a crash right after an event, in thousandths.
    pub(crate) sudden: u64,
    pub(crate) mutation: Option<Mutation>,
}

/// Retention of simulations in which lanes expire, in milliseconds.
pub(crate) const SHORT_RETENTION_MS: u64 = 6_000;
/// Number of items of one room that fit into a small mailbox.
pub(crate) const SMALL_MAILBOX: u64 = 6;

impl Plan {
    pub(crate) fn of(seed: u64, mutation: Option<Mutation>) -> Self {
        // A random stream of its own, so that new parameters do not change the events of a seed.
        let mut rng = Rng::new(seed ^ 0x706F_7374_686F_7573);
        let profile = match seed % 6 {
            _ if mutation.is_some_and(Mutation::is_about_restores) => Profile::Restore,
            5 => Profile::Restore,
            3 => Profile::SmallMailboxes,
            1 | 4 => Profile::ShortRetention,
            _ => Profile::Plain,
        };
        let relays = 3 + rng.below(MAX_RELAYS - 2);
        Self {
            seed,
            profile,
            relays,
            rooms: 1 + rng.below(MAX_ROOMS),
            messages: (10 + rng.below(30)) * if profile == Profile::ShortRetention { 2 } else { 1 },
            commits: 2 + rng.below(12),
            quiet_at: rng.between(20_000, 90_000),
            calm_until: if profile.is_settled() { 10_000 } else { rng.between(300, 3_000) },
            fault_every: rng.between(500, 6_000),
            sudden: if rng.chance(500) { rng.between(1, 8) } else { 0 },
            mutation,
        }
    }

    pub(crate) fn retention_ms(&self) -> u64 {
        match self.profile {
            Profile::ShortRetention => SHORT_RETENTION_MS,
            _ => posthouse_spec::limits::RETENTION_MS,
        }
    }
}
