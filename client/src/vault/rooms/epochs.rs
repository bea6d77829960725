//! Tables of relays that still send messages of a past epoch. When all of them have ended it, the
//! secrets of the epoch can be deleted.

use posthouse_spec::{Domain, Epoch, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::int;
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
        ] {
            sql::query(sql).bind(room.as_bytes().as_slice()).bind(int(epoch.0)).execute(&mut *db).await?;
        }
    }
    Ok(over)
}
