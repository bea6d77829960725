//! Table of rooms that this device can no longer follow, and has to catch up with or rejoin.

use posthouse_spec::{Millis, RoomId};

use super::successors;
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// A room to catch up with or rejoin.
#[derive(Debug, Clone)]
pub(crate) struct PendingRejoin {
    pub(crate) room: RoomId,
    /// Whether the stored state is unusable, so that the device must rejoin.
    pub(crate) lost: bool,
    /// Number of failed attempts.
    pub(crate) attempts: u64,
}

fn read(row: &SqliteRow) -> Result<PendingRejoin, VaultError> {
    let lost = number(row, "lost")? == 1;
    Ok(PendingRejoin { room: id(row, "room", RoomId::from_slice)?, lost, attempts: number(row, "attempts")? })
}

/// Schedules an active room. `lost` is never reset before the device has rejoined.
pub(crate) async fn begin(
    db: &mut SqliteConnection,
    room: &RoomId,
    lost: bool,
    due: Millis,
) -> Result<(), VaultError> {
    // Only the commits of such a former room show whether the members have gone there.
    let is_set_aside = successors::is_set_aside(db, room).await?;
    sql::query(
        "INSERT INTO healing (room, lost, due) SELECT room, ?2, ?3 FROM rooms WHERE room = ?1 AND state = 'active' AND (current IS NULL OR ?4)
         ON CONFLICT (room) DO UPDATE SET lost = excluded.lost, due = excluded.due WHERE excluded.lost > lost",
    )
    .bind(room.as_bytes().as_slice())
    .bind(lost)
    .bind(int(due.0))
    .bind(is_set_aside)
    .execute(db)
    .await?;
    Ok(())
}

/// Checks whether this device still has to catch up with a room or rejoin it.
pub(crate) async fn is_wanted(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM healing WHERE room = ?)")
        .bind(room.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Returns the rooms that are due. A time more than `longest` milliseconds ahead was set by another
/// clock, and counts as due.
pub(crate) async fn due(
    db: &mut SqliteConnection,
    now: Millis,
    longest: u64,
) -> Result<Vec<PendingRejoin>, VaultError> {
    let rows = sql::query("SELECT * FROM healing WHERE (due <= ? OR due > ?) AND room NOT IN (SELECT room FROM suspect_rooms) ORDER BY due")
        .bind(int(now.0))
        .bind(int(now.after(longest).0))
        .fetch_all(db)
        .await?;
    rows.iter().map(read).collect()
}

/// Returns the time of the next attempt after `behind`.
pub(crate) async fn next_due(
    db: &mut SqliteConnection,
    behind: Millis,
) -> Result<Option<Millis>, VaultError> {
    let row = sql::query("SELECT min(due) AS due FROM healing WHERE due > ?")
        .bind(int(behind.0))
        .fetch_one(db)
        .await?;
    Ok(optional_number(&row, "due")?.map(Millis))
}

/// Counts a failed attempt, and sets the time of the next one.
pub(crate) async fn put_off(db: &mut SqliteConnection, room: &RoomId, due: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE healing SET attempts = attempts + 1, due = ? WHERE room = ?")
        .bind(int(due.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes a room that needs no further attempts.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM healing WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}
