//! A message from another program, on its way into the vault.

use posthouse_spec::{AccountId, Alias, MessageId, Millis, RoomId};

use super::imports;
use crate::model::file::StoredFile;
use crate::model::import::Origin;
use crate::model::message::{Direction, Message};
use crate::model::room::MessageKind;

/// The end of the id of a chat that exists only as an import.
const READ_ONLY: &[u8; 8] = b"imported";

/// The chat of a message.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Place {
    pub(crate) room: Option<RoomId>,
    pub(crate) peer: Option<AccountId>,
    pub(crate) alias: Option<Alias>,
    /// The name of a chat that exists only as an import.
    pub(crate) name: Option<String>,
}

impl Place {
    /// Returns the id of the conversation.
    pub(crate) fn id(&self) -> [u8; 32] {
        self.peer.map(|peer| *peer.as_bytes()).or(self.room.map(|room| *room.as_bytes())).unwrap_or_default()
    }

    /// Returns its room, if the chat exists only as an import.
    pub(crate) fn read_only_room(&self) -> Option<RoomId> {
        self.room.filter(|room| room.as_bytes().ends_with(READ_ONLY))
    }
}

/// Returns the id of a chat that exists only as an import.
pub(crate) fn read_only_room(mut hash: [u8; 32]) -> RoomId {
    hash[24..].copy_from_slice(READ_ONLY);
    RoomId::new(hash)
}

/// Where a message comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Source {
    /// The export of another program.
    Export(Reading),
    /// A record of an edit in such an export. It has only the text.
    EditLog,
    /// Another device of the account.
    OtherDevice,
    /// A file that `export` has written, which may be older than a correction.
    OwnExport,
}

/// What the reader of an export knows about a message, beyond what is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct Reading {
    /// Number of files that the export has for it. Those that are here already are not encrypted again.
    pub(crate) files: usize,
    /// Whether the export lacks the name of its author, or of someone in its event.
    pub(crate) has_stand_in: bool,
    /// Whether its first line is the other program's note that a file was left out.
    pub(crate) has_placeholder: bool,
    /// Whether its text is the other program's note that it was deleted.
    pub(crate) is_deleted: bool,
    /// The event before it, if both are at the top of their chat. The ranks of those do not follow from their own times.
    pub(crate) previous_event: Option<MessageId>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ForeignMessage {
    pub(crate) place: Place,
    pub(crate) id: MessageId,
    pub(crate) origin: Origin,
    /// The id of its author in the other program. It is not stored.
    pub(crate) author_id: Option<String>,
    pub(crate) is_own: bool,
    pub(crate) kind: MessageKind,
    pub(crate) sent: Millis,
    pub(crate) rank: Millis,
    pub(crate) imported: Millis,
    /// `None` if it was deleted.
    pub(crate) text: Option<String>,
    pub(crate) files: Vec<StoredFile>,
    pub(crate) source: Source,
    pub(crate) answers: Option<MessageId>,
    pub(crate) edited: Option<Millis>,
    pub(crate) forwarded: bool,
}

impl ForeignMessage {
    /// Converts a line of a Posthouse export. Returns `None` unless the message was imported from another messenger.
    pub(crate) fn of_export(message: &Message, source: Source) -> Option<Self> {
        let origin = Origin { quoted_author: None, ..message.origin.clone()? };
        let (text, files) = imports::text_and_files(message);
        Some(Self {
            place: Place {
                room: message.room,
                peer: message.peer_account,
                alias: message.peer.clone(),
                name: message.room_name.clone(),
            },
            id: message.id?,
            origin,
            author_id: None,
            is_own: message.direction == Direction::Out,
            kind: message.kind,
            sent: message.sent,
            rank: message.written.unwrap_or(message.sent),
            imported: message.received.unwrap_or_default(),
            text,
            files,
            source,
            answers: message.answers.as_ref().map(|quote| quote.id),
            edited: message.edited,
            forwarded: message.forwarded,
        })
    }
}
