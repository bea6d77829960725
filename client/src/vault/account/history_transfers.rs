//! Tables of message history that one device of the account transfers to another: the secret by
//! which the two find each other, and the progress.
//!
//! Each message has a local id. The receiving device numbers its own messages from a higher id, so
//! that the older history fits in front of them.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{DeviceId, Millis, record};
use rusqlite::{Connection, Row, params};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{Sql as _, first};

/// Number of local ids that each recovery of an account reserves for earlier messages.
const RESERVED_IDS: u64 = 10_000_000;

/// Secret with which two devices of an account find each other again.
pub(crate) type Secret = Zeroizing<[u8; 32]>;

record! {
    /// Part of a history that is still to be transferred.
    pub(crate) struct Wanted {
        /// Current part of the transfer.
        1 => part: u64,
        /// Local id before which the rest of this part lies.
        2 => below: u64,
        /// Last local id on the sending device when the transfer was agreed.
        3 => upto: u64,
        /// First local id of the receiving device's own messages.
        4 => first: u64,
        /// Whether the receiving device stores the times at which messages were written. Earlier
        /// versions do not.
        -1 => moments: Option<bool>,
    }
}

fn secret(row: &Row<'_>) -> Result<Secret, VaultError> {
    id(row, "secret", |bytes| bytes.try_into().ok().map(Zeroizing::new))
}

/// A history that this device receives.
pub(crate) struct IncomingHistory {
    /// Device that sends it.
    pub(crate) giver: DeviceId,
    pub(crate) secret: Secret,
    /// Part that is still missing.
    pub(crate) wanted: Wanted,
}

/// Returns the history that this device is receiving, if it is incomplete.
pub(crate) fn taken(db: &Connection) -> Result<Option<IncomingHistory>, VaultError> {
    db.optional("SELECT * FROM history_taken", &[], |row| {
        let wanted = Wanted {
            part: number(row, "part")?,
            below: number(row, "below")?,
            upto: number(row, "upto")?,
            first: number(row, "first")?,
            moments: Some(true),
        };
        Ok(IncomingHistory { giver: id(row, "giver", DeviceId::from_slice)?, secret: secret(row)?, wanted })
    })
}

/// Returns the number of rooms that this device is in.
pub(crate) fn joined_rooms(db: &Connection) -> Result<u64, VaultError> {
    let count: i64 = db.one("SELECT count(*) FROM rooms WHERE state = 'active'", &[], first)?;
    Ok(count.unsigned_abs())
}

/// Stores the progress.
pub(crate) fn set_progress(db: &Connection, wanted: &Wanted) -> Result<(), VaultError> {
    db.run("UPDATE history_taken SET part = ?, below = ?", params![int(wanted.part), int(wanted.below)])?;
    Ok(())
}

/// Deletes the record of a finished transfer.
pub(crate) fn end(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM history_taken", &[])?;
    Ok(())
}

/// Returns the highest local id that any message has had.
pub(crate) fn last_local_id(db: &Connection) -> Result<u64, VaultError> {
    let last: Option<i64> =
        db.optional("SELECT seq FROM sqlite_sequence WHERE name = 'messages'", &[], first)?;
    Ok(last.unwrap_or_default().unsigned_abs())
}

/// Reserves the local ids of the other device's history. New messages get higher ones.
pub(crate) fn reserve_ids(db: &Connection) -> Result<(), VaultError> {
    let Some(taken) = taken(db)? else { return Ok(()) };
    begin_behind(db, taken.wanted.first.saturating_sub(1))
}

fn begin_behind(db: &Connection, last: u64) -> Result<(), VaultError> {
    let last = int(last);
    let done =
        db.run("UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = 'messages'", params![last])?;
    if done == 0 {
        db.run("INSERT INTO sqlite_sequence (name, seq) VALUES ('messages', ?)", params![last])?;
    }
    Ok(())
}

/// Requests the history from another device. The own messages start at a local id that grows with
/// the number of events in the account's chain, so that the messages of all earlier devices fit in
/// front.
pub(crate) fn request_history(db: &Connection, events: u64) -> Result<(), VaultError> {
    let first = RESERVED_IDS.saturating_mul(events.max(1)) + 1;
    seek_before(db, first)?;
    begin_behind(db, first - 1)
}

