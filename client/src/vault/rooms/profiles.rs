//! Table of the names, descriptions and pictures of rooms.

use posthouse_spec::{MessageId, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RoomProfileRow {
    /// Version. The highest one wins.
    pub(crate) version: u64,
    /// Id of the message that contained the profile. If two have the same version, the higher id
    /// wins.
    pub(crate) id: MessageId,
    pub(crate) name: String,
    pub(crate) description: String,
    pub(crate) picture: Option<Vec<u8>>,
}

pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Option<RoomProfileRow>, VaultError> {
    let row = sql::query("SELECT * FROM room_infos WHERE room = ?")
        .bind(room.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    Ok(Some(RoomProfileRow {
        version: number(&row, "version")?,
        id: id(&row, "id", MessageId::from_slice)?,
        name: row.try_get("name")?,
        description: row.try_get("description")?,
        picture: row.try_get("picture")?,
    }))
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: &RoomId,
    info: &RoomProfileRow,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO room_infos (room, version, id, name, description, picture) VALUES (?, ?, ?, ?, ?, ?)
         ON CONFLICT (room) DO UPDATE SET version = excluded.version, id = excluded.id, name = excluded.name,
             description = excluded.description, picture = excluded.picture",
    )
    .bind(room.as_bytes().as_slice())
    .bind(int(info.version))
    .bind(info.id.as_bytes().as_slice())
    .bind(&info.name)
    .bind(&info.description)
    .bind(&info.picture)
    .execute(db)
    .await?;
    Ok(())
}
