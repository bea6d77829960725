//! Table of revoked devices, with the time at which this vault learnt of each.

use std::collections::BTreeSet;

use posthouse_crypto::Account;
use posthouse_spec::{AccountId, ChainSeq, DeviceId, Millis};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// What is known here about the revocation of a device.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Revocation {
    /// Time at which this vault learnt of it, by the local clock.
    pub(crate) noticed: Millis,
    /// Whether the device has entered a room since.
    pub(crate) misused: bool,
}

/// Records the revocations in any branch of a chain after the position `known`.
pub(crate) async fn notice_branch(
    db: &mut SqliteConnection,
    account: &Account,
    known: ChainSeq,
    now: Millis,
) -> Result<(), VaultError> {
    for device in account.revoked_since(known) {
        insert(&mut *db, &account.id(), &device, now).await?;
    }
    Ok(())
}

/// Does the same for the best chain, and also records the devices that a revoked one has added there. On a losing branch, a thief
/// could "add" the owner's new devices.
pub(crate) async fn notice(
    db: &mut SqliteConnection,
    account: &Account,
    known: ChainSeq,
    now: Millis,
) -> Result<(), VaultError> {
    notice_branch(&mut *db, account, known, now).await?;
    // A device that only a losing branch has revoked can still add others.
    for device in devices(&mut *db, &account.id()).await? {
        if account.is_active(&device) {
            for added in account.added_by(&device, known.next()) {
                insert(&mut *db, &account.id(), &added, now).await?;
            }
        }
    }
    Ok(())
}

/// Returns the revocation of a device, or `None` if no chain has revoked it. If the chain came
/// from a backup, another device or an earlier version, the time in its event counts.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    account: &Account,
    device: &DeviceId,
    now: Millis,
) -> Result<Option<Revocation>, VaultError> {
    if let Some(signed) = account.revocation_time(device) {
        // A stolen device can revoke itself, with a time in the future.
        insert(&mut *db, &account.id(), device, signed.min(now)).await?;
    }
    let row = sql::query("SELECT noticed, misused FROM revocations WHERE account = ? AND device = ?")
        .bind(account.id().as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    Ok(Some(Revocation { noticed: Millis(number(&row, "noticed")?), misused: number(&row, "misused")? == 1 }))
}

/// Records that a revoked device has entered a room.
pub(crate) async fn set_misused(
    db: &mut SqliteConnection,
    account: &AccountId,
    device: &DeviceId,
) -> Result<(), VaultError> {
    sql::query("UPDATE revocations SET misused = 1 WHERE account = ? AND device = ?")
        .bind(account.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

async fn insert(
    db: &mut SqliteConnection,
    account: &AccountId,
    device: &DeviceId,
    noticed: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO revocations (account, device, noticed) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
        .bind(account.as_bytes().as_slice())
        .bind(device.as_bytes().as_slice())
        .bind(int(noticed.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the devices of an account that any of its chains has revoked, also one that has lost since.
pub(crate) async fn devices(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<BTreeSet<DeviceId>, VaultError> {
    let rows =
        sql::query("SELECT device FROM revocations WHERE account = ?").bind(account.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "device", DeviceId::from_slice)).collect()
}
