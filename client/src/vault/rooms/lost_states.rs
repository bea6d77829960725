//! Table of rooms that this device can no longer follow, and has to catch up with or rejoin.

use posthouse_spec::{Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::successors;
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::{Sql as _, first};

/// A room to catch up with or rejoin.
#[derive(Debug, Clone)]
pub(crate) struct PendingRejoin {
    pub(crate) room: RoomId,
    /// Whether the stored state is unusable, so that the device must rejoin.
    pub(crate) lost: bool,
    /// Number of failed attempts.
    pub(crate) attempts: u64,
}

fn read(row: &Row<'_>) -> Result<PendingRejoin, VaultError> {
    let lost = number(row, "lost")? == 1;
    Ok(PendingRejoin { room: id(row, "room", RoomId::from_slice)?, lost, attempts: number(row, "attempts")? })
}

/// Schedules an active room. `lost` is never reset before the device has rejoined.
pub(crate) fn begin(db: &Connection, room: &RoomId, lost: bool, due: Millis) -> Result<(), VaultError> {
    // Only the commits of such a former room show whether the members have gone there.
    let is_set_aside = successors::is_set_aside(db, room)?;
    db.run(
        "INSERT INTO healing (room, lost, due) SELECT room, ?2, ?3 FROM rooms WHERE room = ?1 AND state = 'active' AND (current IS NULL OR ?4)
         ON CONFLICT (room) DO UPDATE SET lost = excluded.lost, due = excluded.due WHERE excluded.lost > lost",
        params![room.as_bytes(), lost, int(due.0), is_set_aside],
    )?;
    Ok(())
}

/// Checks whether this device still has to catch up with a room or rejoin it.
pub(crate) fn is_wanted(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM healing WHERE room = ?)", params![room.as_bytes()], first)
}

/// Returns the rooms that are due. A time more than `longest` milliseconds ahead was set by another
/// clock, and counts as due.
pub(crate) fn due(db: &Connection, now: Millis, longest: u64) -> Result<Vec<PendingRejoin>, VaultError> {
    db.all(
        "SELECT * FROM healing WHERE (due <= ? OR due > ?) AND room NOT IN (SELECT room FROM suspect_rooms) ORDER BY due",
        params![int(now.0), int(now.after(longest).0)],
        read,
    )
}

/// Returns the time of the next attempt after `behind`.
pub(crate) fn next_due(db: &Connection, behind: Millis) -> Result<Option<Millis>, VaultError> {
    db.one("SELECT min(due) AS due FROM healing WHERE due > ?", params![int(behind.0)], |row| {
        Ok(optional_number(row, "due")?.map(Millis))
    })
}

/// Counts a failed attempt, and sets the time of the next one.
pub(crate) fn put_off(db: &Connection, room: &RoomId, due: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE healing SET attempts = attempts + 1, due = ? WHERE room = ?",
        params![int(due.0), room.as_bytes()],
    )?;
    Ok(())
}

/// Deletes a room that needs no further attempts.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM healing WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}
