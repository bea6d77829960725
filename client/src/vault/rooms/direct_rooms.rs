//! Table of direct rooms that are being created. Each step is stored, so that the creation
//! continues after a crash.

use posthouse_spec::{AccountId, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{int, number, optional_id};
use crate::vault::db::sql::Sql as _;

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
pub(crate) fn begin(db: &Connection, peer: &AccountId) -> Result<(), VaultError> {
    db.run("INSERT OR IGNORE INTO foundings (peer) VALUES (?)", params![peer.as_bytes()])?;
    Ok(())
}

/// Returns the room that is being created with an account.
pub(crate) fn find(db: &Connection, peer: &AccountId) -> Result<Option<PendingDirectRoom>, VaultError> {
    let read = |row: &Row<'_>| {
        let room = match optional_id(row, "room", RoomId::from_slice)? {
            Some(room) => Some((room, row.get("group_info")?)),
            None => None,
        };
        Ok(PendingDirectRoom {
            peer: *peer,
            room,
            founded: number(row, "founded")? == 1,
            attempts: number(row, "attempts")?,
        })
    };
    db.optional("SELECT * FROM foundings WHERE peer = ?", params![peer.as_bytes()], read)
}

/// Stores the room that was created on this device.
pub(crate) fn set_room(
    db: &Connection,
    peer: &AccountId,
    room: &RoomId,
    group_info: &[u8],
) -> Result<(), VaultError> {
    db.run(
        "UPDATE foundings SET room = ?, group_info = ?, founded = 0 WHERE peer = ?",
        params![room.as_bytes(), group_info, peer.as_bytes()],
    )?;
    Ok(())
}

/// Records whether the hub has the room.
pub(crate) fn set_founded(db: &Connection, peer: &AccountId, founded: bool) -> Result<(), VaultError> {
    db.run("UPDATE foundings SET founded = ? WHERE peer = ?", params![founded, peer.as_bytes()])?;
    Ok(())
}

/// Sets the number of refused invitations.
pub(crate) fn set_attempts(db: &Connection, peer: &AccountId, attempts: u64) -> Result<(), VaultError> {
    db.run("UPDATE foundings SET attempts = ? WHERE peer = ?", params![int(attempts), peer.as_bytes()])?;
    Ok(())
}

/// Deletes the record, because the room is ready or was abandoned.
pub(crate) fn remove(db: &Connection, peer: &AccountId) -> Result<(), VaultError> {
    db.run("DELETE FROM foundings WHERE peer = ?", params![peer.as_bytes()])?;
    Ok(())
}
