//! Messages. The field names are stable: they appear in the JSON output of the `posthouse` program.

use std::collections::BTreeMap;
use std::str::FromStr;

use posthouse_spec::client::Refusal;
use posthouse_spec::{AccountId, Alias, MessageId, Millis, RoomId};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::address::address;
use super::file::Attachment;
use super::link_preview::LinkPreview;
use super::reaction::{Quote, Reaction};
use super::room::{MessageKind, RoomEvent};
use super::shown_name::{Names, ShownName};
use crate::error::ClientError;
use crate::error::message::MarkFault;
use crate::model::import::Origin;
use crate::model::moving::ChatNotice;

/// Direction of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Direction {
    /// From another account.
    In,
    /// From this account.
    Out,
}

/// State of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[serde(rename_all = "kebab-case")]
pub enum MessageState {
    /// Outgoing: stored, and sent as soon as there is a connection and a room.
    Queued,
    /// Outgoing: encrypted for its room, and on the way to the relay.
    Sealed,
    /// Outgoing: stored by the relay.
    Accepted,
    /// Outgoing: not delivered, or not to everyone. The reason is given separately.
    Failed,
    /// Incoming: decrypted.
    Received,
    /// Incoming: not decrypted. The reason is given separately.
    Undecryptable,
}

impl MessageState {
    /// Returns the stable name, as in JSON and in the vault.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// Delivery of an outgoing message, in numbers of people.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceiptCounts {
    /// Recipients.
    pub people: u64,
    /// Recipients who have received it.
    pub delivered: u64,
    /// Recipients who have read it.
    pub read: u64,
}

/// An entry in the history of a conversation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// Number in this vault, increasing across all conversations.
    pub local: u64,
    /// Id, the same for everybody in the room. Absent before encryption, and if decryption failed.
    pub id: Option<MessageId>,
    /// The room, if there is one yet.
    pub room: Option<RoomId>,
    /// Current name of the room, if it has one.
    pub room_name: Option<String>,
    /// The other person of a direct conversation.
    pub peer: Option<Alias>,
    /// Their account.
    #[serde(default)]
    pub peer_account: Option<AccountId>,
    /// Alias of the author, if it is known.
    pub sender: Option<Alias>,
    /// Account of the author.
    pub account: Option<AccountId>,
    /// Direction.
    pub direction: Direction,
    /// Time at which an outgoing message was written, or the relay received an incoming one.
    pub sent: Millis,
    /// Time at which this vault stored a message of another account.
    pub received: Option<Millis>,
    /// Time at which it was written, according to its author, within plausible limits. Messages of a
    /// conversation are ordered by it. Absent in exports of earlier versions.
    #[serde(default)]
    pub written: Option<Millis>,
    /// Orders messages that were written in the same millisecond, lowest first. If this value is also equal, `local`
    /// decides.
    #[serde(default)]
    pub tie_break: u64,
    /// The text. Absent if this version does not support the kind of message, or decryption failed.
    pub text: Option<String>,
    /// State.
    pub state: MessageState,
    /// Why the message is waiting, or why sending or decryption failed.
    pub reason: Option<String>,
    /// Whether it is unread.
    pub unread: bool,
    /// Whether the message was imported from a file. If so, its author and content are not authenticated.
    #[serde(default)]
    pub imported: bool,
    /// Kind of entry: a text, or an event in the room.
    #[serde(default)]
    pub kind: MessageKind,
    /// Event in the room. `text` describes it as a sentence.
    #[serde(default)]
    pub news: Option<RoomEvent>,
    /// Delivery of an outgoing message. Absent if the recipients do not send receipts, and in events and
    /// exports.
    #[serde(default)]
    pub receipts: Option<ReceiptCounts>,
    /// Name that the user gave the author, or else the name from the author's profile. To display it, use
    /// [`Message::shown_sender`].
    #[serde(default)]
    pub sender_name: Option<String>,
    /// Display name of the author.
    #[serde(default)]
    pub sender_shown: Option<ShownName>,
    /// Time until which the conversation is muted.
    #[serde(default)]
    pub muted_until: Option<Millis>,
    /// The message that it replies to.
    #[serde(default)]
    pub answers: Option<Quote>,
    /// Reactions.
    #[serde(default)]
    pub reactions: Vec<Reaction>,
    /// Whether it mentions this account.
    #[serde(default)]
    pub mentioned: bool,
    /// Whether it was forwarded from another message.
    #[serde(default)]
    pub forwarded: bool,
    /// Files that belong to the text.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<Attachment>,
    /// Time of the last edit.
    #[serde(default)]
    pub edited: Option<Millis>,
    /// Time at which the message was deleted for everyone. A deleted message has no text.
    #[serde(default)]
    pub deleted: Option<Millis>,
    /// Whether the message was deleted by a group admin rather than by its author.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub moderated: bool,
    /// Whether the message is pinned for everyone.
    #[serde(default)]
    pub pinned: bool,
    /// Whether the user has starred it.
    #[serde(default)]
    pub starred: bool,
    /// For a disappearing message, the seconds until it disappears after it was read.
    #[serde(default)]
    pub timer: Option<u64>,
    /// Time at which it disappears, once that is known.
    #[serde(default)]
    pub expires: Option<Millis>,
    /// Whether the message was sent as a poll. If so, its text is a question, followed by one numbered answer per line.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_poll: bool,
    /// Number of messages that reply to it directly. A deleted reply counts if there are replies to it.
    #[serde(default)]
    pub replies: u64,
    /// Stable code for `reason`, if the message has failed. Absent if the failure was stored by an earlier version or
    /// by an import.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failure: Option<String>,
    /// The preview of a link in its text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preview: Option<LinkPreview>,
    /// Whether the message's view-once files were opened. If so, the files and the text are gone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub opened: bool,
    /// The known people whom its text or its quote mentions with `@`, and its mentions of all members and of teams.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<Mention>,
    /// Display names of the people in the message's event, quote, reactions, votes and mentions, by account. A person
    /// whose address is not known yet has no entry: show them as "somebody".
    #[serde(default)]
    pub names: BTreeMap<AccountId, ShownName>,
    /// In search results: the file name that matched, if the text alone does not match.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matched_file: Option<String>,
    /// The content of a system message that has no `news`. A text has only the notice `passed-on` or `call`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub notice: Option<ChatNotice>,
    /// The messenger from which the message was imported. Such a message has no `account`, and only this account has a
    /// copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub origin: Option<Origin>,
}

