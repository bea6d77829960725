//! Files of own messages: which ones the relay does not have yet, and which ones were sent before.

use posthouse_spec::{BlobName, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{id, int, json, json_column, number};
use crate::vault::db::sql::{Sql as _, first};

/// A file that waits to be uploaded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Upload {
    /// Number of the message.
    pub(crate) local: u64,
    /// Whether somebody asked for it because it has expired.
    pub(crate) requested: bool,
    /// Whether the message is an own one.
    pub(crate) own: bool,
    /// Whether the message was forwarded. Then others have the file already.
    pub(crate) forwarded: bool,
    /// The file.
    pub(crate) file: StoredFile,
}

/// Stores that a file of a message is to be uploaded.
pub(crate) fn put(db: &Connection, local: u64, blob: &BlobName) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO uploads (local, blob) VALUES (?, ?)",
        params![int(local), blob.as_bytes()],
    )?;
    // The relay would delete it after the upload.
    forget_released(db, blob)?;
    let counted = db.run(
        "UPDATE file_references SET counted = 1 WHERE local = ? AND blob = ? AND counted = 0",
        params![int(local), blob.as_bytes()],
    )?;
    if counted == 0 {
        return Ok(());
    }
    db.run(
        "INSERT INTO shared_files (blob, messages) VALUES (?, 1)
         ON CONFLICT (blob) DO UPDATE SET messages = messages + 1",
        params![blob.as_bytes()],
    )?;
    Ok(())
}

/// Somebody in a room asks for a file. If a message there has it, it is uploaded again: at once if the message is
/// an own one, otherwise from `later` on. A file from another program is only for the own devices.
pub(crate) fn request(
    db: &Connection,
    room: &RoomId,
    blob: &BlobName,
    now: Millis,
    later: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO uploads (local, blob, due)
         SELECT m.local, f.blob, CASE WHEN m.outgoing = 1 OR m.account IS NULL THEN ?1 ELSE ?2 END
         FROM file_references f JOIN messages m ON m.local = f.local JOIN blobs b ON b.blob = f.blob
         WHERE f.blob = ?3 AND (m.account IS NOT NULL AND m.room IN (SELECT room FROM rooms WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?4))
             OR ((m.room = m.peer OR b.imported) AND EXISTS (SELECT 1 FROM rooms WHERE room = ?4 AND kind = 4)))
         ORDER BY m.outgoing DESC LIMIT 1",
        params![int(now.0), int(later.0), blob.as_bytes(), room.as_bytes()],
    )?;
    Ok(())
}

/// Returns the time at which the next requested file is to be uploaded.
pub(crate) fn next_due(db: &Connection) -> Result<Option<Millis>, VaultError> {
    let due: Option<i64> = db.one("SELECT min(due) FROM uploads", &[], first)?;
    Ok(due.map(|due| Millis(due.unsigned_abs())))
}

/// A requested file was uploaded, or cannot be.
pub(crate) fn forget(db: &Connection, upload: &Upload) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM uploads WHERE local = ? AND blob = ?",
        params![int(upload.local), upload.file.blob.as_bytes()],
    )?;
    Ok(())
}

/// Returns the files to upload now, small ones first, requested ones last.
pub(crate) fn all(db: &Connection, now: Millis) -> Result<Vec<Upload>, VaultError> {
    let mut uploads = Vec::new();
    let take = |row: &Row<'_>| {
        let (local, blob) = (number(row, "local")?, id(row, "blob", BlobName::from_slice)?);
        let (requested, own) = (number(row, "requested")? == 1, number(row, "own")? == 1);
        let details: Details = json(row, "details")?.unwrap_or_default();
        let file = details.files.into_iter().find(|file| file.blob == blob);
        let forwarded = details.forwarded;
        uploads.extend(file.map(|file| Upload { local, requested, own, forwarded, file }));
        Ok(())
    };
    db.each(
        "SELECT u.local AS local, u.blob AS blob, u.due IS NOT NULL AS requested, m.outgoing AS own, m.details AS details
         FROM uploads u JOIN messages m ON m.local = u.local WHERE coalesce(u.due, 0) <= ? ORDER BY requested, u.local",
        params![int(now.0)],
        take,
    )?;
    uploads.sort_by_key(|upload| (upload.requested, upload.file.size));
    Ok(uploads)
}

/// Returns whether a file is still to be uploaded: its message may have been deleted, or failed, meanwhile.
pub(crate) fn is_waiting(db: &Connection, upload: &Upload) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM uploads WHERE local = ? AND blob = ?)",
        params![int(upload.local), upload.file.blob.as_bytes()],
        first,
    )
}

/// Returns whether a file or a large picture is to be uploaded now, or to be deleted on the relay.
pub(crate) fn any(db: &Connection, now: Millis) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM uploads WHERE coalesce(due, 0) <= ?1) OR EXISTS (SELECT 1 FROM released_files)
         OR EXISTS (SELECT 1 FROM large_pictures WHERE due <= ?1)",
        params![int(now.0)],
        first,
    )
}

