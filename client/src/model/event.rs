//! Events and results of a sync.

use std::time::Duration;

use posthouse_spec::{AccountId, Alias, RoomId};
use serde::{Deserialize, Serialize};
use tokio_util::sync::CancellationToken;

use super::invite_link::{Applicant, Join};
use super::message::Message;
use super::person::Request;
use super::presence::{Presence, ReceiptUpdate, TypingUpdate};
use super::room_change::ChangeStatus;

/// End condition of a sync.
#[derive(Debug, Clone)]
pub enum Until {
    /// Ends when the relay has everything that can be sent, and the vault has everything that was in the mailbox
    /// at the start, or after the timeout. A failed connection ends the sync with an error.
    Idle {
        /// Maximum duration.
        timeout: Duration,
    },
    /// The sync runs until the token is cancelled. After a failure it reconnects, with a growing
    /// and randomised delay.
    Cancelled(CancellationToken),
}

/// Event of a sync.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "event", rename_all = "kebab-case")]
pub enum Event {
    /// The connection to the relay is established.
    Connected {
        /// URL of the relay.
        relay_url: String,
    },
    /// The connection was lost. The sync will reconnect.
    Disconnected {
        /// Reason.
        reason: String,
        /// Delay before the next attempt, in milliseconds.
        retry_in_ms: u64,
    },
    /// The vault contains everything that was in the mailbox when the connection was established.
    CaughtUp,
    /// A message arrived. It may be one that could not be decrypted.
    Message(Box<Message>),
    /// A message got or lost a reaction, was edited, or was deleted for everyone.
    Marked(Box<MessageUpdate>),
    /// Messages with a timer expired and were deleted.
    Disappeared {
        /// Local numbers of the messages.
        locals: Vec<u64>,
    },
    /// An account that is not a contact asks for a conversation.
    Request(Request),
    /// An outgoing message was encrypted for its room.
    Sealed {
        /// Local number of the message.
        local: u64,
        /// Room of the message.
        room: RoomId,
    },
    /// The relay stored an outgoing message durably.
    Accepted {
        /// Local number of the message.
        local: u64,
        /// Room of the message.
        room: RoomId,
    },
    /// An outgoing message was not delivered, or not to all recipients.
    Failed {
        /// Local number of the message.
        local: u64,
        /// Stable code for `reason`.
        code: String,
        /// Reason, and what to do.
        reason: String,
    },
    /// A room was created or joined, or its members changed.
    RoomChanged {
        /// The room.
        room: RoomId,
        /// Peer of a direct chat.
        peer: Option<Alias>,
        /// Name of the room, if it has one.
        name: Option<String>,
    },
    /// A requested change of a room was applied or refused, or the reason for its delay changed.
    Change(ChangeStatus),
    /// A recipient received or read messages of this account.
    Receipt(ReceiptUpdate),
    /// A member started or stopped typing.
    Typing(TypingUpdate),
    /// A contact was online.
    Presence(Presence),
    /// A person asks to join a room through an invite link.
    Applicant(Applicant),
    /// The state of following an invite link changed.
    Join(Join),
    /// A transfer of history between two devices of the account made progress.
    History(HistoryProgress),
    /// Information or a warning for the user.
    Notice(Notice),
}

/// A reaction to a message, an edit or a deletion.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageUpdate {
    /// Kind of the action.
    pub deed: MessageUpdateKind,
    /// The reaction. Absent for edits and deletions.
    pub reaction: Option<String>,
    /// Alias of the account that acted.
    pub alias: Option<Alias>,
    /// Account that acted.
    pub account: AccountId,
    /// The message after the action.
    pub message: Message,
}

/// Action on a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MessageUpdateKind {
    /// A reaction was added.
    Reacted,
    /// A reaction was removed.
    TookBack,
    /// The author changed the text.
    Edited,
    /// The message was deleted for everyone.
    Deleted,
}

/// Information or a warning for the user.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    /// Stable code, such as `clock-off` or `account-changed`.
    pub code: String,
    /// Explanation, and what to do.
    pub detail: String,
    /// Alias of the account concerned.
    pub alias: Option<Alias>,
    /// The room concerned.
    pub room: Option<RoomId>,
}

/// Progress of a history transfer between two devices of the account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct HistoryProgress {
    /// True if this device receives the history, false if it sends it.
    pub incoming: bool,
    /// Percentage transferred.
    pub percent: u64,
}

/// An outgoing message that was not sent during a sync.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnsentMessage {
    /// Local number of the message.
    pub local: u64,
    /// Recipient of a direct message.
    pub to: Option<Alias>,
    /// Reason for the delay, if it is known.
    pub reason: Option<String>,
}

/// Result of a sync.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
pub struct SyncReport {
    /// Number of messages received.
    pub received: u64,
    /// Number of outgoing messages that the relay stored.
    pub accepted: u64,
    /// Number of outgoing messages that failed.
    pub failed: u64,
    /// Outgoing messages that are still queued.
    pub left: Vec<UnsentMessage>,
    /// Number of contact requests that wait for an answer.
    pub requests: u64,
    /// True if the vault contains everything that was in the mailbox at the start.
    pub caught_up: bool,
}