/// Requests the history before a local id from another device.
pub(crate) fn seek_before(db: &Connection, first: u64) -> Result<(), VaultError> {
    db.run("INSERT OR REPLACE INTO history_sought (one, first) VALUES (1, ?)", params![int(first)])?;
    Ok(())
}

/// Stops requesting the history.
pub(crate) fn stop_seeking(db: &Connection) -> Result<(), VaultError> {
    db.run("DELETE FROM history_sought", &[])?;
    Ok(())
}

/// Checks whether any message has a lower local id.
pub(crate) fn has_any_before(db: &Connection, local: u64) -> Result<bool, VaultError> {
    db.exists("SELECT 1 FROM messages WHERE local < ?", params![int(local)])
}

/// A history that no device has offered yet.
pub(crate) struct HistoryRequest {
    /// First local id of this device's own messages.
    pub(crate) first: u64,
    /// Device that was asked last.
    pub(crate) asked: Option<DeviceId>,
    /// Time at which it was asked.
    pub(crate) since: Millis,
}

/// Returns the history that is to be requested from another device.
pub(crate) fn pending_request(db: &Connection) -> Result<Option<HistoryRequest>, VaultError> {
    db.optional("SELECT first, asked, since FROM history_sought", &[], |row| {
        let asked = optional_id(row, "asked", DeviceId::from_slice)?;
        Ok(HistoryRequest { first: number(row, "first")?, asked, since: Millis(number(row, "since")?) })
    })
}

/// Records that a device was asked.
pub(crate) fn note_asked(db: &Connection, device: &DeviceId, now: Millis) -> Result<(), VaultError> {
    db.run("UPDATE history_sought SET asked = ?, since = ?", params![device.as_bytes(), int(now.0)])?;
    Ok(())
}

/// Stores the offer of a device, and stops the request.
pub(crate) fn find(db: &Connection, taken: &IncomingHistory) -> Result<(), VaultError> {
    let IncomingHistory { giver, secret, wanted } = taken;
    stop_seeking(db)?;
    db.run(
        "INSERT OR REPLACE INTO history_taken (one, giver, secret, upto, first, part, below)
         VALUES (1, ?, ?, ?, ?, ?, ?)",
        params![
            giver.as_bytes(),
            secret.as_slice(),
            int(wanted.upto),
            int(wanted.first),
            int(wanted.part),
            int(wanted.below),
        ],
    )?;
    Ok(())
}

/// Marks transferred messages as accepted by the relay, if they came from the outbox of the other
/// device.
pub(crate) fn settle(db: &Connection, above: u64, below: u64) -> Result<(), VaultError> {
    db.run(
        "UPDATE messages SET state = 'accepted' WHERE local > ? AND local < ? AND state = 'sealed'
         AND local NOT IN (SELECT local FROM outbox)",
        params![int(above), int(below)],
    )?;
    Ok(())
}

/// A device that fetches the history of this one.
pub(crate) struct OutgoingHistory {
    pub(crate) device: DeviceId,
    pub(crate) secret: Secret,
}

/// Offers the history to a device.
pub(crate) fn give(
    db: &Connection,
    device: &DeviceId,
    secret: &Secret,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO history_given (device, secret, since) VALUES (?, ?, ?)",
        params![device.as_bytes(), secret.as_slice(), int(now.0)],
    )?;
    Ok(())
}

/// Returns the devices that may fetch the history. An offer expires after the time for which relays
/// store messages.
pub(crate) fn given(db: &Connection, now: Millis) -> Result<Vec<OutgoingHistory>, VaultError> {
    db.all(
        "SELECT device, secret FROM history_given WHERE since > ? ORDER BY since",
        params![int(now.0.saturating_sub(RETENTION_MS))],
        |row| Ok(OutgoingHistory { device: id(row, "device", DeviceId::from_slice)?, secret: secret(row)? }),
    )
}

/// Deletes the offer to a device that has the whole history.
pub(crate) fn end_given(db: &Connection, device: &DeviceId) -> Result<(), VaultError> {
    db.run("DELETE FROM history_given WHERE device = ?", params![device.as_bytes()])?;
    Ok(())
}
