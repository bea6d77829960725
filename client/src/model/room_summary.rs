//! A room in the list of rooms, and its rules.

use posthouse_spec::room::{Role, RoomKind, Suite};
use posthouse_spec::{Domain, Epoch, Millis, RoomId};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::message::Message;
use super::person::PeerRef;
use super::serde_names;

/// State of a room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[serde(rename_all = "kebab-case")]
pub enum RoomState {
    /// Being created: the hub has not accepted its first members yet.
    Founding,
    /// In use.
    Active,
    /// This device is newly linked, and is waiting for a member to add it.
    Waiting,
    /// This device cannot take part in the room. The reason is given separately.
    Broken,
    /// This account has left the room.
    Left,
    /// This device was removed from the room. The reason is given separately.
    Removed,
}

impl RoomState {
    pub(crate) fn name(self) -> &'static str {
        self.into()
    }

    pub(crate) fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// A room in the list of rooms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomSummary {
    /// The room.
    pub room: RoomId,
    /// Kind.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::kind")]
    pub kind: RoomKind,
    /// State.
    pub state: RoomState,
    /// The other person of a direct room.
    pub peer: Option<PeerRef>,
    /// Name, if it has one. For a direct room, the name that the user gave the other person.
    pub name: Option<String>,
    /// Number of members.
    pub members: u64,
    /// MLS epoch.
    pub epoch: Epoch,
    /// MLS ciphersuite.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::suite")]
    pub suite: Suite,
    /// The relay that orders membership changes.
    pub hub: Domain,
    /// Number of unread messages.
    pub unread: u64,
    /// The last message.
    pub last: Option<Message>,
    /// Reason for the state.
    pub reason: Option<String>,
    /// Days after which the room's messages are deleted from this vault, if a limit is set.
    #[serde(default)]
    pub retention_days: Option<u64>,
    /// Time at which the other person of a direct room was connected last, rounded. Absent if one of the
    /// two does not share it.
    #[serde(default)]
    pub last_seen: Option<Millis>,
    /// Time until which it is muted.
    #[serde(default)]
    pub muted_until: Option<Millis>,
    /// Whether the chat is archived.
    #[serde(default)]
    pub archived: bool,
    /// Whether the chat was marked as unread.
    #[serde(default)]
    pub marked_unread: bool,
    /// Draft of the next message.
    #[serde(default)]
    pub draft: Option<String>,
}

impl RoomSummary {
    /// The [`reason`](Self::reason) of a direct room that another one replaces, as after a move. Vaults store this text.
    pub const REPLACED: &str = "the chat continues in a new room";
    /// The [`reason`](Self::reason) of a chat from another program that no chat continues. It is a group in the state `left`.
    pub const IMPORTED: &str = "it was imported, and can only be read";
}

/// Permissions of a room, and banned people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomRules {
    /// Lowest role that may post.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::role")]
    pub write: Role,
    /// Lowest role that may add members.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::role")]
    pub add: Role,
    /// Lowest role that may change name, picture and settings.
    #[serde(serialize_with = "serde_names::as_text", deserialize_with = "serde_names::role")]
    pub change: Role,
    /// Banned people.
    pub banned: Vec<PeerRef>,
}
