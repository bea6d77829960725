//! Messages from other programs, and the imports that brought them.
//!
//! Such a message has an [`Origin`] and no account. Its rank orders it, `sent` is its time, and `received` is that of its import.
//! In a direct chat it has no room.

use posthouse_spec::room::{RoomKind, Suite};
use posthouse_spec::{MessageId, Millis, RoomId};
use rusqlite::{Connection, Row, params};
use serde::{Deserialize, Serialize};

use super::foreign::{ForeignMessage, Source};
use super::reimported::{Change, Earlier};
use super::{actions, order, search_forms};
use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::import::{Origin, PastImport};
use crate::model::room_summary::RoomSummary;
use crate::vault::account::owner::Owner;
use crate::vault::account::records;
use crate::vault::db::columns::{int, json, json_column, number};
use crate::vault::db::handle::Database;
use crate::vault::db::sql::{Sql as _, first};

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

/// Checks whether the user has deleted a message, or a message of Posthouse has its id.
fn is_unwanted(db: &Connection, id: &MessageId) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM records WHERE name = 'hidden/' || lower(hex(?1)) AND value IS NOT NULL)
         OR EXISTS (SELECT 1 FROM messages WHERE id = ?1 AND +rank = 1 << 62)",
        params![id.as_bytes()],
        first,
    )
}

/// Checks whether [`store`] would take so many files for a message.
pub(crate) fn needs_files(
    db: &Connection,
    message: &ForeignMessage,
    files: usize,
) -> Result<bool, VaultError> {
    Ok(!is_unwanted(db, &message.id)?
        && Earlier::find(db, message)?.is_none_or(|earlier| earlier.lacks_files(message.source, files)))
}

/// The result of [`store`].
pub(crate) struct Stored {
    pub(crate) local: u64,
    pub(crate) change: Change,
    /// The import to which it belongs.
    pub(crate) import: String,
}

/// Stores a message, or what it adds to its stored version or corrects in it. Returns `None` if nothing changes.
pub(crate) fn store(
    db: &Connection,
    owner: &Owner,
    message: &ForeignMessage,
) -> Result<Option<Stored>, VaultError> {
    if is_unwanted(db, &message.id)? {
        // The next export may find a deleted message only by its time, so that follows the times around it.
        db.run(
            "UPDATE messages SET sent = ?2 WHERE id = ?1 AND kind = 'control' AND account IS NULL AND +rank < 1 << 62 AND sent <> ?2",
            params![message.id.as_bytes(), int(message.sent.0)],
        )?;
        return Ok(None);
    }
    let merged = match Earlier::find(db, message)?.map(|earlier| earlier.merge(message)) {
        Some(None) => return Ok(None),
        merged => merged.flatten(),
    };
    let (message, change) =
        merged.as_ref().map_or((message, Change::Added), |(merged, change)| (merged, *change));
    // A new local number puts the message at the end of what the other devices are to get.
    db.run("DELETE FROM messages WHERE id = ?", params![message.id.as_bytes()])?;
    Ok(insert(db, owner, message)?.map(|local| Stored {
        local,
        change,
        import: message.origin.import.clone(),
    }))
}

/// Deletes something that an earlier version of Posthouse has taken for a message, on all devices. Returns whether it was here.
pub(crate) fn retract(db: &Connection, id: &MessageId, now: Millis) -> Result<bool, VaultError> {
    let query = "SELECT local FROM messages WHERE id = ? AND details -> 'origin' IS NOT NULL";
    let Some(local) = db.optional(query, params![id.as_bytes()], |row| number(row, "local"))? else {
        return Ok(false);
    };
    actions::hide(db, local)?;
    records::set(db, &format!("hidden/{id}"), Some("true".to_owned()), now)?;
    Ok(true)
}

fn insert(db: &Connection, owner: &Owner, message: &ForeignMessage) -> Result<Option<u64>, VaultError> {
    let (id, place) = (message.id.as_bytes().as_slice(), &message.place);
    if let Some(room) = place.read_only_room() {
        put_room(db, owner, &room, message)?;
    }
    let details = Details {
        forwarded: message.forwarded,
        files: message.files.clone(),
        origin: Some(message.origin.clone()),
        ..Details::default()
    };
    db.insert(
        "INSERT INTO messages (room, peer, to_alias, id, outgoing, sent, received, text, rank, moment,
             kind, about, details, edited, deleted, state)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13,
             ?14, iif(?8 IS NULL, ?6, NULL), iif(?5, 'accepted', 'received'))",
        params![
            place.room.as_ref().map(|room| room.as_bytes().as_slice()),
            place.peer.as_ref().map(|peer| peer.as_bytes().as_slice()),
            place.alias.as_ref().map(ToString::to_string),
            id,
            message.is_own,
            int(message.sent.0),
            int(message.imported.0),
            &message.text,
            int(message.rank.0),
            order::of_imported(message.rank, 0),
            message.kind.name(),
            message.answers.as_ref().map(|id| id.as_bytes().as_slice()),
            json_column(&details)?,
            message.edited.map(|edited| int(edited.0)),
        ],
    )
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

/// Creates a group that is over, or gives it its latest name. So lists, backups and earlier versions need no other kind of chat.
fn put_room(db: &Connection, owner: &Owner, room: &RoomId, first: &ForeignMessage) -> Result<(), VaultError> {
    let room = room.as_bytes().as_slice();
    if db.exists("SELECT 1 FROM rooms WHERE room = ?", params![room])? {
        let name = first.place.name.as_ref().filter(|_| first.source != Source::OwnExport);
        db.run("UPDATE room_infos SET name = ?2 WHERE room = ?1 AND name <> ?2", params![room, name])?;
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
