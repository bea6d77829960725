//! Table of the times at which this device renews its leaf in rooms that it has joined.

use posthouse_spec::{Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{self, SqliteConnection};

/// Sets the time of the renewal.
pub(crate) async fn put(db: &mut SqliteConnection, room: &RoomId, due: Millis) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO renewals (room, due) VALUES (?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(due.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Checks whether the leaf is to be renewed now.
pub(crate) async fn is_due(
    db: &mut SqliteConnection,
    room: &RoomId,
    now: Millis,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM renewals WHERE room = ? AND due <= ?)")
        .bind(room.as_bytes().as_slice())
        .bind(int(now.0))
        .fetch_one(db)
        .await?)
}

/// Deletes the plan, because the leaf is renewed or cannot be.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM renewals WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}
