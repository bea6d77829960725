//! Table of the members whom this device's texts have left out, because it learned late of their addition.

use posthouse_spec::content::LeftOut;
use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

pub(crate) fn put(db: &Connection, room: &RoomId, member: &LeftOut) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO left_out VALUES (?, ?, ?)",
        params![room.as_bytes(), member.account.as_bytes(), int(member.time.0)],
    )?;
    Ok(())
}

/// Returns the members of a room who were left out in any room of its group.
pub(crate) fn among_members(db: &Connection, room: &RoomId) -> Result<Vec<LeftOut>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(LeftOut {
            account: id(row, "account", AccountId::from_slice)?,
            time: Millis(number(row, "time")?),
        })
    };
    db.all(
        "SELECT l.account, max(l.time) AS time FROM rooms r CROSS JOIN left_out l USING (room)
             CROSS JOIN members m ON m.room = ?1 AND m.account = l.account
         WHERE r.conversation = (SELECT conversation FROM rooms WHERE room = ?1) GROUP BY l.account",
        params![room.as_bytes()],
        read,
    )
}

pub(crate) fn remove_before(db: &Connection, time: Millis) -> Result<(), VaultError> {
    db.run("DELETE FROM left_out WHERE time < ?", params![int(time.0)])?;
    Ok(())
}
