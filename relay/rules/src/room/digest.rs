//! Comparison of a room's state between relays.

use posthouse_crypto::relay_set;
use posthouse_spec::peer::digest::RoomDigest;
use posthouse_spec::{CommitHash, Domain, Epoch, RoomId};

/// State of a room at this relay, as far as other relays compare it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RoomHead {
    /// The room.
    pub room: RoomId,
    /// Hub of the room.
    pub hub: Domain,
    /// Current epoch.
    pub epoch: Epoch,
    /// Commit that started the epoch.
    pub began: CommitHash,
    /// Relays on the roster, sorted.
    pub relays: Vec<Domain>,
}

impl RoomHead {
    /// Checks whether another relay takes part in the room, with members or as its hub.
    #[must_use]
    pub fn is_shared_with(&self, relay: &Domain) -> bool {
        self.hub == *relay || self.relays.contains(relay)
    }

    /// Checks whether any relay other than `own` takes part in the room.
    #[must_use]
    pub fn is_shared(&self, own: &Domain) -> bool {
        self.hub != *own || self.relays.iter().any(|relay| relay != own)
    }

    /// Returns the digest for other relays. `newest` is the latest epoch that this relay has heard
    /// of.
    #[must_use]
    pub fn digest(&self, newest: Epoch) -> RoomDigest {
        RoomDigest {
            epoch: self.epoch,
            began: self.began,
            relays: relay_set(&self.relays),
            newest: newest.max(self.epoch),
        }
    }
}

/// Result of comparing another relay's digest.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DigestComparison {
    /// Both relays have the same state.
    Agree,
    /// The other relay is behind. It learns of it from this relay's digest.
    Ahead,
    /// This relay is behind.
    Behind,
    /// The commits are the same, but the rosters have different relays. One of them is not derived
    /// from the commits.
    OtherRelays,
    /// The relays reached an epoch by different commits.
    Fork,
}

/// Compares another relay's digest. `began` is the commit that started the other relay's epoch
/// here, if the log reaches back to it.
#[must_use]
pub fn compare_digests(
    ours: &RoomDigest,
    theirs: &RoomDigest,
    began: Option<CommitHash>,
) -> DigestComparison {
    let began = if theirs.epoch == ours.epoch { Some(ours.began) } else { began };
    if theirs.epoch <= ours.epoch && began.is_some_and(|began| began != theirs.began) {
        DigestComparison::Fork
    } else if theirs.newest.max(theirs.epoch) > ours.epoch {
        DigestComparison::Behind
    } else if theirs.epoch < ours.epoch {
        DigestComparison::Ahead
    } else if theirs.relays != ours.relays {
        DigestComparison::OtherRelays
    } else {
        DigestComparison::Agree
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn room_head(epoch: u64, began: u8, relays: &[&str]) -> RoomHead {
        RoomHead {
            room: RoomId::new([1; 32]),
            hub: "a.example".parse().unwrap(),
            epoch: Epoch(epoch),
            began: CommitHash::new([began; 32]),
            relays: relays.iter().map(|relay| relay.parse().unwrap()).collect(),
        }
    }

    fn digest(epoch: u64, began: u8, relays: &[&str]) -> RoomDigest {
        room_head(epoch, began, relays).digest(Epoch(0))
    }

    #[test]
    fn digests_reveal_a_relay_that_is_behind_and_a_fork_within_an_epoch() {
        let both = ["a.example", "b.example"];
        let ours = digest(5, 5, &both);
        assert_eq!(compare_digests(&ours, &ours, None), DigestComparison::Agree);
        assert_eq!(compare_digests(&ours, &digest(6, 6, &both), None), DigestComparison::Behind);
        assert_eq!(compare_digests(&ours, &digest(5, 6, &both), None), DigestComparison::Fork);
        assert_eq!(compare_digests(&ours, &digest(5, 5, &both[..1]), None), DigestComparison::OtherRelays);
        let fourth = Some(CommitHash::new([4; 32]));
        assert_eq!(compare_digests(&ours, &digest(4, 4, &both), fourth), DigestComparison::Ahead);
        assert_eq!(compare_digests(&ours, &digest(4, 9, &both), fourth), DigestComparison::Fork);
        // The log does not reach back that far.
        assert_eq!(compare_digests(&ours, &digest(1, 9, &both), None), DigestComparison::Ahead);
    }

    #[test]
    fn a_relay_reports_epochs_that_it_has_not_reached() {
        let ours = digest(5, 5, &["a.example"]);
        let theirs = RoomDigest { newest: Epoch(7), ..digest(4, 4, &["a.example"]) };
        assert_eq!(compare_digests(&ours, &theirs, None), DigestComparison::Behind);
    }

    #[test]
    fn a_hub_without_members_takes_part() {
        let room = room_head(5, 5, &["b.example"]);
        let (a, b, c) =
            ("a.example".parse().unwrap(), "b.example".parse().unwrap(), "c.example".parse().unwrap());
        assert!(room.is_shared_with(&a) && room.is_shared_with(&b) && !room.is_shared_with(&c));
        assert!(room.is_shared(&a) && room.is_shared(&b));
        assert!(!room_head(5, 5, &["a.example"]).is_shared(&a));
    }
}
