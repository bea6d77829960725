//! Queue of cards to be sent through the relay.

use posthouse_spec::{AccountId, Domain};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::Sql as _;

/// An encrypted card.
pub(crate) struct CardRow {
    /// Position in the queue.
    pub(crate) id: u64,
    /// Recipient.
    pub(crate) account: AccountId,
    /// Relay of the recipient.
    pub(crate) home: Domain,
    pub(crate) sealed: Vec<u8>,
}

/// Adds a card to the queue.
pub(crate) fn push(
    db: &Connection,
    account: &AccountId,
    home: &Domain,
    sealed: &[u8],
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO cards (account, home, sealed) VALUES (?, ?, ?)",
        params![account.as_bytes(), home.as_str(), sealed],
    )?;
    Ok(())
}

/// Returns all cards in order.
pub(crate) fn all(db: &Connection) -> Result<Vec<CardRow>, VaultError> {
    db.all("SELECT * FROM cards ORDER BY id", &[], |row| {
        Ok(CardRow {
            id: number(row, "id")?,
            account: id(row, "account", AccountId::from_slice)?,
            home: name(row, "home")?,
            sealed: row.get("sealed")?,
        })
    })
}

/// Removes a card that the relay has accepted, or will never accept.
pub(crate) fn remove(db: &Connection, card: u64) -> Result<(), VaultError> {
    db.run("DELETE FROM cards WHERE id = ?", params![int(card)])?;
    Ok(())
}
