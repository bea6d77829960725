//! Which blobs have chunks in the folder, and which of them to delete for others.

use posthouse_spec::{BlobName, Millis};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

fn read(row: &SqliteRow) -> Result<BlobRow, VaultError> {
    let chunks: &[u8] = row.try_get("chunks")?;
    Ok(BlobRow {
        blob: id(row, "blob", BlobName::from_slice)?,
        chunks: chunks.chunks(BlobName::LEN).filter_map(BlobName::from_slice).collect(),
        bytes: number(row, "bytes")?,
    })
}

/// Stores a blob, or that it was used. It is not `complete` while it is downloaded or read.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    blob: &BlobRow,
    complete: bool,
    now: Millis,
) -> Result<(), VaultError> {
    let chunks: Vec<u8> = blob.chunks.iter().flat_map(|chunk| *chunk.as_bytes()).collect();
    sql::query(
        "INSERT INTO blobs (blob, chunks, bytes, used, complete) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (blob) DO UPDATE SET used = excluded.used, complete = excluded.complete",
    )
    .bind(blob.blob.as_bytes().as_slice())
    .bind(chunks)
    .bind(int(blob.bytes))
    .bind(int(now.0))
    .bind(complete)
    .execute(db)
    .await?;
    Ok(())
}

/// Returns a blob.
pub(crate) async fn find(db: &mut SqliteConnection, blob: &BlobName) -> Result<Option<BlobRow>, VaultError> {
    let row = sql::query("SELECT * FROM blobs WHERE blob = ?")
        .bind(blob.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.as_ref().map(read).transpose()
}

/// Returns the number of different files in all messages.
pub(crate) async fn count_in_messages(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let row = sql::query("SELECT count(DISTINCT blob) AS files FROM file_references").fetch_one(db).await?;
    number(&row, "files")
}

/// Returns the blobs of messages. Some of their chunks may not be in the folder.
pub(crate) async fn of_messages(db: &mut SqliteConnection) -> Result<Vec<BlobRow>, VaultError> {
    let rows =
        sql::query("SELECT * FROM blobs WHERE blob IN (SELECT blob FROM file_references) ORDER BY used")
            .fetch_all(db)
            .await?;
    rows.iter().map(read).collect()
}

/// Returns all chunks that belong to a blob.
pub(crate) async fn all_chunks(db: &mut SqliteConnection) -> Result<Vec<BlobName>, VaultError> {
    let rows = sql::query("SELECT * FROM blobs").fetch_all(db).await?;
    let blobs: Vec<BlobRow> = rows.iter().map(read).collect::<Result<_, _>>()?;
    Ok(blobs.into_iter().flat_map(|blob| blob.chunks).collect())
}

/// Deletes and returns the blobs of deleted messages, and others until the rest has at most `limit` bytes. Those above a
/// quarter of the limit go first: one video must not displace all pictures, which relays may not have any more.
///
/// These stay, and do not count: blobs that wait to be uploaded, those of failed messages, unfinished downloads and one large
/// file that were used since `recent`, and files that were imported or added to the notes to self here, which nobody else may have.
pub(crate) async fn take_unused(
    db: &mut SqliteConnection,
    limit: u64,
    recent: Millis,
) -> Result<Vec<BlobRow>, VaultError> {
    let rows =
        sql::query("DELETE FROM blobs WHERE used = 0 AND blob NOT IN (SELECT blob FROM uploads) RETURNING *")
            .fetch_all(&mut *db)
            .await?;
    let mut taken: Vec<BlobRow> = rows.iter().map(read).collect::<Result<_, _>>()?;
    let all: i64 = sql::query_scalar("SELECT coalesce(sum(bytes), 0) FROM blobs WHERE imported = 0")
        .fetch_one(&mut *db)
        .await?;
    if all.unsigned_abs() <= limit {
        return Ok(taken);
    }
    let rows = sql::query(
        "SELECT id, bytes, used FROM blobs WHERE imported = 0 AND (complete = 1 OR used < ?) AND blob NOT IN (SELECT blob FROM uploads)
             AND NOT EXISTS (SELECT 1 FROM file_references f CROSS JOIN messages m ON m.local = f.local
                 WHERE f.blob = blobs.blob AND (m.state = 'failed' OR (m.room = m.peer AND m.received IS NULL)))
         ORDER BY bytes > ?, used DESC",
    );
    let large = limit / 4;
    let (mut total, mut has_spared) = (0, false);
    for row in rows.bind(int(recent.0)).bind(int(large)).fetch_all(&mut *db).await? {
        let bytes = number(&row, "bytes")?;
        // It may be played again, or backed up.
        if !has_spared && large < bytes && bytes <= limit && number(&row, "used")? >= recent.0 {
            has_spared = true;
            continue;
        }
        total += bytes;
        if total > limit {
            let delete = sql::query("DELETE FROM blobs WHERE id = ? RETURNING *");
            taken.push(read(&delete.bind(int(number(&row, "id")?)).fetch_one(&mut *db).await?)?);
        }
    }
    Ok(taken)
}
