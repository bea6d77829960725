//! Writes values of the SDK and of the protocol as strings.

use posthouse_client::Conversation;
use posthouse_spec::room::RoomKind;
use serde::de::Error as _;
use serde::{Deserialize as _, Deserializer, Serialize as _, Serializer};

/// Returns a conversation as commands take it: an alias, or the id of a room.
#[must_use]
pub fn chat_key(conversation: &Conversation) -> String {
    match conversation {
        Conversation::With(alias) => alias.to_string(),
        Conversation::Room(room) => room.to_string(),
    }
}

pub(super) fn optional_conversation<S: Serializer>(
    conversation: &Option<Conversation>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    conversation.as_ref().map(chat_key).serialize(serializer)
}

pub(super) mod conversation {
    use super::*;

    pub(crate) fn serialize<S: Serializer>(with: &Conversation, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&chat_key(with))
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Conversation, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(D::Error::custom)
    }
}

pub(super) mod kind {
    use super::*;

    pub(crate) fn serialize<S: Serializer>(kind: &RoomKind, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(kind.name())
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<RoomKind, D::Error> {
        let name = String::deserialize(deserializer)?;
        let known = RoomKind::ALL.iter().copied().find(|kind| kind.name() == name);
        known.ok_or_else(|| D::Error::custom("a kind of room"))
    }
}
