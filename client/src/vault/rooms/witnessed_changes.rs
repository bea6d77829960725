//! Table of the last change of each role, ban and rule that this device has seen in a group.

use posthouse_spec::{AccountId, DeviceId, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::model::right::Right;
use crate::vault::db::columns::{id, int, json_column, number, optional_number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

#[derive(Clone, Copy)]
pub(crate) struct WitnessedChange {
    pub(crate) right: Right,
    pub(crate) room: RoomId,
    /// The epoch that its commit has ended.
    pub(crate) epoch: Epoch,
    pub(crate) author: AccountId,
    pub(crate) device: DeviceId,
    /// The time at which this device has found that the current room lacks the change.
    pub(crate) missed: Option<Millis>,
    /// Whether this device has made the commit on behalf of the author.
    pub(crate) is_repeated: bool,
}

fn read(row: &SqliteRow) -> Result<WitnessedChange, VaultError> {
    Ok(WitnessedChange {
        right: serde_json::from_str(row.try_get("change")?)
            .map_err(|error| VaultError::Content(format!("a witnessed change: {error}")))?,
        room: id(row, "room", RoomId::from_slice)?,
        epoch: Epoch(number(row, "epoch")?),
        author: id(row, "author", AccountId::from_slice)?,
        device: id(row, "device", DeviceId::from_slice)?,
        missed: optional_number(row, "missed")?.map(Millis),
        is_repeated: number(row, "is_repeated")? == 1,
    })
}

/// Returns the changes of a group, oldest first.
pub(crate) async fn all(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<Vec<WitnessedChange>, VaultError> {
    let query = sql::query("SELECT * FROM witnessed_changes WHERE chat = ? ORDER BY rowid");
    query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the changes that the current room lacks, if this device has found that after `since`.
pub(crate) async fn missed(
    db: &mut SqliteConnection,
    chat: &RoomId,
    since: Millis,
) -> Result<Vec<WitnessedChange>, VaultError> {
    let query = sql::query("SELECT * FROM witnessed_changes WHERE chat = ? AND missed > ? ORDER BY rowid");
    query.bind(chat.as_bytes().as_slice()).bind(int(since.0)).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the last change with the same subject as `right`.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    chat: &RoomId,
    right: Right,
) -> Result<Option<WitnessedChange>, VaultError> {
    let query = sql::query("SELECT * FROM witnessed_changes WHERE chat = ? AND subject = ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(right.subject());
    query.fetch_optional(db).await?.as_ref().map(read).transpose()
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    chat: &RoomId,
    change: &WitnessedChange,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO witnessed_changes VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)")
        .bind(chat.as_bytes().as_slice())
        .bind(change.right.subject())
        .bind(json_column(&Some(change.right))?)
        .bind(change.room.as_bytes().as_slice())
        .bind(int(change.epoch.0))
        .bind(change.author.as_bytes().as_slice())
        .bind(change.device.as_bytes().as_slice())
        .bind(change.missed.map(|time| int(time.0)))
        .bind(change.is_repeated)
        .execute(db)
        .await?;
    Ok(())
}

/// Forgets the change with the same subject as `right`, or all changes of a group.
pub(crate) async fn forget(
    db: &mut SqliteConnection,
    chat: &RoomId,
    right: Option<Right>,
) -> Result<(), VaultError> {
    let query = sql::query("DELETE FROM witnessed_changes WHERE chat = ? AND subject = coalesce(?, subject)");
    query.bind(chat.as_bytes().as_slice()).bind(right.map(Right::subject)).execute(db).await?;
    Ok(())
}
