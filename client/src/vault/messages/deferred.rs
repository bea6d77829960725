//! Queue of items that wait for consent, for a later epoch, or for a hub's manifest. Each room has
//! its own order.

use posthouse_spec::RoomId;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;
use posthouse_spec::client::delivery::WelcomeDelivery;
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::{Sql as _, first};

pub(crate) struct DeferredItem {
    /// Position in the queue.
    pub(crate) id: u64,
    pub(crate) item: Delivery,
}

/// Number and size of the deferred items of a room.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct QueueLoad {
    pub(crate) items: u64,
    /// Total size, bytes.
    pub(crate) bytes: u64,
}

/// Adds an item to the queue. Returns its size in bytes.
pub(crate) fn push(db: &Connection, room: &RoomId, item: &Delivery) -> Result<u64, VaultError> {
    let item = item.to_cbor();
    let bytes = item.len() as u64;
    db.run("INSERT INTO held (room, item) VALUES (?, ?)", params![room.as_bytes(), item])?;
    Ok(bytes)
}

/// Returns the number and size of the deferred items of a room.
pub(crate) fn load(db: &Connection, room: &RoomId) -> Result<QueueLoad, VaultError> {
    let (items, bytes): (i64, i64) = db.one(
        "SELECT count(*), coalesce(sum(length(item)), 0) FROM held WHERE room = ?",
        params![room.as_bytes()],
        |row| Ok((row.get(0)?, row.get(1)?)),
    )?;
    Ok(QueueLoad { items: items.unsigned_abs(), bytes: bytes.unsigned_abs() })
}

/// Counts the encrypted messages among the deferred items of a room, without commits and other items of the protocol.
pub(crate) fn count_messages(db: &Connection, room: &RoomId) -> Result<u64, VaultError> {
    // An item is the CBOR array `[kind, value]`, and messages are of kind 1. Testing the prefix avoids decoding the whole queue.
    let count: i64 = db.one(
        "SELECT count(*) FROM held WHERE room = ? AND substr(item, 1, 2) = x'8201'",
        params![room.as_bytes()],
        first,
    )?;
    Ok(count.unsigned_abs())
}

/// Returns the first items of a room after a position.
pub(crate) fn next(
    db: &Connection,
    room: &RoomId,
    after: u64,
    limit: u32,
) -> Result<Vec<DeferredItem>, VaultError> {
    db.all(
        "SELECT id, item FROM held WHERE room = ? AND id > ? ORDER BY id LIMIT +?",
        params![room.as_bytes(), int(after), limit],
        |row| Ok(DeferredItem { id: number(row, "id")?, item: cbor(row, "item")? }),
    )
}

/// Returns what `select` takes from each readable Welcome in the queues. Together, they may not fit in memory.
pub(crate) fn filter_map_welcomes<T>(
    db: &Connection,
    select: impl Fn(WelcomeDelivery) -> Option<T>,
) -> Result<Vec<T>, VaultError> {
    let selected =
        db.all("SELECT item FROM held WHERE substr(item, 1, 2) <> x'8201'", &[], |row| {
            match cbor(row, "item") {
                Ok(Delivery::Welcome(welcome)) => Ok(select(welcome)),
                _ => Ok(None),
            }
        })?;
    Ok(selected.into_iter().flatten().collect())
}

/// Removes an item that was processed.
pub(crate) fn remove(db: &Connection, id: u64) -> Result<(), VaultError> {
    db.run("DELETE FROM held WHERE id = ?", params![int(id)])?;
    Ok(())
}

/// Deletes all deferred items of a room but the first ones. Returns whether there were more.
pub(crate) fn keep_first(db: &Connection, room: &RoomId, count: u32) -> Result<bool, VaultError> {
    let deleted = db.run(
        "DELETE FROM held WHERE room = ?1 AND id >= (SELECT id FROM held WHERE room = ?1 ORDER BY id LIMIT 1 OFFSET ?2)",
        params![room.as_bytes(), count],
    )?;
    Ok(deleted > 0)
}

/// Deletes all deferred items of a room.
pub(crate) fn clear(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM held WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

/// Returns the rooms of this device with deferred items.
pub(crate) fn waiting_rooms(db: &Connection) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT DISTINCT held.room AS room FROM held JOIN rooms ON rooms.room = held.room WHERE rooms.state IN ('founding', 'active', 'left') AND rooms.room NOT IN (SELECT room FROM suspect_rooms)",
        &[],
        |row| id(row, "room", RoomId::from_slice),
    )
}

/// Counts the deferred items for unknown rooms.
pub(crate) fn count_unknown(db: &Connection) -> Result<u64, VaultError> {
    let count: i64 = db.one(
        "SELECT count(*) FROM held WHERE room NOT IN (SELECT room FROM rooms)
         AND room NOT IN (SELECT room FROM requests)",
        &[],
        first,
    )?;
    Ok(count.unsigned_abs())
}

/// Deletes the items of unknown rooms. The authors of messages repeat them once this device is in their room.
pub(crate) fn clear_unknown(db: &Connection) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM held WHERE room NOT IN (SELECT room FROM rooms) AND room NOT IN (SELECT room FROM requests)",
        &[],
    )?;
    Ok(())
}
