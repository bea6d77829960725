//! Reads the chats that earlier imports have brought. The ids of one chat's messages begin with the same bytes.

use posthouse_spec::{AccountId, MessageId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::foreign::Place;
use crate::error::VaultError;
use crate::vault::db::columns::{id, number};
use crate::vault::db::sql::Sql as _;

/// Number of bytes that the ids of a chat share.
pub(crate) const PREFIX: usize = 4;

/// A chat of an earlier import.
pub(crate) struct ImportedChat {
    /// The id of one of its messages.
    pub(crate) some_id: MessageId,
    pub(crate) place: Place,
}

/// What is compared of a stored message.
pub(crate) struct StoredMessage {
    pub(crate) id: MessageId,
    pub(crate) rank: u64,
    pub(crate) sent: Millis,
    pub(crate) text: String,
    /// The size of its first file.
    pub(crate) file: Option<u64>,
    pub(crate) is_edited: bool,
    /// Whether it is a message of someone other than the user.
    pub(crate) is_received: bool,
    /// Whether the user has deleted it.
    pub(crate) is_hidden: bool,
}

/// Returns the lowest and the highest id that a message can have in the chat of another.
pub(crate) fn ids_around(id: &MessageId) -> [MessageId; 2] {
    [0, u8::MAX].map(|filler| {
        let mut bound = *id.as_bytes();
        bound[PREFIX..].fill(filler);
        MessageId::new(bound)
    })
}

/// Returns the chats that came from a program.
pub(crate) fn of_program(db: &Connection, program: &str) -> Result<Vec<ImportedChat>, VaultError> {
    let read = |row: &Row<'_>| {
        let place = Place {
            room: row.get::<_, Option<[u8; 32]>>("room")?.map(RoomId::new),
            peer: row.get::<_, Option<[u8; 32]>>("peer")?.map(AccountId::new),
            alias: row.get::<_, Option<String>>("to_alias")?.and_then(|alias| alias.parse().ok()),
            name: None,
        };
        Ok((
            ImportedChat { some_id: id(row, "id", MessageId::from_slice)?, place },
            row.get::<_, Option<bool>>("fits")?,
        ))
    };
    let query = "SELECT id, room, peer, to_alias, details ->> '$.origin.program' = ?2 AS fits
         FROM messages INDEXED BY messages_imported_once
         WHERE id > ?1 AND account IS NULL AND details ->> '$.origin.import' IS NOT NULL ORDER BY id LIMIT 1";
    let (mut chats, mut after) = (Vec::new(), MessageId::new([0; 32]));
    while let Some((chat, fits)) = db.optional(query, params![after.as_bytes(), program], read)? {
        [_, after] = ids_around(&chat.some_id);
        chats.extend((fits == Some(true)).then_some(chat));
    }
    Ok(chats)
}

macro_rules! between {
    ($order:literal) => {
        concat!(
            "SELECT id, rank, sent, coalesce(text, '') AS text, details ->> '$.files[0].size' AS file, edited IS NOT NULL AS edited,
                 kind = 'text' AND outgoing = 0 AS received, kind = 'control' AS hidden
             FROM messages INDEXED BY messages_id WHERE id > ? AND id <= ? AND account IS NULL AND rank < 1 << 62 ORDER BY id ",
            $order,
            " LIMIT +?"
        )
    };
}

/// Returns the first imported messages whose ids are after one and up to another.
pub(crate) fn first_between(
    db: &Connection,
    [after, last]: [MessageId; 2],
    limit: u32,
) -> Result<Vec<StoredMessage>, VaultError> {
    db.all(between!("ASC"), params![after.as_bytes(), last.as_bytes(), limit], read)
}

/// Like [`first_between`], but returns the last ones.
pub(crate) fn last_between(
    db: &Connection,
    [after, last]: [MessageId; 2],
    limit: u32,
) -> Result<Vec<StoredMessage>, VaultError> {
    db.all(between!("DESC"), params![after.as_bytes(), last.as_bytes(), limit], read)
}

/// Checks whether a message with this id is stored, or was deleted by the user.
pub(crate) fn has(db: &Connection, id: &MessageId) -> Result<bool, VaultError> {
    db.exists("SELECT 1 FROM messages WHERE id = ?", params![id.as_bytes()])
}

fn read(row: &Row<'_>) -> Result<StoredMessage, VaultError> {
    Ok(StoredMessage {
        id: id(row, "id", MessageId::from_slice)?,
        rank: number(row, "rank")?,
        sent: Millis(number(row, "sent")?),
        text: row.get("text")?,
        file: row.get::<_, Option<i64>>("file")?.map(i64::unsigned_abs),
        is_edited: row.get("edited")?,
        is_received: row.get("received")?,
        is_hidden: row.get("hidden")?,
    })
}
