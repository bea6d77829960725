//! Tables of the ciphertexts that this device has sent recently, and of those that it has sent
//! again to devices that could not decrypt them.

use posthouse_crypto::sha256;
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{BodyHash, DeviceId, Epoch, Millis, Number, RoomId};

use super::outbox::Outgoing;
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// A message that this device has encrypted.
pub(crate) struct SentMessage {
    pub(crate) room: RoomId,
    pub(crate) epoch: Epoch,
    /// Plaintext, or `None` if it is no longer stored.
    pub(crate) content: Option<Vec<u8>>,
    /// Whether it has only repeated other messages for one device.
    pub(crate) is_answer: bool,
}

/// Records a sent ciphertext. Deletes those that no relay stores any more.
pub(crate) async fn put(db: &mut SqliteConnection, item: &Outgoing, now: Millis) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO seals (body, room, epoch, local, sealed) VALUES (?, ?, ?, ?, ?)")
        .bind(sha256(&item.body).as_slice())
        .bind(item.room.as_bytes().as_slice())
        .bind(int(item.epoch.0))
        .bind(int(item.local))
        .bind(int(now.0))
        .execute(&mut *db)
        .await?;
    sql::query("DELETE FROM seals WHERE sealed < ?")
        .bind(int(now.0.saturating_sub(RETENTION_MS)))
        .execute(db)
        .await?;
    Ok(())
}

/// Dates the ciphertexts in the outbox up to a number to `now`, at which the relay has accepted them. A chat that another device
/// has cleared before that keeps them.
pub(crate) async fn accept(
    db: &mut SqliteConnection,
    through: Number,
    now: Millis,
) -> Result<(), VaultError> {
    let bodies: Vec<Vec<u8>> = sql::query_scalar("SELECT body FROM outbox WHERE number <= ?")
        .bind(int(through.0))
        .fetch_all(&mut *db)
        .await?;
    for body in bodies {
        sql::query("UPDATE seals SET sealed = ? WHERE body = ?")
            .bind(int(now.0))
            .bind(sha256(&body).as_slice())
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

/// Returns the message with a ciphertext hash, if this device encrypted it.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    body: &BodyHash,
) -> Result<Option<SentMessage>, VaultError> {
    let row = sql::query(
        "SELECT s.room AS room, s.epoch AS epoch, m.content AS content, s.local IN (SELECT local FROM resent) AS is_answer FROM seals s
         LEFT JOIN messages m ON m.local = s.local WHERE s.body = ?",
    )
    .bind(body.as_bytes().as_slice())
    .fetch_optional(db)
    .await?;
    row.map(|row| {
        Ok(SentMessage {
            room: id(&row, "room", RoomId::from_slice)?,
            epoch: Epoch(number(&row, "epoch")?),
            content: row.try_get("content")?,
            is_answer: number(&row, "is_answer")? == 1,
        })
    })
    .transpose()
}

/// Returns the number of messages that were sent again since a time, to one device and to all.
/// Deletes the content of those that the relay has accepted.
pub(crate) async fn resent_since(
    db: &mut SqliteConnection,
    device: &DeviceId,
    since: Millis,
) -> Result<(u64, u64), VaultError> {
    sql::query(
        "UPDATE messages SET content = NULL WHERE state = 'accepted' AND content IS NOT NULL
             AND local IN (SELECT local FROM resent)",
    )
    .execute(&mut *db)
    .await?;
    sql::query("DELETE FROM resent WHERE sent < ?")
        .bind(int(since.0.saturating_sub(RETENTION_MS)))
        .execute(&mut *db)
        .await?;
    let row = sql::query(
        "SELECT count(*) FILTER (WHERE device = ?) AS one, count(*) AS every FROM resent WHERE sent >= ?",
    )
    .bind(device.as_bytes().as_slice())
    .bind(int(since.0))
    .fetch_one(db)
    .await?;
    Ok((number(&row, "one")?, number(&row, "every")?))
}

/// Checks whether a message was already sent again to a device.
pub(crate) async fn was_resent(
    db: &mut SqliteConnection,
    device: &DeviceId,
    body: &BodyHash,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM resent WHERE device = ? AND body = ?)")
        .bind(device.as_bytes().as_slice())
        .bind(body.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Records that a message is sent again to a device, as the message `local`.
pub(crate) async fn set_resent(
    db: &mut SqliteConnection,
    device: &DeviceId,
    body: &BodyHash,
    local: u64,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO resent (device, body, sent, local) VALUES (?, ?, ?, ?)")
        .bind(device.as_bytes().as_slice())
        .bind(body.as_bytes().as_slice())
        .bind(int(now.0))
        .bind(int(local))
        .execute(db)
        .await?;
    Ok(())
}