/// A person whom a text mentions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Mention {
    /// The words in the text, with ASCII letters in lower case: `@bob`, `@bob@b.example`, or a name such as `@bob miller`.
    pub text: String,
    /// Their account.
    pub account: AccountId,
    /// Their alias.
    pub alias: Alias,
    /// Whether it is this account.
    pub own: bool,
    /// Whether the words mention all members or a team; show them as they are. If that includes this account, the other
    /// fields are those of this account, and otherwise those of the author.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub group: bool,
}

impl Message {
    /// Returns the display name of the author, also for a message from an earlier version that lacks
    /// `sender_shown`.
    #[must_use]
    pub fn shown_sender(&self) -> Option<ShownName> {
        let (alias, account) = (self.sender.as_ref(), self.account.as_ref());
        let names = Names { given: None, listed: None, chosen: self.sender_name.as_deref(), alias, account };
        self.sender_shown.clone().or_else(|| names.shown())
    }

    /// Returns the member who passed this text on, if it is from before this account joined the group.
    #[must_use]
    pub fn passed_on_by(&self) -> Option<AccountId> {
        match self.notice {
            Some(ChatNotice::PassedOn { by, .. }) => Some(by),
            _ => None,
        }
    }

    /// Returns the note for a text that was passed on, such as `passed on by Alice`.
    #[must_use]
    pub fn passed_on_note(&self) -> Option<String> {
        let Some(ChatNotice::PassedOn { by, unconfirmed }) = self.notice else { return None };
        let who = self.names.get(&by).map_or_else(|| "a member".to_owned(), ToString::to_string);
        Some(format!("passed on by {who}{}", if unconfirmed { ", unconfirmed" } else { "" }))
    }

    /// Checks whether it is the line of a call.
    #[must_use]
    pub fn is_call(&self) -> bool {
        matches!(self.notice, Some(ChatNotice::Call { .. }))
    }

