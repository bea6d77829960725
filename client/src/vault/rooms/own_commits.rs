//! Table of own commits that wait for the hub's decision. The same bytes are sent again until there
//! is one.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::CommitUpload;
use posthouse_spec::{AccountId, CommitHash, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::Sql as _;

pub(crate) struct OwnCommit {
    pub(crate) room: RoomId,
    /// Epoch that the commit ends.
    pub(crate) epoch: Epoch,
    pub(crate) hash: CommitHash,
    /// Request to the hub.
    pub(crate) upload: CommitUpload,
    /// Earliest time at which it is sent again.
    pub(crate) again: Millis,
}

pub(crate) fn put(db: &Connection, commit: &OwnCommit) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO commits (room, epoch, hash, upload, again) VALUES (?, ?, ?, ?, ?)",
        params![
            commit.room.as_bytes(),
            int(commit.epoch.0),
            commit.hash.as_bytes(),
            commit.upload.to_cbor(),
            int(commit.again.0),
        ],
    )?;
    Ok(())
}

/// Returns the pending commit of a room.
pub(crate) fn of_room(db: &Connection, room: &RoomId) -> Result<Option<OwnCommit>, VaultError> {
    db.optional("SELECT * FROM commits WHERE room = ?", params![room.as_bytes()], read)
}

/// Returns the pending commits of direct rooms that are being created, each with the peer's
/// account.
pub(crate) fn of_foundings(db: &Connection) -> Result<Vec<(AccountId, OwnCommit)>, VaultError> {
    db.all("SELECT f.peer AS peer, c.* FROM foundings f JOIN commits c ON c.room = f.room", &[], |row| {
        Ok((id(row, "peer", AccountId::from_slice)?, read(row)?))
    })
}

/// Sets the earliest time at which a commit is sent again.
pub(crate) fn put_off(db: &Connection, room: &RoomId, again: Millis) -> Result<(), VaultError> {
    db.run("UPDATE commits SET again = ? WHERE room = ?", params![int(again.0), room.as_bytes()])?;
    Ok(())
}

/// Deletes a commit that was decided, or that lost to another one.
pub(crate) fn remove(db: &Connection, room: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM commits WHERE room = ?", params![room.as_bytes()])?;
    Ok(())
}

fn read(row: &Row<'_>) -> Result<OwnCommit, VaultError> {
    Ok(OwnCommit {
        room: id(row, "room", RoomId::from_slice)?,
        epoch: Epoch(number(row, "epoch")?),
        hash: id(row, "hash", CommitHash::from_slice)?,
        upload: cbor(row, "upload")?,
        again: Millis(number(row, "again")?),
    })
}
