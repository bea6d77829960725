//! Table of the members who were invited to a successor, and have sent nothing there yet.

use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    due: Millis,
) -> Result<(), VaultError> {
    let query = sql::query("INSERT OR IGNORE INTO expected_arrivals VALUES (?, ?, ?)");
    let query = query.bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    query.bind(int(due.0)).execute(db).await?;
    Ok(())
}

pub(crate) async fn remove(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    let query = sql::query("DELETE FROM expected_arrivals WHERE room = ? AND account = ?");
    query.bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

/// Returns each room with the time by which all its members are expected.
pub(crate) async fn rooms(db: &mut SqliteConnection) -> Result<Vec<(RoomId, Millis)>, VaultError> {
    let rows =
        sql::query("SELECT room, max(due) AS due FROM expected_arrivals GROUP BY room").fetch_all(db).await?;
    rows.iter().map(|row| Ok((id(row, "room", RoomId::from_slice)?, Millis(number(row, "due")?)))).collect()
}

/// Removes and returns the members who are expected in a room.
pub(crate) async fn take(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    let query = sql::query("DELETE FROM expected_arrivals WHERE room = ? RETURNING account");
    let rows = query.bind(room.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}
