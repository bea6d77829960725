//! Tables of removal cards: the people to whom this device sends them, and received cards that cannot be checked yet.

use posthouse_spec::card::Removal;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Minimum time between two cards, milliseconds. Cards share a rate limit with invitations, and the removed person can ask for many.
const INTERVAL_MS: u64 = 10 * 60 * 1_000;
/// Maximum number of waiting cards in one sender's name. Anybody who knows the id of a room can send them.
const MAX_UNVERIFIED: u32 = 1_000;

/// Records somebody who is to get a card later.
pub(crate) async fn add_recipient(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    let query = sql::query("INSERT OR REPLACE INTO removal_cards VALUES (?, ?, 0)");
    query.bind(room.as_bytes().as_slice()).bind(account.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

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

pub(crate) async fn put_unverified(
    db: &mut SqliteConnection,
    sender: &AccountId,
    card: &Signed<Removal>,
    received: Millis,
) -> Result<(), VaultError> {
    let query = sql::query(
        "INSERT OR IGNORE INTO unverified_removals SELECT ?1, ?2, ?3 WHERE (SELECT count(*) FROM unverified_removals WHERE sender = ?1) < ?4",
    );
    let query = query.bind(sender.as_bytes().as_slice()).bind(card.to_cbor());
    query.bind(int(received.0)).bind(MAX_UNVERIFIED).execute(db).await?;
    Ok(())
}

/// Removes and returns the waiting cards of a sender, each with the time at which the relay received it.
pub(crate) async fn take_unverified(
    db: &mut SqliteConnection,
    sender: &AccountId,
) -> Result<Vec<(Signed<Removal>, Millis)>, VaultError> {
    let query = sql::query("DELETE FROM unverified_removals WHERE sender = ? RETURNING card, received");
    let rows = query.bind(sender.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| Ok((cbor(row, "card")?, Millis(number(row, "received")?)))).collect()
}
