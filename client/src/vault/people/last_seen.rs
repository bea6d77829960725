//! Table of the times at which other accounts were last active.

use posthouse_spec::{AccountId, Alias, DeviceId, Millis, RoomId, SlotVersion};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, optional_name, optional_number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Stores what a device publishes, if its version is newer. Returns whether it is.
pub(crate) async fn note(
    db: &mut SqliteConnection,
    room: &RoomId,
    (device, account): (&DeviceId, &AccountId),
    version: SlotVersion,
    at: Option<Millis>,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "INSERT INTO last_seen (room, device, account, version, at) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (room, device) DO UPDATE SET account = excluded.account, version = excluded.version, at = excluded.at
             WHERE excluded.version > version",
    )
    .bind(room.as_bytes().as_slice())
    .bind(device.as_bytes().as_slice())
    .bind(account.as_bytes().as_slice())
    .bind(int(version.0))
    .bind(at.map(|at| int(at.0)))
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Returns the time at which an account was last active on any device.
pub(crate) async fn of(db: &mut SqliteConnection, account: &AccountId) -> Result<Option<Millis>, VaultError> {
    let row = sql::query("SELECT max(at) AS at FROM last_seen WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_one(db)
        .await?;
    Ok(optional_number(&row, "at")?.map(Millis))
}

/// Returns the time at which a relay accepted the last message of an account that has never
/// published anything about last seen.
pub(crate) async fn last_written(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Millis>, VaultError> {
    let row = sql::query(
        "SELECT max(sent) AS at FROM messages WHERE account = ?1 AND id IS NOT NULL AND outgoing = 0 AND +rank = 4611686018427387904
             AND NOT EXISTS (SELECT 1 FROM last_seen WHERE account = ?1)",
    )
    .bind(account.as_bytes().as_slice())
    .fetch_one(db)
    .await?;
    Ok(optional_number(&row, "at")?.map(Millis))
}

/// Returns all contacts by alias.
pub(crate) async fn contacts(
    db: &mut SqliteConnection,
) -> Result<Vec<(AccountId, Option<Alias>)>, VaultError> {
    let rows = sql::query(
        "SELECT c.account AS account, c.alias AS alias FROM contacts c LEFT JOIN blocks b ON b.account = c.account
         WHERE c.consent = 1 AND coalesce(b.blocked, 0) = 0 ORDER BY c.alias IS NULL, c.alias",
    )
    .fetch_all(db)
    .await?;
    rows.iter()
        .map(|row| Ok((id(row, "account", AccountId::from_slice)?, optional_name(row, "alias")?)))
        .collect()
}
