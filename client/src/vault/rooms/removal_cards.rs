//! Tables of removal cards: the people to whom this device sends them, and received cards that cannot be checked yet.

use posthouse_spec::card::Removal;
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};
use rusqlite::{Connection, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, id, int, number};
use crate::vault::db::sql::Sql as _;

/// Minimum time between two cards, milliseconds. Cards share a rate limit with invitations, and the removed person can ask for many.
const INTERVAL_MS: u64 = 10 * 60 * 1_000;
/// Maximum number of waiting cards in one sender's name. Anybody who knows the id of a room can send them.
const MAX_UNVERIFIED: u32 = 1_000;

/// Records somebody who is to get a card later.
pub(crate) fn add_recipient(db: &Connection, room: &RoomId, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO removal_cards VALUES (?, ?, 0)",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Records a card, unless the last one is too recent. Returns whether it did.
pub(crate) fn put_if_due(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<bool, VaultError> {
    Ok(db.run(
        "INSERT INTO removal_cards VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET sent = ?3 WHERE abs(?3 - sent) >= ?4",
        params![room.as_bytes(), account.as_bytes(), int(now.0), int(INTERVAL_MS)],
    )? > 0)
}

pub(crate) fn recipients(db: &Connection, room: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    db.all("SELECT account FROM removal_cards WHERE room = ?", params![room.as_bytes()], |row| {
        id(row, "account", AccountId::from_slice)
    })
}

pub(crate) fn put_unverified(
    db: &Connection,
    sender: &AccountId,
    card: &Signed<Removal>,
    received: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR IGNORE INTO unverified_removals SELECT ?1, ?2, ?3 WHERE (SELECT count(*) FROM unverified_removals WHERE sender = ?1) < ?4",
        params![sender.as_bytes(), card.to_cbor(), int(received.0), MAX_UNVERIFIED],
    )?;
    Ok(())
}

/// Removes and returns the waiting cards of a sender, each with the time at which the relay received it.
pub(crate) fn take_unverified(
    db: &Connection,
    sender: &AccountId,
) -> Result<Vec<(Signed<Removal>, Millis)>, VaultError> {
    db.all(
        "DELETE FROM unverified_removals WHERE sender = ? RETURNING card, received",
        params![sender.as_bytes()],
        |row| Ok((cbor(row, "card")?, Millis(number(row, "received")?))),
    )
}
