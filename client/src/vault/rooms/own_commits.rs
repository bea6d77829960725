//! Table of own commits that wait for the hub's decision. The same bytes are sent again until there
//! is one.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::CommitUpload;
use posthouse_spec::{AccountId, CommitHash, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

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

pub(crate) async fn put(db: &mut SqliteConnection, commit: &OwnCommit) -> Result<(), VaultError> {
    sql::query("INSERT INTO commits (room, epoch, hash, upload, again) VALUES (?, ?, ?, ?, ?)")
        .bind(commit.room.as_bytes().as_slice())
        .bind(int(commit.epoch.0))
        .bind(commit.hash.as_bytes().as_slice())
        .bind(commit.upload.to_cbor())
        .bind(int(commit.again.0))
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the pending commit of a room.
pub(crate) async fn of_room(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<OwnCommit>, VaultError> {
    let row = sql::query("SELECT * FROM commits WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| read(&row)).transpose()
}

/// Returns the pending commits of direct rooms that are being created, each with the peer's
/// account.
pub(crate) async fn of_foundings(
    db: &mut SqliteConnection,
) -> Result<Vec<(AccountId, OwnCommit)>, VaultError> {
    let rows = sql::query("SELECT f.peer AS peer, c.* FROM foundings f JOIN commits c ON c.room = f.room")
        .fetch_all(db)
        .await?;
    rows.iter().map(|row| Ok((id(row, "peer", AccountId::from_slice)?, read(row)?))).collect()
}

/// Sets the earliest time at which a commit is sent again.
pub(crate) async fn put_off(
    db: &mut SqliteConnection,
    room: &RoomId,
    again: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE commits SET again = ? WHERE room = ?")
        .bind(int(again.0))
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes a commit that was decided, or that lost to another one.
pub(crate) async fn remove(db: &mut SqliteConnection, room: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM commits WHERE room = ?").bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

fn read(row: &SqliteRow) -> Result<OwnCommit, VaultError> {
    Ok(OwnCommit {
        room: id(row, "room", RoomId::from_slice)?,
        epoch: Epoch(number(row, "epoch")?),
        hash: id(row, "hash", CommitHash::from_slice)?,
        upload: cbor(row, "upload")?,
        again: Millis(number(row, "again")?),
    })
}
