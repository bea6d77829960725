//! Messages that could not be opened: the lines that stand for them, until they come once more.

use posthouse_spec::{BodyHash, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::Sql as _;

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
pub(crate) fn put(
    db: &Connection,
    local: u64,
    room: &RoomId,
    body: &BodyHash,
    epoch: Epoch,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO gaps (local, room, body, epoch) VALUES (?, ?, ?, ?)",
        params![int(local), room.as_bytes(), body.as_bytes(), int(epoch.0)],
    )?;
    db.run(
        "DELETE FROM gaps WHERE room = ?1 AND local <=
         (SELECT local FROM gaps WHERE room = ?1 ORDER BY local DESC LIMIT 1 OFFSET ?2)",
        params![room.as_bytes(), int(MAX_GAPS)],
    )?;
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
pub(crate) fn unasked(db: &Connection, since: Millis, now: Millis) -> Result<Vec<Unasked>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(Unasked {
            room: id(row, "room", RoomId::from_slice)?,
            asked: number(row, "recent")?,
            first: optional_number(row, "first")?.map(Millis),
        })
    };
    db.all(
        "SELECT room, count(DISTINCT asked) FILTER (WHERE asked > ?1 AND asked <= ?2) AS recent,
             min(asked) FILTER (WHERE asked > ?1 AND asked <= ?2) AS first
         FROM gaps WHERE room IN (SELECT room FROM rooms WHERE state = 'active')
         GROUP BY room HAVING count(*) > count(asked)",
        params![int(since.0), int(now.0)],
        read,
    )
}

/// The oldest gaps of a room that nobody was asked about; from now on somebody was.
pub(crate) fn ask(
    db: &Connection,
    room: &RoomId,
    limit: usize,
    now: Millis,
) -> Result<Vec<BodyHash>, VaultError> {
    db.all(
        "UPDATE gaps SET asked = ?1 WHERE local IN
         (SELECT local FROM gaps WHERE room = ?2 AND asked IS NULL ORDER BY local LIMIT +?3) RETURNING body",
        params![int(now.0), room.as_bytes(), int(limit as u64)],
        |row| id(row, "body", BodyHash::from_slice),
    )
}

/// What is known of a message that was asked for.
pub(crate) fn find(db: &Connection, room: &RoomId, body: &BodyHash) -> Result<Option<Gap>, VaultError> {
    db.optional(
        "SELECT g.epoch AS epoch, coalesce(m.sent, g.asked) AS sent FROM gaps g LEFT JOIN messages m ON m.local = g.local
         WHERE g.body = ? AND g.room = ? AND g.asked IS NOT NULL",
        params![body.as_bytes(), room.as_bytes()],
        |row| Ok(Gap { epoch: Epoch(number(row, "epoch")?), sent: Millis(number(row, "sent")?) }),
    )
}

/// A message is here for a sealed body: the line that stood for it goes, and its place is free for the first one.
pub(crate) fn close(db: &Connection, body: &[u8; 32]) -> Result<Option<u64>, VaultError> {
    let local = db.optional(
        "SELECT local FROM gaps WHERE body = ? AND filled = 0",
        params![body.as_slice()],
        |row| number(row, "local"),
    )?;
    let Some(local) = local else { return Ok(None) };

    db.run("UPDATE gaps SET filled = 1 WHERE body = ?", params![body.as_slice()])?;
    let gone =
        db.run("DELETE FROM messages WHERE local = ? AND state = 'undecryptable'", params![int(local)])?;
    Ok((gone > 0).then_some(local))
}

/// Says at the line of a gap why it stays one.
pub(crate) fn set_reason(db: &Connection, body: &BodyHash, reason: &str) -> Result<Option<u64>, VaultError> {
    db.optional(
        "UPDATE messages SET reason = ? WHERE local = (SELECT local FROM gaps WHERE body = ? AND filled = 0) RETURNING local",
        params![reason, body.as_bytes()],
        |row| number(row, "local"),
    )
}
