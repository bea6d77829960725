//! Table of the large versions of the pictures of people and rooms.

use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::uploads;
use crate::error::VaultError;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{int, json, json_column};
use crate::vault::db::sql::{Sql as _, first};

/// Whose picture it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PictureOwner {
    Person(AccountId),
    Room(RoomId),
}

impl PictureOwner {
    /// Returns the key in the table. It names the kind, because the creator of a room can give it the id of an account.
    fn key(self) -> Vec<u8> {
        match self {
            Self::Person(account) => [b"p".as_slice(), account.as_bytes()].concat(),
            Self::Room(room) => [b"r".as_slice(), room.as_bytes()].concat(),
        }
    }
}

/// The large version of a picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LargePicture {
    /// The reference to it.
    pub(crate) file: StoredFile,
    /// Its only chunk, if that is on this device.
    pub(crate) sealed: Option<Vec<u8>>,
}

fn read(row: &Row<'_>) -> Result<LargePicture, VaultError> {
    let file =
        json(row, "file")?.ok_or_else(|| VaultError::Content("a picture without a file".to_owned()))?;
    Ok(LargePicture { file, sealed: row.get("sealed")? })
}

/// Returns the large picture of a person or a room.
pub(crate) fn find(db: &Connection, owner: PictureOwner) -> Result<Option<LargePicture>, VaultError> {
    db.optional("SELECT file, sealed FROM large_pictures WHERE owner = ?", params![owner.key()], read)
}

/// Replaces or deletes a large picture. With `keep` this device keeps the new one on the relay. Returns whether that changes
/// what the relay has to store.
pub(crate) fn replace(
    db: &Connection,
    owner: PictureOwner,
    new: Option<&LargePicture>,
    keep: bool,
) -> Result<bool, VaultError> {
    let released: Option<Option<Vec<u8>>> = db.optional(
        "DELETE FROM large_pictures WHERE owner = ? AND blob IS NOT ? RETURNING CASE WHEN due IS NOT NULL THEN blob END",
        params![owner.key(), new.map(|new| new.file.blob.as_bytes().as_slice())],
        first,
    )?;
    let released = released.flatten();
    if let Some(blob) = &released {
        release(db, blob)?;
    }
    let Some(new) = new else { return Ok(released.is_some()) };
    let added = db.run(
        "INSERT OR IGNORE INTO large_pictures (owner, blob, file, due, sealed) VALUES (?, ?, ?, ?, ?)",
        params![
            owner.key(),
            new.file.blob.as_bytes(),
            json_column(&Some(&new.file))?,
            keep.then_some(0),
            &new.sealed,
        ],
    )?;
    let is_kept = keep && added > 0;
    if is_kept {
        uploads::forget_released(db, &new.file.blob)?;
    }
    Ok(is_kept || released.is_some())
}

/// Stores that the relay can delete a blob.
fn release(db: &Connection, blob: &[u8]) -> Result<(), VaultError> {
    db.run("INSERT OR IGNORE INTO released_files (blob) VALUES (?)", params![blob])?;
    Ok(())
}

/// Stops keeping a picture on the relay. It stays there until it expires.
pub(crate) fn stop_keeping(db: &Connection, owner: PictureOwner) -> Result<(), VaultError> {
    db.run("UPDATE large_pictures SET due = NULL WHERE owner = ?", params![owner.key()])?;
    Ok(())
}

/// Stores the chunk of a picture that was downloaded.
pub(crate) fn put_sealed(db: &Connection, file: &StoredFile, sealed: &[u8]) -> Result<(), VaultError> {
    db.run("UPDATE large_pictures SET sealed = ? WHERE blob = ?", params![sealed, file.blob.as_bytes()])?;
    Ok(())
}

/// Returns a picture that is to be uploaded now.
pub(crate) fn due(db: &Connection, now: Millis) -> Result<Option<LargePicture>, VaultError> {
    db.optional("SELECT file, sealed FROM large_pictures WHERE due <= ? LIMIT 1", params![int(now.0)], read)
}

/// Returns the time of the next upload.
pub(crate) fn next_due(db: &Connection) -> Result<Option<Millis>, VaultError> {
    let due: Option<i64> = db.one("SELECT min(due) FROM large_pictures WHERE due IS NOT NULL", &[], first)?;
    Ok(due.map(|due| Millis(due.unsigned_abs())))
}

/// Sets the time of the next upload of a picture. Returns `false`, and releases it again, if it was replaced during its upload.
pub(crate) fn postpone(db: &Connection, file: &StoredFile, until: Millis) -> Result<bool, VaultError> {
    let blob = file.blob.as_bytes().as_slice();
    let is_current = db.run(
        "UPDATE large_pictures SET due = CASE WHEN due IS NOT NULL THEN ? END WHERE blob = ?",
        params![int(until.0), blob],
    )? > 0;
    if !is_current {
        release(db, blob)?;
    }
    Ok(is_current)
}
