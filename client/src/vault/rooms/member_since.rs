//! When this account became a member of a group. These are [records], so that later devices and backups know it too.

use posthouse_spec::{Millis, RoomId};
use rusqlite::Connection;

use super::room::RoomRow;
use super::successors;
use crate::error::VaultError;
use crate::vault::account::records;

/// Stores the hub's time of an invitation that has made the account a member, unless a later one is known.
pub(crate) fn put(db: &Connection, room: &RoomId, time: Millis, now: Millis) -> Result<(), VaultError> {
    records::raise(db, &format!("admitted/{room}"), time.0, now)
}

/// Returns the time of the last admission to any room of a group, or 0 if none is known.
pub(crate) fn last(db: &Connection, room: &RoomRow) -> Result<Millis, VaultError> {
    last_except(db, room, &[])
}

/// Does the same as [`last`] without some rooms.
pub(crate) fn last_except(db: &Connection, room: &RoomRow, except: &[RoomId]) -> Result<Millis, VaultError> {
    let rooms = [
        vec![room.current],
        successors::former_rooms(db, &room.chat)?,
        successors::followed_from(db, &room.current)?,
    ]
    .concat();
    let mut last = None;
    for id in rooms.iter().filter(|id| !except.contains(id)) {
        last = last.max(of_room(db, id)?);
    }
    Ok(last.unwrap_or(Millis(0)))
}

/// Checks whether the account's last admission was to this room, which must be the current one.
pub(crate) fn is_latest(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    Ok(of_room(db, &room.room)? > Some(last_except(db, room, &[room.current])?))
}

pub(crate) fn of_room(db: &Connection, room: &RoomId) -> Result<Option<Millis>, VaultError> {
    let record = records::find(db, &format!("admitted/{room}"))?;
    Ok(record.and_then(|record| record.value?.parse().ok()).map(Millis))
}
