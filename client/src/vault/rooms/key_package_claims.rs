//! Table of claims of key packages, with their answers. Relays answer a repeated claim in the same
//! way, so a crash between the two wastes no key package.

use posthouse_spec::account::{ClaimedKeyPackages, KeyClaim};
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int, number, optional_bytes};
use crate::vault::db::sql::Sql as _;

pub(crate) struct ClaimRow {
    pub(crate) claim: Signed<KeyClaim>,
    /// Time at which it was made.
    pub(crate) made: Millis,
    pub(crate) packages: Option<ClaimedKeyPackages>,
}

/// Returns the key for a room. A direct room that does not exist yet has no id.
fn key(room: Option<&RoomId>) -> &[u8] {
    room.map_or(&[], |room| room.as_bytes().as_slice())
}

/// Returns the claim for a room and an account.
pub(crate) fn find(
    db: &Connection,
    room: Option<&RoomId>,
    account: &AccountId,
) -> Result<Option<ClaimRow>, VaultError> {
    let read = |row: &Row<'_>| {
        let packages = match optional_bytes(row, "packages")? {
            Some(_) => Some(cbor(row, "packages")?),
            None => None,
        };
        Ok(ClaimRow { claim: cbor(row, "claim")?, made: Millis(number(row, "claimed")?), packages })
    };
    db.optional(
        "SELECT * FROM claims WHERE room = ? AND account = ?",
        params![key(room), account.as_bytes()],
        read,
    )
}

/// Stores a claim before it is sent.
pub(crate) fn put(
    db: &Connection,
    room: Option<&RoomId>,
    account: &AccountId,
    claim: &Signed<KeyClaim>,
    now: Millis,
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO claims (room, account, claim, claimed) VALUES (?, ?, ?, ?)
         ON CONFLICT (room, account) DO UPDATE SET claim = excluded.claim, claimed = excluded.claimed, packages = NULL",
        params![key(room), account.as_bytes(), claim.to_cbor(), int(now.0)],
    )?;
    Ok(())
}

/// Stores the answer to a claim.
pub(crate) fn set_packages(
    db: &Connection,
    room: Option<&RoomId>,
    account: &AccountId,
    packages: &ClaimedKeyPackages,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE claims SET packages = ? WHERE room = ? AND account = ?",
        params![packages.to_cbor(), key(room), account.as_bytes()],
    )?;
    Ok(())
}

/// Deletes a claim whose key packages were used or are useless. The next attempt makes a new one.
pub(crate) fn remove(db: &Connection, room: Option<&RoomId>, account: &AccountId) -> Result<(), VaultError> {
    db.run("DELETE FROM claims WHERE room = ? AND account = ?", params![key(room), account.as_bytes()])?;
    Ok(())
}
