//! Receipts, typing notifications and last seen. The field names are stable: they appear in the
//! JSON output of the `posthouse` program.

use posthouse_spec::{AccountId, Alias, MessageId, Millis, RoomId};
use serde::{Deserialize, Serialize};

use super::message::MessageState;

/// Delivery state of a message for one recipient.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeliveryState {
    /// Sent. The recipient has not received it yet, or does not share receipts.
    Sent,
    /// At least one of the recipient's devices has received it.
    Delivered,
    /// The recipient has read it.
    Read,
}

/// A recipient of a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecipientStatus {
    /// Alias of the recipient, if it is known.
    pub alias: Option<Alias>,
    /// Account of the recipient.
    pub account: AccountId,
    /// Delivery state.
    pub state: DeliveryState,
}

/// Receipts of an outgoing message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageReceipts {
    /// Local number of the message.
    pub local: u64,
    /// Id of the message, once it is encrypted.
    pub id: Option<MessageId>,
    /// Room of the message, if it already exists.
    pub room: Option<RoomId>,
    /// Sending state. Recipients get the message only after `accepted`.
    pub state: MessageState,
    /// True if receipts are exchanged in this room. They can be switched off, and large rooms have
    /// none.
    pub exchanged: bool,
    /// All recipients.
    pub people: Vec<RecipientStatus>,
}

/// A recipient received or read messages of this account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptUpdate {
    /// The room.
    pub room: RoomId,
    /// Alias of the recipient.
    pub alias: Option<Alias>,
    /// Account of the recipient.
    pub account: AccountId,
    /// Local number of the last message that was received, or 0.
    pub delivered: u64,
    /// Local number of the last message that was read, or 0.
    pub read: u64,
}

/// A member started or stopped typing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TypingUpdate {
    /// The room.
    pub room: RoomId,
    /// Name of the room, if it has one.
    pub room_name: Option<String>,
    /// Alias of the member.
    pub alias: Option<Alias>,
    /// Account of the member.
    pub account: AccountId,
    /// True if the member is typing.
    pub typing: bool,
    /// How long this state is valid unless it is repeated, in milliseconds.
    pub for_ms: u64,
}

/// Last seen of a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Presence {
    /// Alias of the person, if it is known.
    pub alias: Option<Alias>,
    /// Account of the person.
    pub account: AccountId,
    /// Time, rounded down to five minutes. Absent if the person or this account does not share it.
    pub last_seen: Option<Millis>,
    /// True if the person is online now.
    pub now: bool,
}

/// Data that this account shares with others. Each setting is mutual: an account that does not
/// share a kind of data does not get it from others either.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Privacy {
    /// Receipts: which messages arrived, and which were read.
    pub receipts: bool,
    /// Typing indicators.
    pub typing: bool,
    /// Last seen time. It is only ever shared with contacts.
    pub last_seen: bool,
}

/// Change of the privacy settings. Absent fields stay unchanged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PrivacyChange {
    /// Receipts.
    #[serde(default)]
    pub receipts: Option<bool>,
    /// Typing indicators.
    #[serde(default)]
    pub typing: Option<bool>,
    /// Last seen.
    #[serde(default)]
    pub last_seen: Option<bool>,
    /// Removes earlier settings first. A conversation then follows the general settings.
    #[serde(default)]
    pub reset: bool,
}
