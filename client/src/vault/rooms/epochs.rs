//! Tables of relays that still send messages of a past epoch. When all of them have ended it, or the
//! retention is over, the secrets of the epoch can be deleted.

use posthouse_spec::{Domain, Epoch, Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

/// Stores the relays that will report the end of an epoch.
pub(crate) fn expect(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    relays: &[Domain],
) -> Result<(), VaultError> {
    for relay in relays {
        db.run(
            "INSERT OR IGNORE INTO epoch_relays (room, epoch, relay) VALUES (?, ?, ?)",
            params![room.as_bytes(), int(epoch.0), relay.as_str()],
        )?;
    }
    Ok(())
}

/// Records that a relay has ended an epoch.
pub(crate) fn set_ended(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    relay: &Domain,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO epoch_ends (room, epoch, relay) VALUES (?, ?, ?)",
        params![room.as_bytes(), int(epoch.0), relay.as_str()],
    )?;
    Ok(())
}

/// Checks whether all relays have ended an epoch. If so, deletes its records.
pub(crate) fn take_if_ended(db: &Connection, room: &RoomId, epoch: Epoch) -> Result<bool, VaultError> {
    let (expected, missing): (i64, i64) = db.one(
        "SELECT count(*), count(*) - count(e.relay) FROM epoch_relays r
         LEFT JOIN epoch_ends e ON e.room = r.room AND e.epoch = r.epoch AND e.relay = r.relay
         WHERE r.room = ? AND r.epoch = ?",
        params![room.as_bytes(), int(epoch.0)],
        |row| Ok((row.get(0)?, row.get(1)?)),
    )?;
    let over = expected > 0 && missing == 0;
    if over {
        for sql in [
            "DELETE FROM epoch_relays WHERE room = ? AND epoch = ?",
            "DELETE FROM epoch_ends WHERE room = ? AND epoch = ?",
            "DELETE FROM past_epochs WHERE room = ? AND epoch = ?",
        ] {
            db.run(sql, params![room.as_bytes(), int(epoch.0)])?;
        }
    }
    Ok(over)
}

/// Records the time of the commit that has ended an epoch.
pub(crate) fn set_past(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    ended: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO past_epochs (room, epoch, ended) VALUES (?, ?, ?)",
        params![room.as_bytes(), int(epoch.0), int(ended.0)],
    )?;
    Ok(())
}

/// Starts the retention now for epochs whose end is unknown, or lies in the future because the clock was set back.
pub(crate) fn date_unknown(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run("UPDATE past_epochs SET ended = ?1 WHERE ended IS NULL OR ended > ?1", params![int(now.0)])?;
    Ok(())
}

/// Returns the rooms that have epochs which ended before a time, each with the newest of them.
pub(crate) fn ended_before(db: &Connection, time: Millis) -> Result<Vec<(RoomId, Epoch)>, VaultError> {
    db.all(
        "SELECT room, max(epoch) AS epoch FROM past_epochs WHERE ended < ? GROUP BY room",
        params![int(time.0)],
        |row| Ok((id(row, "room", RoomId::from_slice)?, Epoch(number(row, "epoch")?))),
    )
}

/// Deletes the records of an epoch and of all earlier ones.
pub(crate) fn remove_through(db: &Connection, room: &RoomId, epoch: Epoch) -> Result<(), VaultError> {
    for sql in [
        "DELETE FROM epoch_relays WHERE room = ? AND epoch <= ?",
        "DELETE FROM epoch_ends WHERE room = ? AND epoch <= ?",
        "DELETE FROM past_epochs WHERE room = ? AND epoch <= ?",
    ] {
        db.run(sql, params![room.as_bytes(), int(epoch.0)])?;
    }
    Ok(())
}
