//! Table of the members who were invited to a successor, and have sent nothing there yet.

use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

/// Members who are due within this time of the first one are taken together, so that they share one line in the chat. Milliseconds.
const TOGETHER_MS: u64 = 4 * 60 * 1_000;

pub(crate) fn put(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    due: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO expected_arrivals VALUES (?, ?, ?)",
        params![room.as_bytes(), account.as_bytes(), int(due.0)],
    )?;
    Ok(())
}

pub(crate) fn remove(db: &Connection, room: &RoomId, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM expected_arrivals WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Returns each room with the time by which its next members are expected.
pub(crate) fn rooms(db: &Connection) -> Result<Vec<(RoomId, Millis)>, VaultError> {
    db.all(
        "SELECT room, max(due) AS due FROM expected_arrivals
         JOIN (SELECT room, min(due) AS earliest FROM expected_arrivals GROUP BY room) USING (room)
         WHERE due <= earliest + ? GROUP BY room",
        params![int(TOGETHER_MS)],
        |row| Ok((id(row, "room", RoomId::from_slice)?, Millis(number(row, "due")?))),
    )
}

/// Removes and returns the members of a room who are overdue.
pub(crate) fn take(db: &Connection, room: &RoomId, now: Millis) -> Result<Vec<AccountId>, VaultError> {
    db.all(
        "DELETE FROM expected_arrivals WHERE room = ? AND due <= ? RETURNING account",
        params![room.as_bytes(), int(now.0)],
        |row| id(row, "account", AccountId::from_slice),
    )
}
