//! Files of own messages: which ones the relay does not have yet, and which ones were sent before.

use posthouse_spec::{BlobName, Millis, RoomId};

use crate::error::VaultError;
use crate::model::body::Details;
use crate::model::file::StoredFile;
use crate::vault::db::columns::{id, int, json, json_column, number};
use crate::vault::db::sql::{self, AssertSqlSafe, SqliteConnection};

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
pub(crate) async fn put(db: &mut SqliteConnection, local: u64, blob: &BlobName) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO uploads (local, blob) VALUES (?, ?)")
        .bind(int(local))
        .bind(blob.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    // The relay would delete it after the upload.
    forget_released(&mut *db, blob).await?;
    let counted =
        sql::query("UPDATE file_references SET counted = 1 WHERE local = ? AND blob = ? AND counted = 0")
            .bind(int(local))
            .bind(blob.as_bytes().as_slice())
            .execute(&mut *db)
            .await?;
    if counted.rows_affected() == 0 {
        return Ok(());
    }
    sql::query(
        "INSERT INTO shared_files (blob, messages) VALUES (?, 1)
         ON CONFLICT (blob) DO UPDATE SET messages = messages + 1",
    )
    .bind(blob.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Somebody in a room asks for a file. If a message there has it, it is uploaded again: at once if the message is
/// an own one, otherwise from `later` on. A file from another program is only for the own devices.
pub(crate) async fn request(
    db: &mut SqliteConnection,
    room: &RoomId,
    blob: &BlobName,
    now: Millis,
    later: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO uploads (local, blob, due)
         SELECT m.local, f.blob, CASE WHEN m.outgoing = 1 OR m.account IS NULL THEN ?1 ELSE ?2 END
         FROM file_references f JOIN messages m ON m.local = f.local JOIN blobs b ON b.blob = f.blob
         WHERE f.blob = ?3 AND (m.account IS NOT NULL AND m.room IN (SELECT room FROM rooms WHERE conversation = (SELECT conversation FROM rooms WHERE room = ?4))
             OR ((m.room = m.peer OR b.imported) AND EXISTS (SELECT 1 FROM rooms WHERE room = ?4 AND kind = 4)))
         ORDER BY m.outgoing DESC LIMIT 1",
    )
    .bind(int(now.0))
    .bind(int(later.0))
    .bind(blob.as_bytes().as_slice())
    .bind(room.as_bytes().as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the time at which the next requested file is to be uploaded.
pub(crate) async fn next_due(db: &mut SqliteConnection) -> Result<Option<Millis>, VaultError> {
    let due: Option<i64> = sql::query_scalar("SELECT min(due) FROM uploads").fetch_one(db).await?;
    Ok(due.map(|due| Millis(due.unsigned_abs())))
}

/// A requested file was uploaded, or cannot be.
pub(crate) async fn forget(db: &mut SqliteConnection, upload: &Upload) -> Result<(), VaultError> {
    sql::query("DELETE FROM uploads WHERE local = ? AND blob = ?")
        .bind(int(upload.local))
        .bind(upload.file.blob.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the files to upload now, small ones first, requested ones last.
pub(crate) async fn all(db: &mut SqliteConnection, now: Millis) -> Result<Vec<Upload>, VaultError> {
    let rows = sql::query(
        "SELECT u.local AS local, u.blob AS blob, u.due IS NOT NULL AS requested, m.outgoing AS own, m.details AS details
         FROM uploads u JOIN messages m ON m.local = u.local WHERE coalesce(u.due, 0) <= ? ORDER BY requested, u.local",
    )
    .bind(int(now.0))
    .fetch_all(db)
    .await?;
    let mut uploads = Vec::new();
    for row in &rows {
        let (local, blob) = (number(row, "local")?, id(row, "blob", BlobName::from_slice)?);
        let (requested, own) = (number(row, "requested")? == 1, number(row, "own")? == 1);
        let details: Details = json(row, "details")?.unwrap_or_default();
        let file = details.files.into_iter().find(|file| file.blob == blob);
        let forwarded = details.forwarded;
        uploads.extend(file.map(|file| Upload { local, requested, own, forwarded, file }));
    }
    uploads.sort_by_key(|upload| (upload.requested, upload.file.size));
    Ok(uploads)
}

/// Returns whether a file is still to be uploaded: its message may have been deleted, or failed, meanwhile.
pub(crate) async fn is_waiting(db: &mut SqliteConnection, upload: &Upload) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM uploads WHERE local = ? AND blob = ?)")
        .bind(int(upload.local))
        .bind(upload.file.blob.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Returns whether a file or a large picture is to be uploaded now, or to be deleted on the relay.
pub(crate) async fn any(db: &mut SqliteConnection, now: Millis) -> Result<bool, VaultError> {
    Ok(sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM uploads WHERE coalesce(due, 0) <= ?1) OR EXISTS (SELECT 1 FROM released_files)
             OR EXISTS (SELECT 1 FROM large_pictures WHERE due <= ?1)",
    )
    .bind(int(now.0))
    .fetch_one(db)
    .await?)
}

/// A file was uploaded, and is kept until `expires` if that is known. Returns whether the message has no other file to upload.
pub(crate) async fn finish(
    db: &mut SqliteConnection,
    upload: &Upload,
    expires: Option<Millis>,
) -> Result<bool, VaultError> {
    let blob = upload.file.blob;
    change_details(&mut *db, upload.local, |details| {
        for file in details.files.iter_mut().filter(|file| file.blob == blob) {
            file.expires = expires.or(file.expires);
        }
    })
    .await?;
    forget(&mut *db, upload).await?;
    Ok(sql::query_scalar("SELECT NOT EXISTS (SELECT 1 FROM uploads WHERE local = ?)")
        .bind(int(upload.local))
        .fetch_one(db)
        .await?)
}

/// The files of a message are not uploaded any more. Those that were are deleted on the relay, and another message
/// with them needs a new upload.
pub(crate) async fn give_up(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    release(&mut *db, local).await?;
    for table in ["uploads", "sent_files"] {
        let delete = format!("DELETE FROM {table} WHERE local = ?");
        sql::query(AssertSqlSafe(delete)).bind(int(local)).execute(&mut *db).await?;
    }
    Ok(())
}

/// Gives up the uploads of a message that has failed for another reason, if it has any.
pub(crate) async fn stop(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
    let waits = sql::query_scalar("SELECT EXISTS (SELECT 1 FROM uploads WHERE local = ? AND due IS NULL)");
    let waits: bool = waits.bind(int(local)).fetch_one(&mut *db).await?;
    if waits { give_up(db, local).await } else { Ok(()) }
}

/// Stores that the relay can delete the files of an own message, unless another own message has them.
/// Must be called before the message is deleted.
pub(crate) async fn release(db: &mut SqliteConnection, local: u64) -> Result<(), VaultError> {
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
        "DELETE FROM shared_files WHERE messages <= 0",
    ] {
        let query = sql::query(change);
        let query = if change.contains("?1") { query.bind(int(local)) } else { query };
        query.execute(&mut *db).await?;
    }
    Ok(())
}

/// Returns the files that the relay can delete.
pub(crate) async fn released(db: &mut SqliteConnection) -> Result<Vec<BlobName>, VaultError> {
    let rows = sql::query("SELECT blob FROM released_files").fetch_all(db).await?;
    rows.iter().map(|row| id(row, "blob", BlobName::from_slice)).collect()
}

/// The relay knows that it can delete a file.
pub(crate) async fn forget_released(db: &mut SqliteConnection, blob: &BlobName) -> Result<(), VaultError> {
    let blob = blob.as_bytes().as_slice();
    sql::query("DELETE FROM released_files WHERE blob = ?").bind(blob).execute(db).await?;
    Ok(())
}

/// Stores that a view-once file was opened. Returns whether all files of the message were.
pub(crate) async fn mark_opened(
    db: &mut SqliteConnection,
    local: u64,
    blob: &BlobName,
) -> Result<bool, VaultError> {
    let mut all = false;
    change_details(db, local, |details| {
        for file in details.files.iter_mut().filter(|file| file.blob == *blob) {
            file.opened = true;
        }
        all = details.files.iter().all(|file| file.once && file.opened);
    })
    .await?;
    Ok(all)
}

/// Returns the file that was sent with this content before.
pub(crate) async fn sent_before(
    db: &mut SqliteConnection,
    digest: &[u8; 32],
) -> Result<Option<StoredFile>, VaultError> {
    let row = sql::query(
        "SELECT m.details AS details, s.blob AS blob FROM sent_files s JOIN messages m ON m.local = s.local WHERE s.digest = ?",
    )
    .bind(digest.as_slice())
    .fetch_optional(db)
    .await?;
    let Some(row) = row else { return Ok(None) };
    let blob = id(&row, "blob", BlobName::from_slice)?;
    let details: Details = json(&row, "details")?.unwrap_or_default();
    Ok(details.files.into_iter().find(|file| file.blob == blob))
}

/// Stores which message has a file with this content.
pub(crate) async fn remember(
    db: &mut SqliteConnection,
    digest: &[u8; 32],
    blob: &BlobName,
    local: u64,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO sent_files (digest, blob, local) VALUES (?, ?, ?)")
        .bind(digest.as_slice())
        .bind(blob.as_bytes().as_slice())
        .bind(int(local))
        .execute(db)
        .await?;
    Ok(())
}

/// Changes the details of a message.
async fn change_details(
    db: &mut SqliteConnection,
    local: u64,
    change: impl FnOnce(&mut Details),
) -> Result<(), VaultError> {
    let row = sql::query("SELECT details FROM messages WHERE local = ?")
        .bind(int(local))
        .fetch_optional(&mut *db)
        .await?;
    let Some(row) = row else { return Ok(()) };
    let mut details: Details = json(&row, "details")?.unwrap_or_default();
    change(&mut details);
    sql::query("UPDATE messages SET details = ? WHERE local = ?")
        .bind(json_column(&details)?)
        .bind(int(local))
        .execute(db)
        .await?;
    Ok(())
}
