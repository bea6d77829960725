//! Messages from other programs, and the imports that brought them.
//!
//! Such a message has an [`Origin`] and no account. Its rank orders it, `sent` is its time, and `received` is that of its import.
//! In a direct chat it has no room.

use posthouse_spec::room::{RoomKind, Suite};
use posthouse_spec::{AccountId, Alias, MessageId, Millis, RoomId};
use rusqlite::{Connection, Row, params};
use serde::{Deserialize, Serialize};

use super::{imports, order, search_forms};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::file::StoredFile;
use crate::model::import::{Origin, PastImport};
use crate::model::message::{Direction, Message};
use crate::model::room::MessageKind;
use crate::model::room_summary::RoomSummary;
use crate::vault::account::owner::Owner;
use crate::vault::account::records;
use crate::vault::db::columns::{int, json, json_column, number};
use crate::vault::db::handle::Database;
use crate::vault::db::sql::{Sql as _, first};

/// The end of the id of a chat that exists only as an import.
const READ_ONLY: &[u8; 8] = b"imported";
/// The text of a message of which the export has nothing, such as one that Element could not decrypt.
pub(crate) const ABSENT: &str = "[not in the export]";
/// Number of messages that one transaction removes.
const REMOVED_AT_ONCE: u32 = 500;

/// The value of the record `import/IMPORT`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct ImportRecord {
    pub(crate) program: String,
    pub(crate) name: String,
    pub(crate) time: Millis,
    pub(crate) complete: bool,
}

/// The chat of a message.
#[derive(Debug, Clone, Default)]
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
}

/// Returns the id of a chat that exists only as an import.
pub(crate) fn read_only_room(mut hash: [u8; 32]) -> RoomId {
    hash[24..].copy_from_slice(READ_ONLY);
    RoomId::new(hash)
}

#[derive(Debug, Clone)]
pub(crate) struct ForeignMessage {
    pub(crate) place: Place,
    pub(crate) id: MessageId,
    pub(crate) origin: Origin,
    pub(crate) is_own: bool,
    pub(crate) kind: MessageKind,
    pub(crate) sent: Millis,
    pub(crate) rank: Millis,
    pub(crate) imported: Millis,
    /// `None` if it was deleted.
    pub(crate) text: Option<String>,
    pub(crate) files: Vec<StoredFile>,
    /// Whether the content of the files comes with it.
    pub(crate) has_content: bool,
    pub(crate) answers: Option<MessageId>,
    pub(crate) edited: bool,
    pub(crate) forwarded: bool,
}

impl ForeignMessage {
    /// Converts a line of an own export, if it is such a message.
    pub(crate) fn of_export(message: &Message) -> Option<Self> {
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
            is_own: message.direction == Direction::Out,
            kind: message.kind,
            sent: message.sent,
            rank: message.written.unwrap_or(message.sent),
            imported: message.received.unwrap_or_default(),
            text,
            files,
            has_content: false,
            answers: message.answers.as_ref().map(|quote| quote.id),
            edited: message.edited.is_some(),
            forwarded: message.forwarded,
        })
    }
}

/// Checks that the user has not deleted a message, and that it is not here with its text and as many files. If their content comes
/// with it, only files count that are on this device: the one that had them may be lost.
pub(crate) fn is_new(db: &Connection, message: &ForeignMessage, files: usize) -> Result<bool, VaultError> {
    db.one(
        "SELECT NOT EXISTS (SELECT 1 FROM records WHERE name = 'hidden/' || lower(hex(?1)) AND value IS NOT NULL)
         AND NOT EXISTS (SELECT 1 FROM messages WHERE id = ?1 AND (rank = 1 << 62 OR kind <> 'control'
             AND (text IS NOT ?4 OR text IS ?5)
             AND ?2 <= (SELECT count(*) FROM file_references f
                 WHERE f.local = messages.local AND (NOT ?3 OR EXISTS (SELECT 1 FROM blobs b WHERE b.blob = f.blob)))))",
        params![message.id.as_bytes(), int(files as u64), message.has_content, ABSENT, &message.text],
        first,
    )
}

/// The result of [`store`].
pub(crate) struct Stored {
    pub(crate) local: u64,
    /// Whether it has only got what an earlier import lacked.
    pub(crate) was_here: bool,
}

/// Returns a stored text without the lines that stand for missing files: our notes at its end, or else the other program's in its
/// first line.
fn caption(text: &str, has_files: bool) -> String {
    let is_note = |line: &str| line.starts_with('[') && line.ends_with(" in the export]");
    let has_placeholder = !has_files && !text.lines().any(is_note);
    text.lines().skip(has_placeholder.into()).filter(|line| !is_note(line)).collect::<Vec<_>>().join("\n")
}

