//! Which blobs have chunks in the folder, and which of them to delete for others.

use posthouse_spec::{BlobName, Millis};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{bytes, id, int, number};
use crate::vault::db::sql::{Sql as _, first};

/// A blob with chunks in the folder.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BlobRow {
    /// Its name.
    pub(crate) blob: BlobName,
    /// Names of all its chunks, the list first. Some may not be in the folder yet.
    pub(crate) chunks: Vec<BlobName>,
    /// Length of all its encrypted chunks, bytes.
    pub(crate) bytes: u64,
}

fn read(row: &Row<'_>) -> Result<BlobRow, VaultError> {
    let chunks = bytes(row, "chunks")?;
    Ok(BlobRow {
        blob: id(row, "blob", BlobName::from_slice)?,
        chunks: chunks.chunks(BlobName::LEN).filter_map(BlobName::from_slice).collect(),
        bytes: number(row, "bytes")?,
    })
}

/// Stores a blob, or that it was used. It is not `complete` while it is downloaded or read.
pub(crate) fn put(db: &Connection, blob: &BlobRow, complete: bool, now: Millis) -> Result<(), VaultError> {
    let chunks: Vec<u8> = blob.chunks.iter().flat_map(|chunk| *chunk.as_bytes()).collect();
    db.run(
        "INSERT INTO blobs (blob, chunks, bytes, used, complete) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (blob) DO UPDATE SET used = excluded.used, complete = excluded.complete",
        params![blob.blob.as_bytes(), chunks, int(blob.bytes), int(now.0), complete],
    )?;
    Ok(())
}

/// Returns a blob.
pub(crate) fn find(db: &Connection, blob: &BlobName) -> Result<Option<BlobRow>, VaultError> {
    db.optional("SELECT * FROM blobs WHERE blob = ?", params![blob.as_bytes()], read)
}

/// Returns the number of different files in all messages.
pub(crate) fn count_in_messages(db: &Connection) -> Result<u64, VaultError> {
    db.one("SELECT count(DISTINCT blob) AS files FROM file_references", &[], |row| number(row, "files"))
}

/// Returns the blobs of messages. Some of their chunks may not be in the folder.
pub(crate) fn of_messages(db: &Connection) -> Result<Vec<BlobRow>, VaultError> {
    db.all("SELECT * FROM blobs WHERE blob IN (SELECT blob FROM file_references) ORDER BY used", &[], read)
}

/// Returns all chunks that belong to a blob.
pub(crate) fn all_chunks(db: &Connection) -> Result<Vec<BlobName>, VaultError> {
    let blobs: Vec<BlobRow> = db.all("SELECT * FROM blobs", &[], read)?;
    Ok(blobs.into_iter().flat_map(|blob| blob.chunks).collect())
}

/// Deletes and returns the blobs of deleted messages, and others until the rest has at most `limit` bytes. Those above a
/// quarter of the limit go first: one video must not displace all pictures, which relays may not have any more.
///
/// These stay, and do not count: blobs that wait to be uploaded, those of failed messages, unfinished downloads and one large
/// file that were used since `recent`, and files that were imported or added to the notes to self here, which nobody else may have.
pub(crate) fn take_unused(db: &Connection, limit: u64, recent: Millis) -> Result<Vec<BlobRow>, VaultError> {
    let mut taken: Vec<BlobRow> = db.all(
        "DELETE FROM blobs WHERE used = 0 AND blob NOT IN (SELECT blob FROM uploads) RETURNING *",
        &[],
        read,
    )?;
    let all: i64 = db.one("SELECT coalesce(sum(bytes), 0) FROM blobs WHERE imported = 0", &[], first)?;
    if all.unsigned_abs() <= limit {
        return Ok(taken);
    }
    let large = limit / 4;
    let (mut total, mut has_spared) = (0, false);
    let candidates = db.all(
        "SELECT id, bytes, used FROM blobs WHERE imported = 0 AND (complete = 1 OR used < ?) AND blob NOT IN (SELECT blob FROM uploads)
             AND NOT EXISTS (SELECT 1 FROM file_references f CROSS JOIN messages m ON m.local = f.local
                 WHERE f.blob = blobs.blob AND (m.state = 'failed' OR (m.room = m.peer AND m.received IS NULL)))
         ORDER BY bytes > ?, used DESC",
        params![int(recent.0), int(large)],
        |row| Ok((number(row, "id")?, number(row, "bytes")?, number(row, "used")?)),
    )?;
    for (id, bytes, used) in candidates {
        // It may be played again, or backed up.
        if !has_spared && large < bytes && bytes <= limit && used >= recent.0 {
            has_spared = true;
            continue;
        }
        total += bytes;
        if total > limit {
            taken.push(db.one("DELETE FROM blobs WHERE id = ? RETURNING *", params![int(id)], read)?);
        }
    }
    Ok(taken)
}
