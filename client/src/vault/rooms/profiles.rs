//! Table of the names, descriptions and pictures of rooms.

use posthouse_spec::{MessageId, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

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

pub(crate) fn find(db: &Connection, room: &RoomId) -> Result<Option<RoomProfileRow>, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(RoomProfileRow {
            version: number(row, "version")?,
            id: id(row, "id", MessageId::from_slice)?,
            name: row.get("name")?,
            description: row.get("description")?,
            picture: row.get("picture")?,
        })
    };
    db.optional("SELECT * FROM room_infos WHERE room = ?", params![room.as_bytes()], read)
}

pub(crate) fn put(db: &Connection, room: &RoomId, info: &RoomProfileRow) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO room_infos (room, version, id, name, description, picture) VALUES (?, ?, ?, ?, ?, ?)
         ON CONFLICT (room) DO UPDATE SET version = excluded.version, id = excluded.id, name = excluded.name,
             description = excluded.description, picture = excluded.picture",
        params![
            room.as_bytes(),
            int(info.version),
            info.id.as_bytes(),
            &info.name,
            &info.description,
            &info.picture,
        ],
    )?;
    Ok(())
}
