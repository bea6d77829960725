//! Table of room contexts by epoch: a message is checked against the roles and the policy under
//! which it was encrypted.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{Epoch, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int};
use crate::vault::db::sql::{self, SqliteConnection};

/// Maximum number of contexts that are kept for each room. Messages of earlier epochs cannot be
/// decrypted.
const MAX_KEPT: u64 = 64;

/// Stores the context of a room from an epoch on.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
    context: &RoomContext,
) -> Result<(), VaultError> {
    if at(&mut *db, room, epoch).await?.as_ref() == Some(context) {
        return Ok(());
    }
    sql::query(
        "INSERT INTO contexts (room, epoch, context) VALUES (?, ?, ?)
         ON CONFLICT (room, epoch) DO UPDATE SET context = excluded.context",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(epoch.0))
    .bind(context.to_cbor())
    .execute(&mut *db)
    .await?;
    sql::query(
        "DELETE FROM contexts WHERE room = ?1 AND epoch <=
         (SELECT epoch FROM contexts WHERE room = ?1 ORDER BY epoch DESC LIMIT 1 OFFSET ?2)",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(MAX_KEPT))
    .execute(db)
    .await?;
    Ok(())
}

/// Returns the context of a room in an epoch, or `None` if it is unknown.
pub(crate) async fn at(
    db: &mut SqliteConnection,
    room: &RoomId,
    epoch: Epoch,
) -> Result<Option<RoomContext>, VaultError> {
    sql::query("SELECT context FROM contexts WHERE room = ? AND epoch <= ? ORDER BY epoch DESC LIMIT 1")
        .bind(room.as_bytes().as_slice())
        .bind(int(epoch.0))
        .fetch_optional(db)
        .await?
        .map(|row| cbor(&row, "context"))
        .transpose()
}

/// Returns the last known context of a room.
pub(crate) async fn newest(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<RoomContext>, VaultError> {
    at(db, room, Epoch(u64::MAX)).await
}