/// A file was uploaded, and is kept until `expires` if that is known. Returns whether the message has no other file to upload.
pub(crate) fn finish(db: &Connection, upload: &Upload, expires: Option<Millis>) -> Result<bool, VaultError> {
    let blob = upload.file.blob;
    change_details(db, upload.local, |details| {
        for file in details.files.iter_mut().filter(|file| file.blob == blob) {
            file.expires = expires.or(file.expires);
        }
    })?;
    forget(db, upload)?;
    db.one("SELECT NOT EXISTS (SELECT 1 FROM uploads WHERE local = ?)", params![int(upload.local)], first)
}

/// The files of a message are not uploaded any more. Those that were are deleted on the relay, and another message
/// with them needs a new upload.
pub(crate) fn give_up(db: &Connection, local: u64) -> Result<(), VaultError> {
    release(db, local)?;
    for table in ["uploads", "sent_files"] {
        let delete = format!("DELETE FROM {table} WHERE local = ?");
        db.run(&delete, params![int(local)])?;
    }
    Ok(())
}

/// Gives up the uploads of a message that has failed for another reason, if it has any.
pub(crate) fn stop(db: &Connection, local: u64) -> Result<(), VaultError> {
    let waits: bool = db.one(
        "SELECT EXISTS (SELECT 1 FROM uploads WHERE local = ? AND due IS NULL)",
        params![int(local)],
        first,
    )?;
    if waits { give_up(db, local) } else { Ok(()) }
}

/// Stores that the relay can delete the files of an own message, unless another own message has them.
/// Must be called before the message is deleted.
pub(crate) fn release(db: &Connection, local: u64) -> Result<(), VaultError> {
    for change in [
        "UPDATE shared_files SET messages = messages - 1
         WHERE blob IN (SELECT blob FROM file_references WHERE local = ?1 AND counted = 1)",
        "UPDATE file_references SET counted = 0 WHERE local = ?1",
        "INSERT OR IGNORE INTO released_files (blob)
         SELECT blob FROM file_references f JOIN messages m USING (local) WHERE local = ?1 AND m.outgoing = 1
             AND f.blob NOT IN (SELECT blob FROM large_pictures WHERE due IS NOT NULL)
             AND NOT EXISTS (SELECT 1 FROM shared_files s WHERE s.blob = f.blob AND s.messages > 0)
             AND NOT EXISTS (SELECT 1 FROM file_references g JOIN messages n USING (local)
                 WHERE g.blob = f.blob AND g.local <> ?1 AND n.outgoing = 1 AND n.account IS NOT NULL AND n.state <> 'failed')",
    ] {
        db.run(change, params![int(local)])?;
    }
    db.run("DELETE FROM shared_files WHERE messages <= 0", &[])?;
    Ok(())
}

/// Returns the files that the relay can delete.
pub(crate) fn released(db: &Connection) -> Result<Vec<BlobName>, VaultError> {
    db.all("SELECT blob FROM released_files", &[], |row| id(row, "blob", BlobName::from_slice))
}

/// The relay knows that it can delete a file.
pub(crate) fn forget_released(db: &Connection, blob: &BlobName) -> Result<(), VaultError> {
    let blob = blob.as_bytes().as_slice();
    db.run("DELETE FROM released_files WHERE blob = ?", params![blob])?;
    Ok(())
}

/// Stores that a view-once file was opened. Returns whether all files of the message were.
pub(crate) fn mark_opened(db: &Connection, local: u64, blob: &BlobName) -> Result<bool, VaultError> {
    let mut all = false;
    change_details(db, local, |details| {
        for file in details.files.iter_mut().filter(|file| file.blob == *blob) {
            file.opened = true;
        }
        all = details.files.iter().all(|file| file.once && file.opened);
    })?;
    Ok(all)
}

/// Returns the file that was sent with this content before.
pub(crate) fn sent_before(db: &Connection, digest: &[u8; 32]) -> Result<Option<StoredFile>, VaultError> {
    let read = |row: &Row<'_>| {
        let blob = id(row, "blob", BlobName::from_slice)?;
        let details: Details = json(row, "details")?.unwrap_or_default();
        Ok(details.files.into_iter().find(|file| file.blob == blob))
    };
    let file = db.optional(
        "SELECT m.details AS details, s.blob AS blob FROM sent_files s JOIN messages m ON m.local = s.local WHERE s.digest = ?",
        params![digest.as_slice()],
        read,
    )?;
    Ok(file.flatten())
}

/// Stores which message has a file with this content.
pub(crate) fn remember(
    db: &Connection,
    digest: &[u8; 32],
    blob: &BlobName,
    local: u64,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO sent_files (digest, blob, local) VALUES (?, ?, ?)",
        params![digest.as_slice(), blob.as_bytes(), int(local)],
    )?;
    Ok(())
}

/// Changes the details of a message.
fn change_details(db: &Connection, local: u64, change: impl FnOnce(&mut Details)) -> Result<(), VaultError> {
    let stored = db.optional("SELECT details FROM messages WHERE local = ?", params![int(local)], |row| {
        json(row, "details")
    })?;
    let Some(stored) = stored else { return Ok(()) };
    let mut details: Details = stored.unwrap_or_default();
    change(&mut details);
    db.run("UPDATE messages SET details = ? WHERE local = ?", params![json_column(&details)?, int(local)])?;
    Ok(())
}
