//! Table of the times at which this device renews its leaf in rooms that it has joined.

use posthouse_spec::{Millis, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::sql::{Sql as _, first};

/// Sets the time of the renewal.
pub(crate) fn put(db: &Connection, room: &RoomId, due: Millis) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO renewals (room, due) VALUES (?, ?)",
        params![room.as_bytes(), int(due.0)],
    )?;
    Ok(())
}

/// Checks whether the leaf is to be renewed now.
pub(crate) fn is_due(db: &Connection, room: &RoomId, now: Millis) -> Result<bool, VaultError> {
    db.one(
        "SELECT EXISTS (SELECT 1 FROM renewals WHERE room = ? AND due <= ?)",
        params![room.as_bytes(), int(now.0)],
        first,
    )
}

/// Deletes the plan, because the leaf is renewed or cannot be.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM renewals WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}
