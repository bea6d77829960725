//! Tables of devices in rooms that may not belong to the account that they name (in doubt), or that
//! certainly do not (foreign), and of rooms to check for them.

use std::collections::BTreeSet;

use posthouse_spec::{AccountId, DeviceId, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::id;
use crate::vault::db::sql::{Sql as _, first};

/// Records a device that is not proven to belong to its account. Returns whether the account's
/// relay has been asked since, and has answered.
pub(crate) fn doubt(db: &Connection, account: &AccountId, device: &DeviceId) -> Result<bool, VaultError> {
    db.run(
        "INSERT INTO doubted_devices (account, device) VALUES (?, ?) ON CONFLICT DO NOTHING",
        params![account.as_bytes(), device.as_bytes()],
    )?;
    db.one(
        "SELECT asked = 1 FROM doubted_devices WHERE account = ? AND device = ?",
        params![account.as_bytes(), device.as_bytes()],
        first,
    )
}

/// Records that the relays of all accounts with a requested chain are being asked now.
pub(crate) fn ask(db: &Connection) -> Result<(), VaultError> {
    db.run(
        "UPDATE doubted_devices SET asked = 2 WHERE asked = 0 AND account IN (SELECT account FROM wanted_chains)",
        &[],
    )?;
    Ok(())
}

/// Records that an account's relay has answered. Returns whether it was asked because of a device
/// in doubt.
pub(crate) fn answered(db: &Connection, account: &AccountId) -> Result<bool, VaultError> {
    let done = db.run(
        "UPDATE doubted_devices SET asked = 1 WHERE account = ? AND asked = 2",
        params![account.as_bytes()],
    )?;
    Ok(done > 0)
}

/// Deletes the doubts about an account's devices.
pub(crate) fn clear_doubts(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run("DELETE FROM doubted_devices WHERE account = ?", params![account.as_bytes()])?;
    Ok(())
}

/// Returns the foreign devices of an account in a room.
pub(crate) fn of_account(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
) -> Result<BTreeSet<DeviceId>, VaultError> {
    db.collect(
        "SELECT device FROM foreign_devices WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
        |row| id(row, "device", DeviceId::from_slice),
    )
}

/// Stores the foreign devices of an account in a room. Returns whether one of them is new.
pub(crate) fn replace(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    devices: &[DeviceId],
) -> Result<bool, VaultError> {
    let known = of_account(db, room, account)?;
    if known.iter().eq(devices.iter().collect::<BTreeSet<_>>()) {
        return Ok(false);
    }
    db.run(
        "DELETE FROM foreign_devices WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    for device in devices {
        db.run(
            "INSERT OR REPLACE INTO foreign_devices (room, account, device) VALUES (?, ?, ?)",
            params![room.as_bytes(), account.as_bytes(), device.as_bytes()],
        )?;
    }
    Ok(devices.iter().any(|device| !known.contains(device)))
}

/// Deletes foreign devices that are no longer in the room.
pub(crate) fn retain_present(db: &Connection, room: &RoomId, present: &[DeviceId]) -> Result<(), VaultError> {
    let devices =
        db.all("SELECT device FROM foreign_devices WHERE room = ?", params![room.as_bytes()], |row| {
            id(row, "device", DeviceId::from_slice)
        })?;
    for device in devices {
        if !present.contains(&device) {
            db.run(
                "DELETE FROM foreign_devices WHERE room = ? AND device = ?",
                params![room.as_bytes(), device.as_bytes()],
            )?;
        }
    }
    Ok(())
}

/// Checks whether there is a foreign device in a room.
pub(crate) fn has_any(db: &Connection, room: &RoomId) -> Result<bool, VaultError> {
    db.one("SELECT EXISTS (SELECT 1 FROM foreign_devices WHERE room = ?)", params![room.as_bytes()], first)
}

/// Sets the reason of messages that wait because of a foreign device.
pub(crate) fn explain(db: &Connection, reason: &str) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET reason = ?1 WHERE state = 'queued' AND reason IS NOT ?1
         AND local IN (SELECT local FROM intents) AND room IN (SELECT room FROM foreign_devices)",
        params![reason],
    )?;
    Ok(())
}

/// Queues a room for a comparison of its devices with their accounts.
pub(crate) fn check_later(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("INSERT INTO unchecked_rooms (room) VALUES (?) ON CONFLICT DO NOTHING", params![room.as_bytes()])?;
    Ok(())
}

/// Returns a room that is queued for this comparison.
pub(crate) fn unchecked(db: &Connection) -> Result<Option<RoomId>, VaultError> {
    db.optional("SELECT room FROM unchecked_rooms LIMIT 1", &[], |row| id(row, "room", RoomId::from_slice))
}

/// Removes a room from this queue.
pub(crate) fn checked(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM unchecked_rooms WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}
