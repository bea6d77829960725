//! Messages that could not be opened: the lines that stand for them, until they come once more.

use posthouse_spec::{BodyHash, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Gaps of one room that are noted: the newest ones. Of the others nothing stays but their lines.
const MAX_GAPS: u64 = 4096;

/// A message that could not be opened.
pub(crate) struct Gap {
    /// The epoch in which it was sealed.
    pub(crate) epoch: Epoch,
    /// When the relay took it.
    pub(crate) sent: Millis,
}

/// Notes that a line stands for a message that could not be opened.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    local: u64,
    room: &RoomId,
    body: &BodyHash,
    epoch: Epoch,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO gaps (local, room, body, epoch) VALUES (?, ?, ?, ?)")
        .bind(int(local))
        .bind(room.as_bytes().as_slice())
        .bind(body.as_bytes().as_slice())
        .bind(int(epoch.0))
        .execute(&mut *db)
        .await?;
    sql::query(
        "DELETE FROM gaps WHERE room = ?1 AND local <=
         (SELECT local FROM gaps WHERE room = ?1 ORDER BY local DESC LIMIT 1 OFFSET ?2)",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(MAX_GAPS))
    .execute(db)
    .await?;
    Ok(())
}

/// A room in use with gaps that nobody was asked about.
pub(crate) struct Unasked {
    /// The room.
    pub(crate) room: RoomId,
    /// How often was asked there of late.
    pub(crate) asked: u64,
    /// When that was done first.
    pub(crate) first: Option<Millis>,
}

/// Rooms in use with gaps that nobody was asked about, with the questions there since a time, until now.
pub(crate) async fn unasked(
    db: &mut SqliteConnection,
    since: Millis,
    now: Millis,
) -> Result<Vec<Unasked>, VaultError> {
    let rows = sql::query(
        "SELECT room, count(DISTINCT asked) FILTER (WHERE asked > ?1 AND asked <= ?2) AS recent,
             min(asked) FILTER (WHERE asked > ?1 AND asked <= ?2) AS first
         FROM gaps WHERE room IN (SELECT room FROM rooms WHERE state = 'active')
         GROUP BY room HAVING count(*) > count(asked)",
    )
    .bind(int(since.0))
    .bind(int(now.0))
    .fetch_all(db)
    .await?;
    let read = |row: &SqliteRow| {
        Ok(Unasked {
            room: id(row, "room", RoomId::from_slice)?,
            asked: number(row, "recent")?,
            first: optional_number(row, "first")?.map(Millis),
        })
    };
    rows.iter().map(read).collect()
}

/// The oldest gaps of a room that nobody was asked about; from now on somebody was.
pub(crate) async fn ask(
    db: &mut SqliteConnection,
    room: &RoomId,
    limit: usize,
    now: Millis,
) -> Result<Vec<BodyHash>, VaultError> {
    let rows = sql::query(
        "UPDATE gaps SET asked = ?1 WHERE local IN
             (SELECT local FROM gaps WHERE room = ?2 AND asked IS NULL ORDER BY local LIMIT +?3) RETURNING body",
    )
    .bind(int(now.0))
    .bind(room.as_bytes().as_slice())
    .bind(int(limit as u64))
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "body", BodyHash::from_slice)).collect()
}

/// What is known of a message that was asked for.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: &RoomId,
    body: &BodyHash,
) -> Result<Option<Gap>, VaultError> {
    let row = sql::query(
        "SELECT g.epoch AS epoch, coalesce(m.sent, g.asked) AS sent FROM gaps g LEFT JOIN messages m ON m.local = g.local
         WHERE g.body = ? AND g.room = ? AND g.asked IS NOT NULL",
    )
    .bind(body.as_bytes().as_slice())
    .bind(room.as_bytes().as_slice())
    .fetch_optional(db)
    .await?;
    row.map(|row| Ok(Gap { epoch: Epoch(number(&row, "epoch")?), sent: Millis(number(&row, "sent")?) }))
        .transpose()
}

/// A message is here for a sealed body: the line that stood for it goes, and its place is free for the first one.
pub(crate) async fn close(db: &mut SqliteConnection, body: &[u8; 32]) -> Result<Option<u64>, VaultError> {
    let row = sql::query("SELECT local FROM gaps WHERE body = ? AND filled = 0")
        .bind(body.as_slice())
        .fetch_optional(&mut *db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    let local = number(&row, "local")?;
    sql::query("UPDATE gaps SET filled = 1 WHERE body = ?").bind(body.as_slice()).execute(&mut *db).await?;
    let gone = sql::query("DELETE FROM messages WHERE local = ? AND state = 'undecryptable'")
        .bind(int(local))
        .execute(db)
        .await?;
    Ok((gone.rows_affected() > 0).then_some(local))
}

/// Says at the line of a gap why it stays one.
pub(crate) async fn set_reason(
    db: &mut SqliteConnection,
    body: &BodyHash,
    reason: &str,
) -> Result<Option<u64>, VaultError> {
    let row = sql::query(
        "UPDATE messages SET reason = ? WHERE local = (SELECT local FROM gaps WHERE body = ? AND filled = 0) RETURNING local",
    )
    .bind(reason)
    .bind(body.as_bytes().as_slice())
    .fetch_optional(db)
    .await?;
    row.map(|row| number(&row, "local")).transpose()
}
