//! Table of the accounts that a relay with a directory has suspended. An account that moves away meanwhile stays in it.

use posthouse_spec::{AccountId, Domain, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::{self, SqliteConnection};

/// Stores what a relay says about one of its accounts. It cannot end or replace the suspension by another relay.
pub(crate) async fn set(
    db: &mut SqliteConnection,
    account: &AccountId,
    relay: &Domain,
    is_suspended: bool,
) -> Result<(), VaultError> {
    let statement = match is_suspended {
        true => "INSERT OR IGNORE INTO suspensions VALUES (?, ?)",
        false => "DELETE FROM suspensions WHERE account = ? AND relay = ?",
    };
    sql::query(statement).bind(account.as_bytes().as_slice()).bind(relay.as_str()).execute(db).await?;
    Ok(())
}

/// Returns the relay that has suspended an account.
pub(crate) async fn relay(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Domain>, VaultError> {
    let row =
        sql::query("SELECT relay FROM suspensions WHERE account = ?").bind(account.as_bytes().as_slice());
    row.fetch_optional(db).await?.map(|row| name(&row, "relay")).transpose()
}

/// Returns the members of a room whose relay there has suspended them, each with that relay.
pub(crate) async fn in_room(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<(AccountId, Domain)>, VaultError> {
    let rows = sql::query(
        "SELECT s.* FROM members m CROSS JOIN suspensions s ON s.account = m.account AND s.relay = m.home WHERE m.room = ?",
    );
    let rows = rows.bind(room.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| Ok((id(row, "account", AccountId::from_slice)?, name(row, "relay")?))).collect()
}