/// Stores a message if it [is new](is_new). One that is only completed keeps its place and author, and stays with its first import.
pub(crate) fn store(
    db: &Connection,
    owner: &Owner,
    message: &ForeignMessage,
) -> Result<Option<Stored>, VaultError> {
    if !is_new(db, message, message.files.len())? {
        return Ok(None);
    }
    let (id, place) = (message.id.as_bytes().as_slice(), &message.place);
    let (mut origin, mut is_own, mut rank, mut text, mut was_here) =
        (message.origin.clone(), message.is_own, message.rank, message.text.clone(), false);
    let read = |row: &Row<'_>| {
        Ok((
            json(row, "details")?,
            number(row, "rank")?,
            row.get("outgoing")?,
            row.get::<_, Option<String>>("text")?,
        ))
    };
    let stored =
        db.optional("SELECT details, outgoing, rank, text FROM messages WHERE id = ?", params![id], read)?;
    if let Some((details, stored_rank, is_outgoing, stored_text)) = stored {
        if let Some(Details { origin: Some(first), files, .. }) = details {
            (origin, rank, was_here) = (first, Millis(stored_rank), true);
            is_own = is_outgoing;
            // An iPhone leaves out most captions when it exports the media.
            if let (Some(""), Some(earlier)) = (text.as_deref(), stored_text) {
                text = Some(caption(&earlier, !files.is_empty()));
            }
        }
        db.run("DELETE FROM messages WHERE id = ?", params![id])?;
    }
    if let Some(room) = place.room.filter(|room| room.as_bytes().ends_with(READ_ONLY)) {
        create_room(db, owner, &room, message)?;
    }
    let details = Details {
        forwarded: message.forwarded,
        files: message.files.clone(),
        origin: Some(origin),
        ..Details::default()
    };
    let inserted = db.insert(
        "INSERT INTO messages (room, peer, to_alias, id, outgoing, sent, received, text, rank, moment,
             kind, about, details, edited, deleted, state)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13,
             iif(?14, ?6, NULL), iif(?8 IS NULL, ?6, NULL), iif(?5, 'accepted', 'received'))",
        params![
            place.room.as_ref().map(|room| room.as_bytes().as_slice()),
            place.peer.as_ref().map(|peer| peer.as_bytes().as_slice()),
            place.alias.as_ref().map(ToString::to_string),
            id,
            is_own,
            int(message.sent.0),
            int(message.imported.0),
            &text,
            int(rank.0),
            order::of_imported(rank, 0),
            message.kind.name(),
            message.answers.as_ref().map(|id| id.as_bytes().as_slice()),
            json_column(&details)?,
            message.edited,
        ],
    )?;
    Ok(inserted.map(|local| Stored { local, was_here }))
}

/// Of two devices that have imported one message at the same time, the import with the lower id gets it. So all remove the same.
pub(crate) fn settle_import(db: &Connection, message: &ForeignMessage) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET details = json_set(details, '$.origin.import', ?2)
         WHERE id = ?1 AND details ->> '$.origin.import' > ?2",
        params![message.id.as_bytes(), &message.origin.import],
    )?;
    Ok(())
}

/// Creates a group that is over, unless it exists. So lists, backups and earlier versions need no other kind of chat.
fn create_room(
    db: &Connection,
    owner: &Owner,
    room: &RoomId,
    first: &ForeignMessage,
) -> Result<(), VaultError> {
    let room = room.as_bytes().as_slice();
    if db.exists("SELECT 1 FROM rooms WHERE room = ?", params![room])? {
        return Ok(());
    }
    db.run(
        "INSERT INTO rooms (room, kind, suite, state, hub, epoch, first_epoch, reason, created)
         VALUES (?, ?, ?, 'left', ?, 0, 0, ?, ?)",
        params![
            room,
            int(RoomKind::Group.code()),
            int(Suite::ALL[0].code()),
            owner.alias.domain.as_str(),
            RoomSummary::IMPORTED,
            int(first.imported.0),
        ],
    )?;
    db.run(
        "REPLACE INTO room_infos (room, version, id, name, description) VALUES (?1, 0, ?1, ?2, '')",
        params![room, first.place.name.as_ref().unwrap_or(&first.origin.program)],
    )?;
    Ok(())
}

/// Selects the messages of the conversation `?1` that were imported until `?2`.
macro_rules! in_conversation {
    () => {
        "SELECT local FROM (SELECT local, received, details FROM messages WHERE peer = ?1 AND rank < 1 << 62
            UNION ALL SELECT local, received, details FROM messages WHERE room = ?1 AND rank < 1 << 62 AND +peer IS NULL)
         WHERE received <= ?2 AND details -> 'origin' IS NOT NULL"
    };
}

/// Checks whether a conversation has messages from another program.
pub(crate) fn any_in(db: &Connection, conversation: &[u8]) -> Result<bool, VaultError> {
    db.exists(in_conversation!(), params![conversation, i64::MAX])
}

