//! Table of the rooms from which a successor descends according to its invitation. A newcomer knows none of them.

use posthouse_spec::RoomId;
use posthouse_spec::account::Continues;
use posthouse_spec::cbor::{Cbor as _, List};
use posthouse_spec::limits::MAX_ANCESTORS;

use crate::error::VaultError;
use crate::vault::db::columns::cbor;
use crate::vault::db::sql::{self, SqliteConnection};

/// Newest first.
type Ancestors = List<RoomId, MAX_ANCESTORS>;

pub(crate) async fn put(db: &mut SqliteConnection, continues: &Continues) -> Result<(), VaultError> {
    let Continues { room, ancestors, hearsay, .. } = continues;
    let [ancestors, hearsay] = [ancestors, hearsay].map(|rooms| rooms.clone().unwrap_or_default().into_vec());
    let named = ancestors.iter().chain(hearsay.iter().filter(|room| !ancestors.contains(room))).copied();
    let ancestors = Ancestors::new(named.take(MAX_ANCESTORS).collect()).unwrap_or_default();
    let query = sql::query("INSERT OR IGNORE INTO claimed_ancestors VALUES (?, ?)");
    query.bind(room.as_bytes().as_slice()).bind(ancestors.to_cbor()).execute(db).await?;
    Ok(())
}

pub(crate) async fn of(db: &mut SqliteConnection, room: &RoomId) -> Result<Ancestors, VaultError> {
    let query = sql::query("SELECT ancestors FROM claimed_ancestors WHERE room = ?");
    let row = query.bind(room.as_bytes().as_slice()).fetch_optional(db).await?;
    row.map_or_else(|| Ok(List::default()), |row| cbor(&row, "ancestors"))
}
