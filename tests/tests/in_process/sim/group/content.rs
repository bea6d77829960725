//! What members tell each other. Relays carry a number in place of each ciphertext.

use std::collections::BTreeSet;

use posthouse_spec::room::Role;

use crate::sim::identities::{DeviceNo, PersonNo, RelayNo, RoomNo, home, person_of};
use crate::sim::items::Change;

/// The words of a text. Only the laws compare them.
pub(super) type TextNo = usize;
/// The homes of an account, oldest first.
pub(super) type Chain = Vec<RelayNo>;
/// The successors that lead from the first room to another one: its `ancestors`, and itself.
pub(super) type Way = Vec<RoomNo>;

/// The count of a message, which also serves as its id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Count {
    pub(super) author: PersonNo,
    pub(super) room: RoomNo,
    pub(super) number: usize,
}

#[derive(Debug, Clone)]
pub(super) struct Text {
    pub(super) words: TextNo,
    pub(super) count: Count,
    pub(super) earlier: Vec<Count>,
}

#[derive(Debug, Clone)]
pub(super) enum Content {
    Text(Text),
    Marker(Vec<Count>),
    Gaps(Vec<Count>),
    Again { to: PersonNo, gap: Vec<Count>, texts: Vec<Text> },
    Awaited(BTreeSet<PersonNo>),
    Removed(PersonNo),
}

#[derive(Debug, Clone)]
pub(super) struct Message {
    pub(super) author: PersonNo,
    pub(super) room: RoomNo,
    pub(super) epoch: u64,
    pub(super) content: Content,
}

/// State of a room in one epoch.
#[derive(Debug, Clone)]
pub(super) struct GroupInfo {
    pub(super) hub: RelayNo,
    pub(super) epoch: u64,
    pub(super) roles: Vec<Role>,
    pub(super) leaves: BTreeSet<DeviceNo>,
    /// Leaves that have made a commit.
    pub(super) acted: BTreeSet<DeviceNo>,
}

impl GroupInfo {
    pub(super) fn new(founder: DeviceNo, roles: Vec<Role>) -> Self {
        Self { hub: home(founder), epoch: 0, roles, leaves: [founder].into(), acted: BTreeSet::new() }
    }

    pub(super) fn people(&self) -> impl Iterator<Item = PersonNo> {
        self.leaves.iter().copied().map(person_of)
    }

    pub(super) fn leaf_of(&self, person: PersonNo) -> Option<DeviceNo> {
        self.leaves.iter().copied().find(|leaf| person_of(*leaf) == person)
    }

    pub(super) fn may_remove(&self, by: PersonNo, person: PersonNo) -> bool {
        self.roles[by] > self.roles[person]
    }

    pub(super) fn apply(&mut self, change: &Change) {
        self.epoch += 1;
        self.acted.insert(change.committer);
        self.leaves.retain(|leaf| !change.removes.contains(leaf));
        self.leaves.extend(&change.adds);
    }
}

#[derive(Debug, Clone)]
pub(super) struct Welcome {
    pub(super) room: RoomNo,
    pub(super) inviter: PersonNo,
    pub(super) info: GroupInfo,
    pub(super) way: Way,
}

/// A leave claim with `home`, which lets any member replace one leaf in one room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Claim {
    pub(super) room: RoomNo,
    pub(super) old: DeviceNo,
    pub(super) new: DeviceNo,
}

/// A `readmit` card if it has a claim, or else a `moved` card.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Card {
    pub(super) moved: DeviceNo,
    pub(super) claim: Option<Claim>,
}

/// A delivery with its plaintext.
#[derive(Debug, Clone)]
pub(super) enum Input {
    Created(RoomNo),
    Welcome(Welcome),
    Decided { room: RoomNo, epoch: u64, change: Change },
    Message(Message),
    Restored(RelayNo),
    Card(Card),
}
