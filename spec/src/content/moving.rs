//! What clients tell each other so that messages and chains do not depend on one relay (spec/moving.md).

use crate::account::Chain;
use crate::cbor::{List, Octets};
use crate::limits::{MAX_ANCESTORS, MAX_BODY, MAX_UNREAD};
use crate::{AccountId, ChainSeq, DeviceId, Domain, Epoch, MessageId, Millis, RoomId, record};

record! {
    /// Position of a text, edit, reaction or deletion among those of its device in its room.
    pub struct Count {
        /// The position. The first one is 1.
        1 => number: u64,
        /// Epoch of the previous message. It tells a new member whether that was for them.
        2 => previous: Option<Epoch>,
        /// The ids under which the same message may have been sent before, in other rooms.
        3 => earlier: Option<List<MessageId, MAX_ANCESTORS>>,
    }
}

record! {
    /// The last message of a device in a room.
    pub struct Newest {
        /// The room.
        1 => room: RoomId,
        /// Its count.
        2 => count: u64,
        /// Its epoch.
        3 => epoch: Epoch,
    }
}

record! {
    /// The relay of a banned account, at which members can look up its alias.
    pub struct BannedHome {
        /// The account.
        1 => account: AccountId,
        /// Its relay.
        2 => home: Domain,
    }
}

record! {
    /// Consecutive counts of a device in a room.
    pub struct Gap {
        /// The device that has sent the messages.
        1 => device: DeviceId,
        /// The room to which it has sent them.
        2 => room: RoomId,
        /// The first count.
        3 => first: u64,
        /// The last count.
        4 => last: u64,
    }
}

record! {
    /// The messages of a gap that their sender still has, and that the asking device may read.
    pub struct Resent {
        /// Their encoded contents, in order.
        1 => contents: List<Octets<MAX_BODY>, MAX_UNREAD>,
    }
}

record! {
    /// The last event of a chain.
    pub struct Head {
        /// Its position.
        1 => seq: ChainSeq,
        /// The first 16 bytes of its hash.
        2 => hash: Octets<16>,
    }
}

record! {
    /// A device's view of an account's chain.
    pub struct ChainNews {
        /// The account.
        1 => account: AccountId,
        /// Its last events, as many as fit.
        2 => events: Chain,
    }
}

record! {
    /// A group's rule for members who move to another relay.
    pub struct Readmission {
        /// Version. The highest one is valid; of two equal ones, the one with `by_admin`.
        1 => version: u64,
        /// `true` if they wait until an admin adds them.
        2 => by_admin: bool,
    }
}

record! {
    /// A member of a group for whom the sender's earlier messages were not encrypted.
    pub struct LeftOut {
        /// The member.
        1 => account: AccountId,
        /// The time of the last such text.
        2 => time: Millis,
    }
}
