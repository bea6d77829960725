//! Table of the people whom this device has told of their removal with a card.

use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int};
use crate::vault::db::sql::{self, SqliteConnection};

/// Minimum time between two cards, milliseconds. Cards share a rate limit with invitations, and the removed person can ask for many.
const INTERVAL_MS: u64 = 10 * 60 * 1_000;

/// Records a card, unless the last one is too recent. Returns whether it did.
pub(crate) async fn put_if_due(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<bool, VaultError> {
    let query = sql::query(
        "INSERT INTO removal_cards VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET sent = ?3 WHERE abs(?3 - sent) >= ?4",
    );
    let query = query.bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    Ok(query.bind(int(now.0)).bind(int(INTERVAL_MS)).execute(db).await?.rows_affected() > 0)
}

pub(crate) async fn recipients(
    db: &mut SqliteConnection,
    room: &RoomId,
) -> Result<Vec<AccountId>, VaultError> {
    let query =
        sql::query("SELECT account FROM removal_cards WHERE room = ?").bind(room.as_bytes().as_slice());
    query.fetch_all(db).await?.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}
