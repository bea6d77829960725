//! Table of the large versions of the pictures of people and rooms.

use posthouse_spec::{AccountId, Millis, RoomId};

use super::uploads;
use crate::error::VaultError;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{int, json, json_column};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

fn read(row: &SqliteRow) -> Result<LargePicture, VaultError> {
    let file =
        json(row, "file")?.ok_or_else(|| VaultError::Content("a picture without a file".to_owned()))?;
    Ok(LargePicture { file, sealed: row.try_get("sealed")? })
}

/// Returns the large picture of a person or a room.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    owner: PictureOwner,
) -> Result<Option<LargePicture>, VaultError> {
    let row = sql::query("SELECT file, sealed FROM large_pictures WHERE owner = ?").bind(owner.key());
    row.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Replaces or deletes a large picture. With `keep` this device keeps the new one on the relay. Returns whether that changes
/// what the relay has to store.
pub(crate) async fn replace(
    db: &mut SqliteConnection,
    owner: PictureOwner,
    new: Option<&LargePicture>,
    keep: bool,
) -> Result<bool, VaultError> {
    let released: Option<Option<Vec<u8>>> = sql::query_scalar(
        "DELETE FROM large_pictures WHERE owner = ? AND blob IS NOT ? RETURNING CASE WHEN due IS NOT NULL THEN blob END",
    )
    .bind(owner.key())
    .bind(new.map(|new| new.file.blob.as_bytes().as_slice()))
    .fetch_optional(&mut *db)
    .await?;
    let released = released.flatten();
    if let Some(blob) = &released {
        release(&mut *db, blob).await?;
    }
    let Some(new) = new else { return Ok(released.is_some()) };
    let added = sql::query(
        "INSERT OR IGNORE INTO large_pictures (owner, blob, file, due, sealed) VALUES (?, ?, ?, ?, ?)",
    )
    .bind(owner.key())
    .bind(new.file.blob.as_bytes().as_slice())
    .bind(json_column(&Some(&new.file))?)
    .bind(keep.then_some(0))
    .bind(&new.sealed)
    .execute(&mut *db)
    .await?;
    let is_kept = keep && added.rows_affected() > 0;
    if is_kept {
        uploads::forget_released(db, &new.file.blob).await?;
    }
    Ok(is_kept || released.is_some())
}

/// Stores that the relay can delete a blob.
async fn release(db: &mut SqliteConnection, blob: &[u8]) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO released_files (blob) VALUES (?)").bind(blob).execute(db).await?;
    Ok(())
}

/// Stops keeping a picture on the relay. It stays there until it expires.
pub(crate) async fn stop_keeping(db: &mut SqliteConnection, owner: PictureOwner) -> Result<(), VaultError> {
    sql::query("UPDATE large_pictures SET due = NULL WHERE owner = ?").bind(owner.key()).execute(db).await?;
    Ok(())
}

/// Stores the chunk of a picture that was downloaded.
pub(crate) async fn put_sealed(
    db: &mut SqliteConnection,
    file: &StoredFile,
    sealed: &[u8],
) -> Result<(), VaultError> {
    let update = sql::query("UPDATE large_pictures SET sealed = ? WHERE blob = ?");
    update.bind(sealed).bind(file.blob.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns a picture that is to be uploaded now.
pub(crate) async fn due(db: &mut SqliteConnection, now: Millis) -> Result<Option<LargePicture>, VaultError> {
    let row = sql::query("SELECT file, sealed FROM large_pictures WHERE due <= ? LIMIT 1").bind(int(now.0));
    row.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Returns the time of the next upload.
pub(crate) async fn next_due(db: &mut SqliteConnection) -> Result<Option<Millis>, VaultError> {
    let due: Option<i64> =
        sql::query_scalar("SELECT min(due) FROM large_pictures WHERE due IS NOT NULL").fetch_one(db).await?;
    Ok(due.map(|due| Millis(due.unsigned_abs())))
}

/// Sets the time of the next upload of a picture. Returns `false`, and releases it again, if it was replaced during its upload.
pub(crate) async fn postpone(
    db: &mut SqliteConnection,
    file: &StoredFile,
    until: Millis,
) -> Result<bool, VaultError> {
    let blob = file.blob.as_bytes().as_slice();
    let update =
        sql::query("UPDATE large_pictures SET due = CASE WHEN due IS NOT NULL THEN ? END WHERE blob = ?");
    let is_current = update.bind(int(until.0)).bind(blob).execute(&mut *db).await?.rows_affected() > 0;
    if !is_current {
        release(db, blob).await?;
    }
    Ok(is_current)
}
