//! Tables of message history that one device of the account transfers to another: the secret by
//! which the two find each other, and the progress.
//!
//! Each message has a local id. The receiving device numbers its own messages from a higher id, so
//! that the older history fits in front of them.

use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{DeviceId, Millis, record};
use zeroize::Zeroizing;

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

fn secret(row: &SqliteRow) -> Result<Secret, VaultError> {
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
pub(crate) async fn taken(db: &mut SqliteConnection) -> Result<Option<IncomingHistory>, VaultError> {
    let row = sql::query("SELECT * FROM history_taken").fetch_optional(db).await?;
    row.map(|row| {
        let wanted = Wanted {
            part: number(&row, "part")?,
            below: number(&row, "below")?,
            upto: number(&row, "upto")?,
            first: number(&row, "first")?,
            moments: Some(true),
        };
        Ok(IncomingHistory { giver: id(&row, "giver", DeviceId::from_slice)?, secret: secret(&row)?, wanted })
    })
    .transpose()
}

/// Returns the number of rooms that this device is in.
pub(crate) async fn joined_rooms(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let count: i64 =
        sql::query_scalar("SELECT count(*) FROM rooms WHERE state = 'active'").fetch_one(db).await?;
    Ok(count.unsigned_abs())
}

/// Stores the progress.
pub(crate) async fn set_progress(db: &mut SqliteConnection, wanted: &Wanted) -> Result<(), VaultError> {
    sql::query("UPDATE history_taken SET part = ?, below = ?")
        .bind(int(wanted.part))
        .bind(int(wanted.below))
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes the record of a finished transfer.
pub(crate) async fn end(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM history_taken").execute(db).await?;
    Ok(())
}

/// Returns the highest local id that any message has had.
pub(crate) async fn last_local_id(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let last: Option<i64> = sql::query_scalar("SELECT seq FROM sqlite_sequence WHERE name = 'messages'")
        .fetch_optional(db)
        .await?;
    Ok(last.unwrap_or_default().unsigned_abs())
}

/// Reserves the local ids of the other device's history. New messages get higher ones.
pub(crate) async fn reserve_ids(db: &mut SqliteConnection) -> Result<(), VaultError> {
    let Some(taken) = taken(&mut *db).await? else { return Ok(()) };
    begin_behind(db, taken.wanted.first.saturating_sub(1)).await
}

async fn begin_behind(db: &mut SqliteConnection, last: u64) -> Result<(), VaultError> {
    let last = int(last);
    let done = sql::query("UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = 'messages'")
        .bind(last)
        .execute(&mut *db)
        .await?;
    if done.rows_affected() == 0 {
        sql::query("INSERT INTO sqlite_sequence (name, seq) VALUES ('messages', ?)")
            .bind(last)
            .execute(db)
            .await?;
    }
    Ok(())
}

/// Requests the history from another device. The own messages start at a local id that grows with
/// the number of events in the account's chain, so that the messages of all earlier devices fit in
/// front.
pub(crate) async fn request_history(db: &mut SqliteConnection, events: u64) -> Result<(), VaultError> {
    let first = RESERVED_IDS.saturating_mul(events.max(1)) + 1;
    seek_before(&mut *db, first).await?;
    begin_behind(db, first - 1).await
}

/// Requests the history before a local id from another device.
pub(crate) async fn seek_before(db: &mut SqliteConnection, first: u64) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO history_sought (one, first) VALUES (1, ?)")
        .bind(int(first))
        .execute(db)
        .await?;
    Ok(())
}

/// Stops requesting the history.
pub(crate) async fn stop_seeking(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM history_sought").execute(db).await?;
    Ok(())
}

/// Checks whether any message has a lower local id.
pub(crate) async fn has_any_before(db: &mut SqliteConnection, first: u64) -> Result<bool, VaultError> {
    let any = "SELECT EXISTS (SELECT 1 FROM messages WHERE local < ?)";
    Ok(sql::query_scalar(any).bind(int(first)).fetch_one(db).await?)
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
pub(crate) async fn pending_request(db: &mut SqliteConnection) -> Result<Option<HistoryRequest>, VaultError> {
    let row = sql::query("SELECT first, asked, since FROM history_sought").fetch_optional(db).await?;
    row.map(|row| {
        let asked = optional_id(&row, "asked", DeviceId::from_slice)?;
        Ok(HistoryRequest { first: number(&row, "first")?, asked, since: Millis(number(&row, "since")?) })
    })
    .transpose()
}

/// Records that a device was asked.
pub(crate) async fn note_asked(
    db: &mut SqliteConnection,
    device: &DeviceId,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE history_sought SET asked = ?, since = ?")
        .bind(device.as_bytes().as_slice())
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Stores the offer of a device, and stops the request.
pub(crate) async fn find(db: &mut SqliteConnection, taken: &IncomingHistory) -> Result<(), VaultError> {
    let IncomingHistory { giver, secret, wanted } = taken;
    stop_seeking(&mut *db).await?;
    sql::query(
        "INSERT OR REPLACE INTO history_taken (one, giver, secret, upto, first, part, below)
         VALUES (1, ?, ?, ?, ?, ?, ?)",
    )
    .bind(giver.as_bytes().as_slice())
    .bind(secret.as_slice())
    .bind(int(wanted.upto))
    .bind(int(wanted.first))
    .bind(int(wanted.part))
    .bind(int(wanted.below))
    .execute(db)
    .await?;
    Ok(())
}

/// Marks transferred messages as accepted by the relay, if they came from the outbox of the other
/// device.
pub(crate) async fn settle(db: &mut SqliteConnection, above: u64, below: u64) -> Result<(), VaultError> {
    sql::query(
        "UPDATE messages SET state = 'accepted' WHERE local > ? AND local < ? AND state = 'sealed'
             AND local NOT IN (SELECT local FROM outbox)",
    )
    .bind(int(above))
    .bind(int(below))
    .execute(db)
    .await?;
    Ok(())
}

/// A device that fetches the history of this one.
pub(crate) struct OutgoingHistory {
    pub(crate) device: DeviceId,
    pub(crate) secret: Secret,
}

/// Offers the history to a device.
pub(crate) async fn give(
    db: &mut SqliteConnection,
    device: &DeviceId,
    secret: &Secret,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO history_given (device, secret, since) VALUES (?, ?, ?)")
        .bind(device.as_bytes().as_slice())
        .bind(secret.as_slice())
        .bind(int(now.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the devices that may fetch the history. An offer expires after the time for which relays
/// store messages.
pub(crate) async fn given(
    db: &mut SqliteConnection,
    now: Millis,
) -> Result<Vec<OutgoingHistory>, VaultError> {
    let rows = sql::query("SELECT device, secret FROM history_given WHERE since > ? ORDER BY since")
        .bind(int(now.0.saturating_sub(RETENTION_MS)))
        .fetch_all(db)
        .await?;
    rows.iter()
        .map(|row| {
            Ok(OutgoingHistory { device: id(row, "device", DeviceId::from_slice)?, secret: secret(row)? })
        })
        .collect()
}

/// Deletes the offer to a device that has the whole history.
pub(crate) async fn end_given(db: &mut SqliteConnection, device: &DeviceId) -> Result<(), VaultError> {
    sql::query("DELETE FROM history_given WHERE device = ?")
        .bind(device.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
