//! Tables for the comparison of this device's rooms with the relay's rosters.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{CommitHash, Epoch, Millis, RoomId};

use super::room::RoomRow;
use crate::error::VaultError;
use crate::model::room_summary::RoomState;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Number of commits of a room whose hashes are kept.
const MAX_COMMITS: u64 = 64;

/// A group of which the relay may have lost commits. Nothing is sent or read there.
#[derive(Clone, Copy)]
pub(crate) struct SuspectRoom {
    pub(crate) room: RoomId,
    /// The last epoch that the relay has in common with this device. Absent until the relay has confirmed a loss.
    pub(crate) kept: Option<Epoch>,
    pub(crate) since: Millis,
    /// Time of the next comparison.
    pub(crate) due: Millis,
}

/// Stores the hash of the commit that ended an epoch. Only consecutive ones are kept.
pub(crate) async fn log_commit(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    hash: &CommitHash,
) -> Result<(), VaultError> {
    sql::query(
        "DELETE FROM commit_log WHERE room = ?1 AND (epoch >= ?2 OR epoch <= ?2 - ?3
         OR NOT EXISTS (SELECT 1 FROM commit_log WHERE room = ?1 AND epoch = ?2 - 1))",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(epoch.0))
    .bind(int(MAX_COMMITS))
    .execute(&mut *db)
    .await?;
    sql::query("INSERT INTO commit_log VALUES (?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .bind(hash.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the hashes of a room's last commits, oldest first.
pub(crate) async fn commits(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<CommitHash>, VaultError> {
    let rows = sql::query("SELECT hash FROM commit_log WHERE room = ? ORDER BY epoch")
        .bind(room.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "hash", CommitHash::from_slice)).collect()
}

/// Checks whether this device has ended an epoch with another commit.
pub(crate) async fn has_other_commit(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    hash: &CommitHash,
) -> Result<bool, VaultError> {
    let query = sql::query_scalar(
        "SELECT EXISTS (SELECT 1 FROM commit_log WHERE room = ? AND epoch = ? AND hash <> ?)",
    );
    Ok(query
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .bind(hash.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Suspects one active group, or all.
pub(crate) async fn suspect(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO suspect_rooms SELECT room, NULL, ?2, 0 FROM rooms
         WHERE room = coalesce(?1, room) AND kind IN (2, 3) AND state = 'active' AND current IS NULL",
    )
    .bind(room.map(|room| room.as_bytes().as_slice()))
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

fn read_suspect(row: &SqliteRow) -> Result<SuspectRoom, VaultError> {
    Ok(SuspectRoom {
        room: id(row, "room", RoomId::from_slice)?,
        kept: optional_number(row, "kept")?.map(Epoch),
        since: Millis(number(row, "since")?),
        due: Millis(number(row, "due")?),
    })
}

pub(crate) async fn find_suspect(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<SuspectRoom>, VaultError> {
    let row = sql::query("SELECT * FROM suspect_rooms WHERE room = ?").bind(room.as_bytes().as_slice());
    row.fetch_optional(db).await?.as_ref().map(read_suspect).transpose()
}

/// Returns the suspect rooms that no successor has replaced.
pub(crate) async fn suspects(db: &mut SqliteConnection) -> Result<Vec<SuspectRoom>, VaultError> {
    let rows =
        sql::query("SELECT s.* FROM suspect_rooms s CROSS JOIN rooms r USING (room) WHERE r.current IS NULL");
    rows.fetch_all(db).await?.iter().map(read_suspect).collect()
}

pub(crate) async fn set_kept(
    db: &mut SqliteConnection,
    room: &RoomId,
    kept: Epoch,
    due: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE suspect_rooms SET kept = ?, due = ? WHERE room = ?")
        .bind(int(kept.0))
        .bind(int(due.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn end_suspicion(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM suspect_rooms WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns how often this device has asked for a room that it lacks, and when it asks next.
pub(crate) async fn find_lacking(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<(u64, Millis)>, VaultError> {
    let row = sql::query("SELECT * FROM lacking_rooms WHERE room = ?").bind(room.as_bytes().as_slice());
    row.fetch_optional(db)
        .await?
        .map(|row| Ok((number(&row, "attempts")?, Millis(number(&row, "due")?))))
        .transpose()
}

pub(crate) async fn put_lacking(
    db: &mut SqliteConnection,
    room: &RoomId,
    attempts: u64,
    due: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO lacking_rooms VALUES (?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(attempts))
        .bind(int(due.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Records that this device has joined a room that it lacked.
pub(crate) async fn end_lacking(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    for statement in ["DELETE FROM lacking_rooms WHERE room = ?", "DELETE FROM suspect_rooms WHERE room = ?"]
    {
        sql::query(statement).bind(room.as_bytes().as_slice()).execute(&mut *db).await?;
    }
    Ok(())
}

/// Returns the time of the next comparison of all rooms.
pub(crate) async fn due(db: &mut SqliteConnection) -> Result<Millis, VaultError> {
    let row = sql::query("SELECT coalesce(min(due), 0) AS due FROM roster_check").fetch_one(db).await?;
    Ok(Millis(number(&row, "due")?))
}

pub(crate) async fn set_due(db: &mut SqliteConnection, due: Millis) -> Result<(), VaultError> {
    sql::query("INSERT INTO roster_check (id, due) VALUES (1, ?1) ON CONFLICT DO UPDATE SET due = ?1")
        .bind(int(due.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Lets the next comparison happen by a time at the latest.
pub(crate) async fn hasten(db: &mut SqliteConnection, due: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE roster_check SET due = min(due, ?)").bind(int(due.0)).execute(db).await?;
    Ok(())
}

/// Records that all rooms were compared.
pub(crate) async fn set_done(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE roster_check SET done = ?").bind(int(now.0)).execute(db).await?;
    Ok(())
}

/// Checks whether the last comparison is so long ago that mail may have expired since.
pub(crate) async fn has_been_away(db: &mut SqliteConnection, now: Millis) -> Result<bool, VaultError> {
    const MARGIN_MS: u64 = 24 * 60 * 60 * 1_000;
    let query = sql::query_scalar("SELECT EXISTS (SELECT 1 FROM roster_check WHERE done < ?)");
    Ok(query.bind(int(now.0.saturating_sub(RETENTION_MS - MARGIN_MS))).fetch_one(db).await?)
}

/// Checks whether this device can send in a room: it is active, and no commits seem to be lost.
pub(crate) async fn is_intact(db: &mut SqliteConnection, room: &RoomRow) -> Result<bool, VaultError> {
    Ok(room.state == RoomState::Active && find_suspect(db, &room.room).await?.is_none())
}
