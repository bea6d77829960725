//! Table of the times at which other accounts were last active.

use posthouse_spec::{AccountId, Alias, DeviceId, Millis, RoomId, SlotVersion};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, optional_name, optional_number};
use crate::vault::db::sql::Sql as _;

/// Stores what a device publishes, if its version is newer. Returns whether it is.
pub(crate) fn note(
    db: &Connection,
    room: &RoomId,
    (device, account): (&DeviceId, &AccountId),
    version: SlotVersion,
    at: Option<Millis>,
) -> Result<bool, VaultError> {
    let done = db.run(
        "INSERT INTO last_seen (room, device, account, version, at) VALUES (?, ?, ?, ?, ?)
         ON CONFLICT (room, device) DO UPDATE SET account = excluded.account, version = excluded.version, at = excluded.at
             WHERE excluded.version > version",
        params![
            room.as_bytes(),
            device.as_bytes(),
            account.as_bytes(),
            int(version.0),
            at.map(|at| int(at.0)),
        ],
    )?;
    Ok(done > 0)
}

/// Returns the time at which an account was last active on any device.
pub(crate) fn of(db: &Connection, account: &AccountId) -> Result<Option<Millis>, VaultError> {
    db.one("SELECT max(at) AS at FROM last_seen WHERE account = ?", params![account.as_bytes()], |row| {
        Ok(optional_number(row, "at")?.map(Millis))
    })
}

/// Returns the time at which a relay accepted the last message of an account that has never
/// published anything about last seen.
pub(crate) fn last_written(db: &Connection, account: &AccountId) -> Result<Option<Millis>, VaultError> {
    db.one(
        "SELECT max(sent) AS at FROM messages WHERE account = ?1 AND id IS NOT NULL AND outgoing = 0 AND +rank = 4611686018427387904
         AND NOT EXISTS (SELECT 1 FROM last_seen WHERE account = ?1)",
        params![account.as_bytes()],
        |row| Ok(optional_number(row, "at")?.map(Millis)),
    )
}

/// Returns all contacts by alias.
pub(crate) fn contacts(db: &Connection) -> Result<Vec<(AccountId, Option<Alias>)>, VaultError> {
    db.all(
        "SELECT c.account AS account, c.alias AS alias FROM contacts c LEFT JOIN blocks b ON b.account = c.account
         WHERE c.consent = 1 AND coalesce(b.blocked, 0) = 0 ORDER BY c.alias IS NULL, c.alias",
        &[],
        |row| Ok((id(row, "account", AccountId::from_slice)?, optional_name(row, "alias")?)),
    )
}
