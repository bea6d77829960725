//! Queue of items that wait for consent, for a later epoch, or for a hub's manifest. Each room has
//! its own order.

use posthouse_spec::RoomId;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::client::Delivery;

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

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
pub(crate) async fn push(
    db: &mut SqliteConnection,
    room: &RoomId,
    item: &Delivery,
) -> Result<u64, VaultError> {
    let item = item.to_cbor();
    let bytes = item.len() as u64;
    sql::query("INSERT INTO held (room, item) VALUES (?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(item)
        .execute(db)
        .await?;
    Ok(bytes)
}

/// Returns the number and size of the deferred items of a room.
pub(crate) async fn load(db: &mut SqliteConnection, room: &RoomId) -> Result<QueueLoad, VaultError> {
    let (items, bytes): (i64, i64) =
        sql::query_as("SELECT count(*), coalesce(sum(length(item)), 0) FROM held WHERE room = ?")
            .bind(room.as_bytes().as_slice())
            .fetch_one(db)
            .await?;
    Ok(QueueLoad { items: items.unsigned_abs(), bytes: bytes.unsigned_abs() })
}

/// Returns the first items of a room after a position.
pub(crate) async fn next(
    db: &mut SqliteConnection,
    room: &RoomId,
    after: u64,
    limit: u32,
) -> Result<Vec<DeferredItem>, VaultError> {
    let rows = sql::query("SELECT id, item FROM held WHERE room = ? AND id > ? ORDER BY id LIMIT +?")
        .bind(room.as_bytes().as_slice())
        .bind(int(after))
        .bind(limit)
        .fetch_all(db)
        .await?;
    rows.iter().map(|row| Ok(DeferredItem { id: number(row, "id")?, item: cbor(row, "item")? })).collect()
}

/// Removes an item that was processed.
pub(crate) async fn remove(db: &mut SqliteConnection, id: u64) -> Result<(), VaultError> {
    sql::query("DELETE FROM held WHERE id = ?").bind(int(id)).execute(db).await?;
    Ok(())
}

/// Deletes all deferred items of a room.
pub(crate) async fn clear(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM held WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the rooms of this device with deferred items.
pub(crate) async fn waiting_rooms(db: &mut SqliteConnection) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT DISTINCT held.room AS room FROM held JOIN rooms ON rooms.room = held.room WHERE rooms.state IN ('founding', 'active', 'left') AND rooms.room NOT IN (SELECT room FROM suspect_rooms)",
    )
    .fetch_all(db)
    .await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}

/// Counts the deferred items for unknown rooms.
pub(crate) async fn count_unknown(db: &mut SqliteConnection) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar(
        "SELECT count(*) FROM held WHERE room NOT IN (SELECT room FROM rooms)
         AND room NOT IN (SELECT room FROM requests)",
    )
    .fetch_one(db)
    .await?;
    Ok(count.unsigned_abs())
}

/// Deletes the items of unknown rooms. The authors of messages repeat them once this device is in their room.
pub(crate) async fn clear_unknown(db: &mut SqliteConnection) -> Result<(), VaultError> {
    sql::query("DELETE FROM held WHERE room NOT IN (SELECT room FROM rooms) AND room NOT IN (SELECT room FROM requests)").execute(db).await?;
    Ok(())
}