    /// Checks that a person wrote it. A system notice and a call have a text too, but this device has composed that text.
    pub(crate) fn check_written(&self) -> Result<(), MarkFault> {
        if self.kind == MessageKind::Text && !self.is_call() {
            Ok(())
        } else {
            Err(MarkFault::NoText(self.local))
        }
    }

    /// Returns the id by which this account's devices know it.
    pub(crate) fn known_id(&self) -> Result<MessageId, MarkFault> {
        match self.id {
            Some(id) => Ok(id),
            // System notices and the placeholders of undecryptable messages never get an id.
            None if self.kind == MessageKind::Room || self.state == MessageState::Undecryptable => {
                Err(MarkFault::NoText(self.local))
            }
            None => Err(MarkFault::NotSent(self.local)),
        }
    }

    /// Returns the id by which other people know it.
    pub(crate) fn shared_id(&self) -> Result<MessageId, ClientError> {
        if self.origin.is_some() {
            let forward = if self.kind == MessageKind::Text { "`forward` to share it, or " } else { "" };
            let detail =
                format!("it was imported, so no one else has it: use {forward}`delete --here` to remove it");
            return Err(ClientError::Refused {
                doing: format!("refer to message {}", self.local),
                reason: Refusal::Policy,
                detail,
            });
        }
        self.check_written()?;
        Ok(self.known_id()?)
    }

    /// Returns whether its author may change its text to this one. Votes refer to the answers of a poll, so those stay.
    #[must_use]
    pub fn admits_edit(&self, text: &str) -> bool {
        let answers = |text: &str| text.split_once('\n').map(|(_, answers)| answers.to_owned());
        !self.is_poll || self.text.as_deref().and_then(answers) == answers(text)
    }

    /// Returns the time to display: when it was written, or else when it arrived.
    #[must_use]
    pub fn time(&self) -> Millis {
        match (self.kind, self.state) {
            (MessageKind::Room, _) | (_, MessageState::Undecryptable) => self.sent,
            _ if self.origin.is_some() => self.sent,
            _ => self.written.unwrap_or(self.sent),
        }
    }
}

/// A queued message to a person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sent {
    /// Number in this vault. Events refer to it.
    pub local: u64,
    /// Recipient.
    pub to: Alias,
    /// State.
    pub state: MessageState,
}

/// A queued message to a room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentToRoom {
    /// Number in this vault. Events refer to it.
    pub local: u64,
    /// The room.
    pub room: RoomId,
    /// State.
    pub state: MessageState,
}

/// Unread messages of one conversation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unread {
    /// The room.
    pub room: Option<RoomId>,
    /// The other person of a direct conversation.
    pub peer: Option<Alias>,
    /// The messages, oldest first.
    pub messages: Vec<Message>,
}

/// A conversation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Conversation {
    /// The messages of one room.
    Room(RoomId),
    /// All direct rooms with a person, and messages that wait for one.
    With(Alias),
}

impl FromStr for Conversation {
    type Err = ClientError;
    fn from_str(text: &str) -> Result<Self, ClientError> {
        if !text.contains('@')
            && let Ok(room) = text.parse()
        {
            return Ok(Self::Room(room));
        }
        Ok(Self::With(address(text)?))
    }
}

/// Selection of messages from a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Page {
    /// Only messages after this number.
    pub after: Option<u64>,
    /// Only messages before this number.
    pub before: Option<u64>,
    /// Maximum number of messages: the last ones that match, or with `after` alone the first ones, so
    /// that paging works in both directions.
    pub limit: Option<u64>,
    /// Only pinned messages.
    pub pinned: bool,
    /// Only starred messages.
    pub starred: bool,
}

pub(crate) mod serde_names {
    /// Serialization of a conversation as the alias of a person, or the id of a room.
    pub(crate) mod conversation {
        use serde::de::Error as _;
        use serde::{Deserialize as _, Deserializer, Serializer};

        use crate::model::message::Conversation;

        pub(crate) fn serialize<S: Serializer>(of: &Conversation, serializer: S) -> Result<S::Ok, S::Error> {
            match of {
                Conversation::With(alias) => serializer.collect_str(alias),
                Conversation::Room(room) => serializer.collect_str(room),
            }
        }

        pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
            deserializer: D,
        ) -> Result<Conversation, D::Error> {
            String::deserialize(deserializer)?.parse::<Conversation>().map_err(D::Error::custom)
        }
    }
}
