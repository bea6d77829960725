//! Tables for the comparison of this device's rooms with the relay's rosters.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{CommitHash, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::room::RoomRow;
use crate::error::VaultError;
use crate::model::room_summary::RoomState;
use crate::vault::db::columns::{id, int, number, optional_number};
use crate::vault::db::sql::{Sql as _, first};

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
pub(crate) fn log_commit(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    hash: &CommitHash,
) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM commit_log WHERE room = ?1 AND (epoch >= ?2 OR epoch <= ?2 - ?3
         OR NOT EXISTS (SELECT 1 FROM commit_log WHERE room = ?1 AND epoch = ?2 - 1))",
        params![room.as_bytes(), int(epoch.0), int(MAX_COMMITS)],
    )?;
    db.run(
        "INSERT INTO commit_log VALUES (?, ?, ?)",
        params![room.as_bytes(), int(epoch.0), hash.as_bytes()],
    )?;
    Ok(())
}

/// Returns the hashes of a room's last commits, oldest first.
pub(crate) fn commits(db: &Connection, room: &RoomId) -> Result<Vec<CommitHash>, VaultError> {
    db.all("SELECT hash FROM commit_log WHERE room = ? ORDER BY epoch", params![room.as_bytes()], |row| {
        id(row, "hash", CommitHash::from_slice)
    })
}

/// Checks whether this device has ended an epoch with another commit.
pub(crate) fn has_other_commit(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    hash: &CommitHash,
) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM commit_log WHERE room = ? AND epoch = ? AND hash <> ?)",
        params![room.as_bytes(), int(epoch.0), hash.as_bytes()],
        first,
    )
}

/// Suspects one active group, or all.
pub(crate) fn suspect(db: &Connection, room: Option<&RoomId>, now: Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO suspect_rooms SELECT room, NULL, ?2, 0 FROM rooms
         WHERE room = coalesce(?1, room) AND kind IN (2, 3) AND state = 'active' AND current IS NULL",
        params![room.map(|room| room.as_bytes().as_slice()), int(now.0)],
    )?;
    Ok(())
}

fn read_suspect(row: &Row<'_>) -> Result<SuspectRoom, VaultError> {
    Ok(SuspectRoom {
        room: id(row, "room", RoomId::from_slice)?,
        kept: optional_number(row, "kept")?.map(Epoch),
        since: Millis(number(row, "since")?),
        due: Millis(number(row, "due")?),
    })
}

pub(crate) fn find_suspect(db: &Connection, room: &RoomId) -> Result<Option<SuspectRoom>, VaultError> {
    db.optional("SELECT * FROM suspect_rooms WHERE room = ?", params![room.as_bytes()], read_suspect)
}

/// Returns the suspect rooms that no successor has replaced.
pub(crate) fn suspects(db: &Connection) -> Result<Vec<SuspectRoom>, VaultError> {
    db.all(
        "SELECT s.* FROM suspect_rooms s CROSS JOIN rooms r USING (room) WHERE r.current IS NULL",
        &[],
        read_suspect,
    )
}

pub(crate) fn set_kept(db: &Connection, room: &RoomId, kept: Epoch, due: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE suspect_rooms SET kept = ?, due = ? WHERE room = ?",
        params![int(kept.0), int(due.0), room.as_bytes()],
    )?;
    Ok(())
}

pub(crate) fn end_suspicion(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM suspect_rooms WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Returns how often this device has asked for a room that it lacks, and when it asks next.
pub(crate) fn find_lacking(db: &Connection, room: &RoomId) -> Result<Option<(u64, Millis)>, VaultError> {
    db.optional("SELECT * FROM lacking_rooms WHERE room = ?", params![room.as_bytes()], |row| {
        Ok((number(row, "attempts")?, Millis(number(row, "due")?)))
    })
}

pub(crate) fn put_lacking(
    db: &Connection,
    room: &RoomId,
    attempts: u64,
    due: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO lacking_rooms VALUES (?, ?, ?)",
        params![room.as_bytes(), int(attempts), int(due.0)],
    )?;
    Ok(())
}

/// Records that this device has joined a room that it lacked.
pub(crate) fn end_lacking(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    for statement in ["DELETE FROM lacking_rooms WHERE room = ?", "DELETE FROM suspect_rooms WHERE room = ?"]
    {
        db.run(statement, params![room.as_bytes()])?;
    }
    Ok(())
}

/// Returns the time of the next comparison of all rooms.
pub(crate) fn due(db: &Connection) -> Result<Millis, VaultError> {
    db.one("SELECT coalesce(min(due), 0) AS due FROM roster_check", &[], |row| {
        Ok(Millis(number(row, "due")?))
    })
}

pub(crate) fn set_due(db: &Connection, due: Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO roster_check (id, due) VALUES (1, ?1) ON CONFLICT DO UPDATE SET due = ?1",
        params![int(due.0)],
    )?;
    Ok(())
}

/// Lets the next comparison happen by a time at the latest.
pub(crate) fn hasten(db: &Connection, due: Millis) -> Result<(), VaultError> {
    db.run("UPDATE roster_check SET due = min(due, ?)", params![int(due.0)])?;
    Ok(())
}

/// Records that all rooms were compared.
pub(crate) fn set_done(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run("UPDATE roster_check SET done = ?", params![int(now.0)])?;
    Ok(())
}

/// Checks whether the last comparison is so long ago that mail may have expired since.
pub(crate) fn has_been_away(db: &Connection, now: Millis) -> Result<bool, VaultError> {
    const MARGIN_MS: u64 = 24 * 60 * 60 * 1_000;
    db.one(
        "SELECT EXISTS (SELECT 1 FROM roster_check WHERE done < ?)",
        params![int(now.0.saturating_sub(RETENTION_MS - MARGIN_MS))],
        first,
    )
}

/// Checks whether this device can send in a room: it is active, and no commits seem to be lost.
pub(crate) fn is_intact(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    Ok(room.state == RoomState::Active && find_suspect(db, &room.room)?.is_none())
}
