//! Table of the members whom this device's texts have left out, because it learned late of their addition.

use posthouse_spec::content::LeftOut;
use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: &RoomId,
    member: &LeftOut,
) -> Result<(), VaultError> {
    let query = sql::query("INSERT OR REPLACE INTO left_out VALUES (?, ?, ?)");
    let query = query.bind(room.as_bytes().as_slice()).bind(member.account.as_bytes().as_slice());
    query.bind(int(member.time.0)).execute(db).await?;
    Ok(())
}

/// Returns the members of a room who were left out in any room of its group.
pub(crate) async fn among_members(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<LeftOut>, VaultError> {
    let query = sql::query(
        "SELECT l.account, max(l.time) AS time FROM rooms r CROSS JOIN left_out l USING (room)
             CROSS JOIN members m ON m.room = ?1 AND m.account = l.account
         WHERE r.conversation = (SELECT conversation FROM rooms WHERE room = ?1) GROUP BY l.account",
    );
    let read = |row: &SqliteRow| {
        Ok(LeftOut {
            account: id(row, "account", AccountId::from_slice)?,
            time: Millis(number(row, "time")?),
        })
    };
    query.bind(room.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}

pub(crate) async fn remove_before(db: &mut SqliteConnection, time: Millis) -> Result<(), VaultError> {
    sql::query("DELETE FROM left_out WHERE time < ?").bind(int(time.0)).execute(db).await?;
    Ok(())
}
