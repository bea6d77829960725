//! Table of revoked devices, with the time at which this vault learnt of each.

use std::collections::BTreeSet;

use posthouse_crypto::Account;
use posthouse_spec::{AccountId, ChainSeq, DeviceId, Millis};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

/// What is known here about the revocation of a device.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Revocation {
    /// Time at which this vault learnt of it, by the local clock.
    pub(crate) noticed: Millis,
    /// Whether the device has entered a room since.
    pub(crate) misused: bool,
}

/// Records the revocations in any branch of a chain after the position `known`.
pub(crate) fn notice_branch(
    db: &Connection,
    account: &Account,
    known: ChainSeq,
    now: Millis,
) -> Result<(), VaultError> {
    for device in account.revoked_since(known) {
        insert(db, &account.id(), &device, now)?;
    }
    Ok(())
}

/// Does the same for the best chain, and also records the devices that a revoked one has added there. On a losing branch, a thief
/// could "add" the owner's new devices.
pub(crate) fn notice(
    db: &Connection,
    account: &Account,
    known: ChainSeq,
    now: Millis,
) -> Result<(), VaultError> {
    notice_branch(db, account, known, now)?;
    // A device that only a losing branch has revoked can still add others.
    for device in devices(db, &account.id())? {
        if account.is_active(&device) {
            for added in account.added_by(&device, known.next()) {
                insert(db, &account.id(), &added, now)?;
            }
        }
    }
    Ok(())
}

/// Returns the revocation of a device, or `None` if no chain has revoked it. If the chain came
/// from a backup, another device or an earlier version, the time in its event counts.
pub(crate) fn find(
    db: &Connection,
    account: &Account,
    device: &DeviceId,
    now: Millis,
) -> Result<Option<Revocation>, VaultError> {
    if let Some(signed) = account.revocation_time(device) {
        // A stolen device can revoke itself, with a time in the future.
        insert(db, &account.id(), device, signed.min(now))?;
    }
    let read = |row: &Row<'_>| {
        Ok(Revocation { noticed: Millis(number(row, "noticed")?), misused: number(row, "misused")? == 1 })
    };
    db.optional(
        "SELECT noticed, misused FROM revocations WHERE account = ? AND device = ?",
        params![account.id().as_bytes(), device.as_bytes()],
        read,
    )
}

/// Records that a revoked device has entered a room.
pub(crate) fn set_misused(db: &Connection, account: &AccountId, device: &DeviceId) -> Result<(), VaultError> {
    db.run(
        "UPDATE revocations SET misused = 1 WHERE account = ? AND device = ?",
        params![account.as_bytes(), device.as_bytes()],
    )?;
    Ok(())
}

fn insert(
    db: &Connection,
    account: &AccountId,
    device: &DeviceId,
    noticed: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO revocations (account, device, noticed) VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
        params![account.as_bytes(), device.as_bytes(), int(noticed.0)],
    )?;
    Ok(())
}

/// Returns the devices of an account that any of its chains has revoked, also one that has lost since.
pub(crate) fn devices(db: &Connection, account: &AccountId) -> Result<BTreeSet<DeviceId>, VaultError> {
    db.collect("SELECT device FROM revocations WHERE account = ?", params![account.as_bytes()], |row| {
        id(row, "device", DeviceId::from_slice)
    })
}
