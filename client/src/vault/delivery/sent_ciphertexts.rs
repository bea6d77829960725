//! Tables of the ciphertexts that this device has sent recently, and of those that it has sent
//! again to devices that could not decrypt them.

use posthouse_crypto::sha256;
use posthouse_spec::limits::RETENTION_MS;
use posthouse_spec::{BodyHash, DeviceId, Epoch, Millis, Number, RoomId};
use rusqlite::{Connection, params};

use super::outbox::Outgoing;
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{Sql as _, first};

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
pub(crate) fn put(db: &Connection, item: &Outgoing, now: Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO seals (body, room, epoch, local, sealed) VALUES (?, ?, ?, ?, ?)",
        params![
            sha256(&item.body).as_slice(),
            item.room.as_bytes(),
            int(item.epoch.0),
            int(item.local),
            int(now.0),
        ],
    )?;
    db.run("DELETE FROM seals WHERE sealed < ?", params![int(now.0.saturating_sub(RETENTION_MS))])?;
    Ok(())
}

/// Dates the ciphertexts in the outbox up to a number to `now`, at which the relay has accepted them. A chat that another device
/// has cleared before that keeps them.
pub(crate) fn accept(db: &Connection, through: Number, now: Millis) -> Result<(), VaultError> {
    let bodies: Vec<Vec<u8>> =
        db.all("SELECT body FROM outbox WHERE number <= ?", params![int(through.0)], first)?;
    for body in bodies {
        db.run("UPDATE seals SET sealed = ? WHERE body = ?", params![int(now.0), sha256(&body).as_slice()])?;
    }
    Ok(())
}

/// Returns the message with a ciphertext hash, if this device encrypted it.
pub(crate) fn find(db: &Connection, body: &BodyHash) -> Result<Option<SentMessage>, VaultError> {
    db.optional(
        "SELECT s.room AS room, s.epoch AS epoch, m.content AS content, s.local IN (SELECT local FROM resent) AS is_answer FROM seals s
         LEFT JOIN messages m ON m.local = s.local WHERE s.body = ?",
        params![body.as_bytes()],
        |row| {
            Ok(SentMessage {
                room: id(row, "room", RoomId::from_slice)?,
                epoch: Epoch(number(row, "epoch")?),
                content: row.get("content")?,
                is_answer: number(row, "is_answer")? == 1,
            })
        },
    )
}

/// Returns the number of messages that were sent again since a time, to one device and to all.
/// Deletes the content of those that the relay has accepted.
pub(crate) fn resent_since(
    db: &Connection,
    device: &DeviceId,
    since: Millis,
) -> Result<(u64, u64), VaultError> {
    db.run(
        "UPDATE messages SET content = NULL WHERE state = 'accepted' AND content IS NOT NULL
         AND local IN (SELECT local FROM resent)",
        &[],
    )?;
    db.run("DELETE FROM resent WHERE sent < ?", params![int(since.0.saturating_sub(RETENTION_MS))])?;
    db.one(
        "SELECT count(*) FILTER (WHERE device = ?) AS one, count(*) AS every FROM resent WHERE sent >= ?",
        params![device.as_bytes(), int(since.0)],
        |row| Ok((number(row, "one")?, number(row, "every")?)),
    )
}

/// Checks whether a message was already sent again to a device.
pub(crate) fn was_resent(db: &Connection, device: &DeviceId, body: &BodyHash) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM resent WHERE device = ? AND body = ?)",
        params![device.as_bytes(), body.as_bytes()],
        first,
    )
}

/// Records that a message is sent again to a device, as the message `local`.
pub(crate) fn set_resent(
    db: &Connection,
    device: &DeviceId,
    body: &BodyHash,
    local: u64,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO resent (device, body, sent, local) VALUES (?, ?, ?, ?)",
        params![device.as_bytes(), body.as_bytes(), int(now.0), int(local)],
    )?;
    Ok(())
}
