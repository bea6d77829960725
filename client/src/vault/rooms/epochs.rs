//! Tables of relays that still send messages of a past epoch. When all of them have ended it, or the
//! retention is over, the secrets of the epoch can be deleted.

use posthouse_spec::{Domain, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Stores the relays that will report the end of an epoch.
pub(crate) async fn expect(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    relays: &[Domain],
) -> Result<(), VaultError> {
    for relay in relays {
        sql::query("INSERT OR IGNORE INTO epoch_relays (room, epoch, relay) VALUES (?, ?, ?)")
            .bind(room.as_bytes().as_slice())
            .bind(int(epoch.0))
            .bind(relay.as_str())
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

/// Records that a relay has ended an epoch.
pub(crate) async fn set_ended(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    relay: &Domain,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO epoch_ends (room, epoch, relay) VALUES (?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .bind(relay.as_str())
        .execute(db)
        .await?;
    Ok(())
}

/// Checks whether all relays have ended an epoch. If so, deletes its records.
pub(crate) async fn take_if_ended(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<bool, VaultError> {
    let (expected, missing): (i64, i64) = sql::query_as(
        "SELECT count(*), count(*) - count(e.relay) FROM epoch_relays r
         LEFT JOIN epoch_ends e ON e.room = r.room AND e.epoch = r.epoch AND e.relay = r.relay
         WHERE r.room = ? AND r.epoch = ?",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(epoch.0))
    .fetch_one(&mut *db)
    .await?;
    let over = expected > 0 && missing == 0;
    if over {
        for sql in [
            "DELETE FROM epoch_relays WHERE room = ? AND epoch = ?",
            "DELETE FROM epoch_ends WHERE room = ? AND epoch = ?",
            "DELETE FROM past_epochs WHERE room = ? AND epoch = ?",
        ] {
            sql::query(sql).bind(room.as_bytes().as_slice()).bind(int(epoch.0)).execute(&mut *db).await?;
        }
    }
    Ok(over)
}

/// Records the time of the commit that has ended an epoch.
pub(crate) async fn set_past(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    ended: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO past_epochs (room, epoch, ended) VALUES (?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .bind(int(ended.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Starts the retention now for epochs whose end is unknown, or lies in the future because the clock was set back.
pub(crate) async fn date_unknown(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    sql::query("UPDATE past_epochs SET ended = ?1 WHERE ended IS NULL OR ended > ?1")
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the rooms that have epochs which ended before a time, each with the newest of them.
pub(crate) async fn ended_before(
    db: &mut SqliteConnection,
    time: Millis,
) -> Result<Vec<(RoomId, Epoch)>, VaultError> {
    let rows = sql::query("SELECT room, max(epoch) AS epoch FROM past_epochs WHERE ended < ? GROUP BY room")
        .bind(int(time.0))
        .fetch_all(db)
        .await?;
    rows.iter().map(|row| Ok((id(row, "room", RoomId::from_slice)?, Epoch(number(row, "epoch")?)))).collect()
}

/// Deletes the records of an epoch and of all earlier ones.
pub(crate) async fn remove_through(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<(), VaultError> {
    for sql in [
        "DELETE FROM epoch_relays WHERE room = ? AND epoch <= ?",
        "DELETE FROM epoch_ends WHERE room = ? AND epoch <= ?",
        "DELETE FROM past_epochs WHERE room = ? AND epoch <= ?",
    ] {
        sql::query(sql).bind(room.as_bytes().as_slice()).bind(int(epoch.0)).execute(&mut *db).await?;
    }
    Ok(())
}
