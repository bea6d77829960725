//! Table of the rooms from which a successor descends according to its invitation. A newcomer knows none of them.

use posthouse_spec::RoomId;
use posthouse_spec::account::Continues;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::limits::MAX_ANCESTORS;
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::cbor;
use crate::vault::db::sql::Sql as _;

/// Newest first.
type Ancestors = List<RoomId, MAX_ANCESTORS>;

pub(crate) fn put(db: &Connection, continues: &Continues) -> Result<(), VaultError> {
    let Continues { room, ancestors, hearsay, .. } = continues;
    let [ancestors, hearsay] = [ancestors, hearsay].map(|rooms| rooms.clone().unwrap_or_default().into_vec());
    let named = ancestors.iter().chain(hearsay.iter().filter(|room| !ancestors.contains(room))).copied();
    let ancestors = Ancestors::new(named.take(MAX_ANCESTORS).collect()).unwrap_or_default();
    db.run(
        "INSERT OR IGNORE INTO claimed_ancestors VALUES (?, ?)",
        params![room.as_bytes(), ancestors.to_cbor()],
    )?;
    Ok(())
}

pub(crate) fn of(db: &Connection, room: &RoomId) -> Result<Ancestors, VaultError> {
    let ancestors = db.optional(
        "SELECT ancestors FROM claimed_ancestors WHERE room = ?",
        params![room.as_bytes()],
        |row| cbor(row, "ancestors"),
    )?;
    Ok(ancestors.unwrap_or_default())
}
