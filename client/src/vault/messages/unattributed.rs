//! Decrypted messages that wait for their sender's chain or are postponed, in the order in which they came.

use posthouse_spec::{AccountId, DeviceId, Domain, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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
pub(crate) async fn push(db: &mut SqliteConnection, message: &Unattributed) -> Result<(), VaultError> {
    sql::query(
        "INSERT OR IGNORE INTO unattributed (room, account, device, home, epoch, received, content, body_hash)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
    )
    .bind(message.room.as_bytes().as_slice())
    .bind(message.account.as_bytes().as_slice())
    .bind(message.device.as_bytes().as_slice())
    .bind(message.home.as_str())
    .bind(int(message.epoch.0))
    .bind(int(message.received.0))
    .bind(&message.content)
    .bind(message.body_hash.as_slice())
    .execute(db)
    .await?;
    Ok(())
}

/// How many wait in a room.
pub(crate) async fn count(db: &mut SqliteConnection, room: &RoomId) -> Result<u64, VaultError> {
    let count: i64 = sql::query_scalar("SELECT count(*) FROM unattributed WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_one(db)
        .await?;
    Ok(count.unsigned_abs())
}

/// Whether one with this sealed body waits.
pub(crate) async fn has(db: &mut SqliteConnection, body_hash: &[u8; 32]) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM unattributed WHERE body_hash = ?)")
        .bind(body_hash.as_slice())
        .fetch_one(db)
        .await?)
}

/// Takes out all of an account whose leaves name this relay.
pub(crate) async fn take(
    db: &mut SqliteConnection,
    account: &AccountId,
    home: &Domain,
) -> Result<Vec<Unattributed>, VaultError> {
    let rows =
        sql::query("SELECT * FROM unattributed WHERE account = ? AND home = ? AND NOT postponed ORDER BY id")
            .bind(account.as_bytes().as_slice())
            .bind(home.as_str())
            .fetch_all(&mut *db)
            .await?;
    sql::query("DELETE FROM unattributed WHERE account = ? AND home = ? AND NOT postponed")
        .bind(account.as_bytes().as_slice())
        .bind(home.as_str())
        .execute(db)
        .await?;
    rows.iter().map(read).collect()
}

/// Keeps a message whose sender is confirmed.
pub(crate) async fn postpone(db: &mut SqliteConnection, message: &Unattributed) -> Result<(), VaultError> {
    push(db, message).await?;
    let query = sql::query("UPDATE unattributed SET postponed = 1 WHERE body_hash = ?");
    query.bind(message.body_hash.as_slice()).execute(db).await?;
    Ok(())
}

/// Returns the rooms with postponed messages, each with the time at which the first one arrived.
pub(crate) async fn oldest_postponed(db: &mut SqliteConnection) -> Result<Vec<(RoomId, Millis)>, VaultError> {
    let rows =
        sql::query("SELECT room, min(received) AS oldest FROM unattributed WHERE postponed GROUP BY room");
    let read = |row| Ok((id(&row, "room", RoomId::from_slice)?, Millis(number(&row, "oldest")?)));
    rows.fetch_all(db).await?.into_iter().map(read).collect()
}

/// Takes out the postponed messages of a room: all, or those that arrived before a time.
pub(crate) async fn take_postponed(
    db: &mut SqliteConnection,
    room: &RoomId,
    before: Option<Millis>,
) -> Result<Vec<Unattributed>, VaultError> {
    let (room, before) = (room.as_bytes().as_slice(), before.map_or(i64::MAX, |before| int(before.0)));
    let rows =
        sql::query("SELECT * FROM unattributed WHERE room = ? AND postponed AND received < ? ORDER BY id");
    let rows = rows.bind(room).bind(before).fetch_all(&mut *db).await?;
    let taken = sql::query("DELETE FROM unattributed WHERE room = ? AND postponed AND received < ?");
    taken.bind(room).bind(before).execute(db).await?;
    rows.iter().map(read).collect()
}

fn read(row: &SqliteRow) -> Result<Unattributed, VaultError> {
    Ok(Unattributed {
        room: id(row, "room", RoomId::from_slice)?,
        account: id(row, "account", AccountId::from_slice)?,
        device: id(row, "device", DeviceId::from_slice)?,
        home: name(row, "home")?,
        epoch: Epoch(number(row, "epoch")?),
        received: Millis(number(row, "received")?),
        content: row.try_get("content")?,
        body_hash: id(row, "body_hash", |bytes| bytes.try_into().ok())?,
    })
}
