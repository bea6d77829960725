//! Slots and ephemerals: receipts, last seen and typing notifications.
//!
//! A slot stores one encrypted item. A device has one for each kind in each room, and a new version
//! replaces the old one at every relay. So the storage that a room's receipts need is bounded,
//! whatever the number of messages. An ephemeral is never stored. Both are encrypted for the room.
//! The sender is authenticated inside, by a signature or by the key, so that relays learn neither
//! the content nor which member sent it.

use crate::call::CallBeacon;
use crate::cbor::List;
use crate::ids::{Epoch, MessageStub, Millis, RoomId, SlotVersion};
use crate::limits::{MAX_RECEIPTS, MAX_SLOT};
use crate::sign1::Payload;
use crate::{choice, codes, record};

codes! {
    /// Purpose of a slot.
    pub enum SlotKind {
        /// Messages that a device has received, and those that were read.
        1 => Receipts = "receipts",
        /// Time at which the device's user was last active.
        2 => LastSeen = "last-seen",
    }
}

record! {
    /// Position up to which a device has received and read the messages of one other device.
    pub struct Receipt {
        /// Leaf of the device that sent the messages.
        1 => leaf: u32,
        /// The last message that is stored in the vault.
        2 => delivered: MessageStub,
        /// The last message that was read; all earlier ones were read, too.
        3 => read: Option<MessageStub>,
    }
}

record! {
    /// Receipts of one device. A sender that is no longer listed keeps its previous receipt.
    pub struct Receipts {
        /// Receipts for the devices that sent a message most recently, newest first.
        1 => newest: List<Receipt, MAX_RECEIPTS>,
    }
}

record! {
    /// Time at which a user was last active.
    pub struct LastSeen {
        /// The time, rounded down to [`LAST_SEEN_STEP_MS`](crate::limits::LAST_SEEN_STEP_MS);
        /// absent if the user does not share it.
        1 => at: Option<Millis>,
    }
}

choice! {
    /// Content of a slot. The number is the slot's kind.
    pub enum SlotBody {
        /// Receipts.
        1 => Receipts(Receipts),
        /// Last seen.
        2 => LastSeen(LastSeen),
    }
}

impl SlotBody {
    /// Returns the kind of slot that stores this content.
    #[must_use]
    pub fn kind(&self) -> SlotKind {
        match self {
            Self::Receipts(_) => SlotKind::Receipts,
            Self::LastSeen(_) => SlotKind::LastSeen,
        }
    }
}

record! {
    /// Plaintext of a slot, signed by the key of the sender's leaf.
    pub struct SlotContent {
        /// The room.
        1 => room: RoomId,
        /// The epoch in which it was encrypted.
        2 => epoch: Epoch,
        /// The sender's leaf.
        3 => leaf: u32,
        /// The version, equal to the one outside the encryption.
        4 => version: SlotVersion,
        /// The content.
        5 => body: SlotBody,
    }
}

impl Payload for SlotContent {
    const LABEL: &'static str = crate::labels::SLOT;
    const LIMIT: usize = MAX_SLOT;
}

choice! {
    /// Plaintext of an ephemeral.
    pub enum EphemeralBody {
        /// `true` if the sender is typing now.
        1 => Typing(bool),
        /// The sender is in a call.
        2 => Call(CallBeacon),
    }
}
