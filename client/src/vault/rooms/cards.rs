//! Queue of cards to be sent through the relay.

use posthouse_spec::{AccountId, Domain};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::{self, SqliteConnection};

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
pub(crate) async fn push(
    db: &mut SqliteConnection,
    account: &AccountId,
    home: &Domain,
    sealed: &[u8],
) -> Result<(), VaultError> {
    sql::query("INSERT INTO cards (account, home, sealed) VALUES (?, ?, ?)")
        .bind(account.as_bytes().as_slice())
        .bind(home.as_str())
        .bind(sealed)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns all cards in order.
pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<CardRow>, VaultError> {
    let rows = sql::query("SELECT * FROM cards ORDER BY id").fetch_all(db).await?;
    rows.iter()
        .map(|row| {
            Ok(CardRow {
                id: number(row, "id")?,
                account: id(row, "account", AccountId::from_slice)?,
                home: name(row, "home")?,
                sealed: row.try_get("sealed")?,
            })
        })
        .collect()
}

/// Removes a card that the relay has accepted, or will never accept.
pub(crate) async fn remove(db: &mut SqliteConnection, card: u64) -> Result<(), VaultError> {
    sql::query("DELETE FROM cards WHERE id = ?").bind(int(card)).execute(db).await?;
    Ok(())
}
