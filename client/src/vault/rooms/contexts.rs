//! Table of room contexts by epoch: a message is checked against the roles and the policy under
//! which it was encrypted.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{Epoch, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int};
use crate::vault::db::sql::Sql as _;

/// Maximum number of contexts that are kept for each room. Messages of earlier epochs cannot be
/// decrypted.
const MAX_KEPT: u64 = 64;

/// Stores the context of a room from an epoch on.
pub(crate) fn put(
    db: &Connection,
    room: &RoomId,
    epoch: Epoch,
    context: &RoomContext,
) -> Result<(), VaultError> {
    if at(db, room, epoch)?.as_ref() == Some(context) {
        return Ok(());
    }
    db.run(
        "INSERT INTO contexts (room, epoch, context) VALUES (?, ?, ?)
         ON CONFLICT (room, epoch) DO UPDATE SET context = excluded.context",
        params![room.as_bytes(), int(epoch.0), context.to_cbor()],
    )?;
    db.run(
        "DELETE FROM contexts WHERE room = ?1 AND epoch <=
         (SELECT epoch FROM contexts WHERE room = ?1 ORDER BY epoch DESC LIMIT 1 OFFSET ?2)",
        params![room.as_bytes(), int(MAX_KEPT)],
    )?;
    Ok(())
}

/// Returns the context of a room in an epoch, or `None` if it is unknown.
pub(crate) fn at(db: &Connection, room: &RoomId, epoch: Epoch) -> Result<Option<RoomContext>, VaultError> {
    db.optional(
        "SELECT context FROM contexts WHERE room = ? AND epoch <= ? ORDER BY epoch DESC LIMIT 1",
        params![room.as_bytes(), int(epoch.0)],
        |row| cbor(row, "context"),
    )
}

/// Returns the last known context of a room.
pub(crate) fn newest(db: &Connection, room: &RoomId) -> Result<Option<RoomContext>, VaultError> {
    at(db, room, Epoch(u64::MAX))
}
