//! Table of direct rooms that are being created. Each step is stored, so that the creation
//! continues after a crash.

use posthouse_spec::{AccountId, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection};

/// A direct room that is being created.
pub(crate) struct PendingDirectRoom {
    pub(crate) peer: AccountId,
    /// Id of the room, and its group info for the hub.
    pub(crate) room: Option<(RoomId, Vec<u8>)>,
    /// Whether the hub has the room.
    pub(crate) founded: bool,
    /// Number of refused invitations.
    pub(crate) attempts: u64,
}

/// Starts to create a room with an account, unless this has begun.
pub(crate) async fn begin(db: &mut SqliteConnection, peer: &AccountId) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO foundings (peer) VALUES (?)")
        .bind(peer.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the room that is being created with an account.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    peer: &AccountId,
) -> Result<Option<PendingDirectRoom>, VaultError> {
    let row = sql::query("SELECT * FROM foundings WHERE peer = ?")
        .bind(peer.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    let room = match optional_id(&row, "room", RoomId::from_slice)? {
        Some(room) => Some((room, row.try_get("group_info")?)),
        None => None,
    };
    Ok(Some(PendingDirectRoom {
        peer: *peer,
        room,
        founded: number(&row, "founded")? == 1,
        attempts: number(&row, "attempts")?,
    }))
}

/// Stores the room that was created on this device.
pub(crate) async fn set_room(
    db: &mut SqliteConnection,
    peer: &AccountId,
    room: &RoomId,
    group_info: &[u8],
) -> Result<(), VaultError> {
    sql::query("UPDATE foundings SET room = ?, group_info = ?, founded = 0 WHERE peer = ?")
        .bind(room.as_bytes().as_slice())
        .bind(group_info)
        .bind(peer.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records whether the hub has the room.
pub(crate) async fn set_founded(
    db: &mut SqliteConnection,
    peer: &AccountId,
    founded: bool,
) -> Result<(), VaultError> {
    sql::query("UPDATE foundings SET founded = ? WHERE peer = ?")
        .bind(founded)
        .bind(peer.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Sets the number of refused invitations.
pub(crate) async fn set_attempts(
    db: &mut SqliteConnection,
    peer: &AccountId,
    attempts: u64,
) -> Result<(), VaultError> {
    sql::query("UPDATE foundings SET attempts = ? WHERE peer = ?")
        .bind(int(attempts))
        .bind(peer.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes the record, because the room is ready or was abandoned.
pub(crate) async fn remove(db: &mut SqliteConnection, peer: &AccountId) -> Result<(), VaultError> {
    sql::query("DELETE FROM foundings WHERE peer = ?").bind(peer.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}
