//! Table of the accounts that a relay with a directory has suspended. An account that moves away meanwhile stays in it.

use posthouse_spec::{AccountId, Domain, RoomId};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, name};
use crate::vault::db::sql::Sql as _;

/// Stores what a relay says about one of its accounts. It cannot end or replace the suspension by another relay.
pub(crate) fn set(
    db: &Connection,
    account: &AccountId,
    relay: &Domain,
    is_suspended: bool,
) -> Result<(), VaultError> {
    let statement = match is_suspended {
        true => "INSERT OR IGNORE INTO suspensions VALUES (?, ?)",
        false => "DELETE FROM suspensions WHERE account = ? AND relay = ?",
    };
    db.run(statement, params![account.as_bytes(), relay.as_str()])?;
    Ok(())
}

/// Returns the relay that has suspended an account.
pub(crate) fn relay(db: &Connection, account: &AccountId) -> Result<Option<Domain>, VaultError> {
    db.optional("SELECT relay FROM suspensions WHERE account = ?", params![account.as_bytes()], |row| {
        name(row, "relay")
    })
}

/// Returns the members of a room whose relay there has suspended them, each with that relay.
pub(crate) fn in_room(db: &Connection, room: &RoomId) -> Result<Vec<(AccountId, Domain)>, VaultError> {
    db.all(
        "SELECT s.* FROM members m CROSS JOIN suspensions s ON s.account = m.account AND s.relay = m.home WHERE m.room = ?",
        params![room.as_bytes()],
        |row| Ok((id(row, "account", AccountId::from_slice)?, name(row, "relay")?)),
    )
}