/// Leaves the messages of a conversation that were imported until a time to [`remove_some`]. Returns their number.
pub(crate) fn clear(db: &Connection, conversation: &[u8], at: Millis) -> Result<u64, VaultError> {
    let count = db
        .one(
            concat!("SELECT count(*) FROM (", in_conversation!(), ")"),
            params![conversation, int(at.0)],
            first::<i64>,
        )?
        .unsigned_abs();
    if count > 0 {
        db.run(
            "INSERT INTO cleared_imports (conversation, at) VALUES (?, ?)",
            params![conversation, int(at.0)],
        )?;
    }
    Ok(count)
}

/// Returns the name of the record of an import.
pub(crate) fn record(import: &str) -> String {
    format!("import/{import}")
}

pub(crate) fn set_record(
    db: &Connection,
    import: &str,
    value: &ImportRecord,
    now: Millis,
) -> Result<(), VaultError> {
    let value = serde_json::to_string(value).map_err(|error| VaultError::Content(error.to_string()))?;
    records::set(db, &record(import), Some(value), now)
}

/// Lists the import of a message from an own export, if it is unknown or was removed.
pub(crate) fn revive(db: &Connection, origin: &Origin, now: Millis) -> Result<(), VaultError> {
    if records::find(db, &record(&origin.import))?.is_some_and(|record| record.value.is_some()) {
        return Ok(());
    }
    let value = ImportRecord {
        program: origin.program.clone(),
        name: origin.program.clone(),
        time: now,
        complete: true,
    };
    set_record(db, &origin.import, &value, now)
}

pub(crate) fn is_removed(db: &Connection, import: &str) -> Result<bool, VaultError> {
    Ok(records::find(db, &record(import))?.is_some_and(|record| record.value.is_none()))
}

/// Returns the imports, the oldest first.
pub(crate) fn list(db: &Connection) -> Result<Vec<PastImport>, VaultError> {
    let mut all = Vec::new();
    let take = |row: &Row<'_>| {
        if let Ok(Some(ImportRecord { program, name, time, complete })) = json(row, "value") {
            all.push(PastImport {
                import: row.get("import")?,
                program,
                name,
                time,
                complete,
                messages: number(row, "messages")?,
            });
        }
        Ok(())
    };
    db.each(
        "SELECT substr(name, 8) AS import, value, (SELECT count(*) FROM messages INDEXED BY messages_of_import
            WHERE account IS NULL AND details ->> '$.origin.import' = substr(r.name, 8)) AS messages
         FROM records r WHERE name GLOB 'import/*' AND value IS NOT NULL ORDER BY value ->> 'time'",
        &[],
        take,
    )?;
    Ok(all)
}

/// Selects the messages whose import was removed.
macro_rules! removed {
    () => {
        "SELECT local FROM records r CROSS JOIN messages INDEXED BY messages_of_import
         WHERE r.name GLOB 'import/*' AND r.value IS NULL
            AND account IS NULL AND details ->> '$.origin.import' = substr(r.name, 8)"
    };
}

/// Checks whether [`remove_some`] has work.
pub(crate) fn any_removed(db: &Connection) -> Result<bool, VaultError> {
    Ok(any_to_delete(db)? || db.exists("SELECT 1 FROM index_traces", &[])?)
}

fn any_to_delete(db: &Connection) -> Result<bool, VaultError> {
    db.exists(concat!(removed!(), " UNION ALL SELECT 0 FROM cleared_imports"), &[])
}

/// Deletes some messages of removed imports and cleared chats. With the last ones, the chats go that have nothing else.
pub(crate) async fn remove_some(database: &mut Database) -> Result<(), VaultError> {
    let db = database.connection()?;
    if !any_to_delete(db)? {
        return search_forms::erase_traces(database).await;
    }
    search_forms::delete_many(
        db,
        concat!("DELETE FROM messages WHERE local IN (", removed!(), " LIMIT +?)"),
        params![REMOVED_AT_ONCE],
    )?;
    if let Some((conversation, at)) =
        db.optional("SELECT conversation, at FROM cleared_imports", &[], |row| {
            Ok((row.get::<_, Vec<u8>>(0)?, row.get::<_, i64>(1)?))
        })?
    {
        let delete = concat!("DELETE FROM messages WHERE local IN (", in_conversation!(), " LIMIT +?3)");
        if search_forms::delete_many(db, delete, params![conversation, at, REMOVED_AT_ONCE])?
            < REMOVED_AT_ONCE.into()
        {
            db.run(
                "DELETE FROM cleared_imports WHERE conversation = ? AND at = ?",
                params![conversation, at],
            )?;
        }
    }
    if !any_to_delete(db)? {
        for room in db.all(
            "DELETE FROM rooms WHERE state = 'left' AND reason = ?
             AND NOT EXISTS (SELECT 1 FROM messages m WHERE m.room = rooms.room AND m.kind <> 'control') RETURNING room",
            params![RoomSummary::IMPORTED],
            first::<Vec<u8>>,
        )? {
            for delete in ["DELETE FROM room_infos WHERE room = ?", "DELETE FROM messages WHERE room = ?"] {
                db.run(delete, params![&room])?;
            }
        }
    }
    Ok(())
}
