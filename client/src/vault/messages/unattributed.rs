//! Decrypted messages that wait for their sender's chain or are postponed, in the order in which they came.

use posthouse_spec::{AccountId, DeviceId, Domain, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::{Sql as _, first};

/// A message that was opened.
#[derive(Debug, Clone)]
pub(crate) struct Unattributed {
    /// The room.
    pub(crate) room: RoomId,
    /// Who sent it, as the leaf says.
    pub(crate) account: AccountId,
    /// By which device.
    pub(crate) device: DeviceId,
    /// Its relay, as the leaf says.
    pub(crate) home: Domain,
    /// The epoch in which it was sealed.
    pub(crate) epoch: Epoch,
    /// When the relay took it.
    pub(crate) received: Millis,
    /// What was in the seal.
    pub(crate) content: Vec<u8>,
    /// The hash of the sealed body.
    pub(crate) body_hash: [u8; 32],
}

/// Keeps one.
pub(crate) fn push(db: &Connection, message: &Unattributed) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO unattributed (room, account, device, home, epoch, received, content, body_hash)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        params![
            message.room.as_bytes(),
            message.account.as_bytes(),
            message.device.as_bytes(),
            message.home.as_str(),
            int(message.epoch.0),
            int(message.received.0),
            &message.content,
            message.body_hash.as_slice(),
        ],
    )?;
    Ok(())
}

/// How many wait in a room.
pub(crate) fn count(db: &Connection, room: &RoomId) -> Result<u64, VaultError> {
    let count: i64 =
        db.one("SELECT count(*) FROM unattributed WHERE room = ?", params![room.as_bytes()], first)?;
    Ok(count.unsigned_abs())
}

/// Whether one with this sealed body waits.
pub(crate) fn has(db: &Connection, body_hash: &[u8; 32]) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM unattributed WHERE body_hash = ?)",
        params![body_hash.as_slice()],
        first,
    )
}

/// Takes out all of an account whose leaves name this relay.
pub(crate) fn take(
    db: &Connection,
    account: &AccountId,
    home: &Domain,
) -> Result<Vec<Unattributed>, VaultError> {
    let taken = db.all(
        "SELECT * FROM unattributed WHERE account = ? AND home = ? AND NOT postponed ORDER BY id",
        params![account.as_bytes(), home.as_str()],
        read,
    )?;
    db.run(
        "DELETE FROM unattributed WHERE account = ? AND home = ? AND NOT postponed",
        params![account.as_bytes(), home.as_str()],
    )?;
    Ok(taken)
}

/// Keeps a message whose sender is confirmed.
pub(crate) fn postpone(db: &Connection, message: &Unattributed) -> Result<(), VaultError> {
    push(db, message)?;
    db.run(
        "UPDATE unattributed SET postponed = 1 WHERE body_hash = ?",
        params![message.body_hash.as_slice()],
    )?;
    Ok(())
}

/// Returns the rooms with postponed messages, each with the time at which the first one arrived.
pub(crate) fn oldest_postponed(db: &Connection) -> Result<Vec<(RoomId, Millis)>, VaultError> {
    let read = |row: &Row<'_>| Ok((id(row, "room", RoomId::from_slice)?, Millis(number(row, "oldest")?)));
    db.all("SELECT room, min(received) AS oldest FROM unattributed WHERE postponed GROUP BY room", &[], read)
}

/// Takes out the postponed messages of a room: all, or those that arrived before a time.
pub(crate) fn take_postponed(
    db: &Connection,
    room: &RoomId,
    before: Option<Millis>,
) -> Result<Vec<Unattributed>, VaultError> {
    let (room, before) = (room.as_bytes().as_slice(), before.map_or(i64::MAX, |before| int(before.0)));
    let taken = db.all(
        "SELECT * FROM unattributed WHERE room = ? AND postponed AND received < ? ORDER BY id",
        params![room, before],
        read,
    )?;
    db.run("DELETE FROM unattributed WHERE room = ? AND postponed AND received < ?", params![room, before])?;
    Ok(taken)
}

fn read(row: &Row<'_>) -> Result<Unattributed, VaultError> {
    Ok(Unattributed {
        room: id(row, "room", RoomId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        device: id(row, "device", DeviceId::from_slice)?,
        home: name(row, "home")?,
        epoch: Epoch(number(row, "epoch")?),
        received: Millis(number(row, "received")?),
        content: row.get("content")?,
        body_hash: id(row, "body_hash", |bytes| bytes.try_into().ok())?,
    })
}
