//! Table of the members who were invited to a successor, and have sent nothing there yet.

use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Members who are due within this time of the first one are taken together, so that they share one line in the chat. Milliseconds.
const TOGETHER_MS: u64 = 4 * 60 * 1_000;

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

/// Returns each room with the time by which its next members are expected.
pub(crate) async fn rooms(db: &mut SqliteConnection) -> Result<Vec<(RoomId, Millis)>, VaultError> {
    let query = sql::query(
        "SELECT room, max(due) AS due FROM expected_arrivals
         JOIN (SELECT room, min(due) AS earliest FROM expected_arrivals GROUP BY room) USING (room)
         WHERE due <= earliest + ? GROUP BY room",
    );
    let rows = query.bind(int(TOGETHER_MS)).fetch_all(db).await?;
    rows.iter().map(|row| Ok((id(row, "room", RoomId::from_slice)?, Millis(number(row, "due")?)))).collect()
}

/// Removes and returns the members of a room who are overdue.
pub(crate) async fn take(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<Vec<AccountId>, VaultError> {
    let query = sql::query("DELETE FROM expected_arrivals WHERE room = ? AND due <= ? RETURNING account");
    let rows = query.bind(room.as_bytes().as_slice()).bind(int(now.0)).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}
