//! Tables of devices in rooms that may not belong to the account that they name (in doubt), or that
//! certainly do not (foreign), and of rooms to check for them.

use std::collections::BTreeSet;

use posthouse_spec::{AccountId, DeviceId, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::{self, SqliteConnection};

/// Records a device that is not proven to belong to its account. Returns whether the account's
/// relay has been asked since, and has answered.
pub(crate) async fn doubt(
    db: &mut SqliteConnection,
    account: &AccountId,
    device: &DeviceId,
) -> Result<bool, VaultError> {
    sql::query("INSERT INTO doubted_devices (account, device) VALUES (?, ?) ON CONFLICT DO NOTHING")
        .bind(account.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    Ok(sql::query_scalar("SELECT asked = 1 FROM doubted_devices WHERE account = ? AND device = ?")
        .bind(account.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Records that the relays of all accounts with a requested chain are being asked now.
pub(crate) async fn ask(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query(
        "UPDATE doubted_devices SET asked = 2 WHERE asked = 0 AND account IN (SELECT account FROM wanted_chains)",
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Records that an account's relay has answered. Returns whether it was asked because of a device
/// in doubt.
pub(crate) async fn answered(db: &mut SqliteConnection, account: &AccountId) -> Result<bool, VaultError> {
    let done = sql::query("UPDATE doubted_devices SET asked = 1 WHERE account = ? AND asked = 2")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(done.rows_affected() > 0)
}

/// Deletes the doubts about an account's devices.
pub(crate) async fn clear_doubts(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query("DELETE FROM doubted_devices WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the foreign devices of an account in a room.
pub(crate) async fn of_account(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<BTreeSet<DeviceId>, VaultError> {
    let rows = sql::query("SELECT device FROM foreign_devices WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .fetch_all(db)
        .await?;
    rows.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect()
}

/// Stores the foreign devices of an account in a room. Returns whether one of them is new.
pub(crate) async fn replace(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    devices: &[DeviceId],
) -> Result<bool, VaultError> {
    let known = of_account(&mut *db, room, account).await?;
    if known.iter().eq(devices.iter().collect::<BTreeSet<_>>()) {
        return Ok(false);
    }
    sql::query("DELETE FROM foreign_devices WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    for device in devices {
        sql::query("INSERT OR REPLACE INTO foreign_devices (room, account, device) VALUES (?, ?, ?)")
            .bind(room.as_bytes().as_slice())
            .bind(account.as_bytes().as_slice())
            .bind(device.as_bytes().as_slice())
            .execute(&mut *db)
            .await?;
    }
    Ok(devices.iter().any(|device| !known.contains(device)))
}

/// Deletes foreign devices that are no longer in the room.
pub(crate) async fn retain_present(
    db: &mut SqliteConnection,
    room: &RoomId,
    present: &[DeviceId],
) -> Result<(), VaultError> {
    let rows = sql::query("SELECT device FROM foreign_devices WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_all(&mut *db)
        .await?;
    for row in &rows {
        let device = id(row, "device", DeviceId::from_slice)?;
        if !present.contains(&device) {
            sql::query("DELETE FROM foreign_devices WHERE room = ? AND device = ?")
                .bind(room.as_bytes().as_slice())
                .bind(device.as_bytes().as_slice())
                .execute(&mut *db)
                .await?;
        }
    }
    Ok(())
}

/// Checks whether there is a foreign device in a room.
pub(crate) async fn has_any(db: &mut SqliteConnection, room: &RoomId) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM foreign_devices WHERE room = ?)")
        .bind(room.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Sets the reason of messages that wait because of a foreign device.
pub(crate) async fn explain(db: &mut SqliteConnection, reason: &str) -> Result<(), VaultError> {
    sql::query(
        "UPDATE messages SET reason = ?1 WHERE state = 'queued' AND reason IS NOT ?1
             AND local IN (SELECT local FROM intents) AND room IN (SELECT room FROM foreign_devices)",
    )
    .bind(reason)
    .execute(db)
    .await?;
    Ok(())
}

/// Queues a room for a comparison of its devices with their accounts.
pub(crate) async fn check_later(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("INSERT INTO unchecked_rooms (room) VALUES (?) ON CONFLICT DO NOTHING")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns a room that is queued for this comparison.
pub(crate) async fn unchecked(db: &mut SqliteConnection) -> Result<Option<RoomId>, VaultError> {
    let row = sql::query("SELECT room FROM unchecked_rooms LIMIT 1").fetch_optional(db).await?;
    row.map(|row| id(&row, "room", RoomId::from_slice)).transpose()
}

/// Removes a room from this queue.
pub(crate) async fn checked(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM unchecked_rooms WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
