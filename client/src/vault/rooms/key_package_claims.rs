//! Table of claims of key packages, with their answers. Relays answer a repeated claim in the same
//! way, so a crash between the two wastes no key package.

use posthouse_spec::account::{ClaimedKeyPackages, KeyClaim};
use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::{AccountId, Millis, RoomId, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{cbor, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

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
pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    account: &AccountId,
) -> Result<Option<ClaimRow>, VaultError> {
    let row = sql::query("SELECT * FROM claims WHERE room = ? AND account = ?")
        .bind(key(room))
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    let Some(row) = row else { return Ok(None) };
    let packages = match row.try_get::<Option<&[u8]>, _>("packages")? {
        Some(_) => Some(cbor(&row, "packages")?),
        None => None,
    };
    Ok(Some(ClaimRow { claim: cbor(&row, "claim")?, made: Millis(number(&row, "claimed")?), packages }))
}

/// Stores a claim before it is sent.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    account: &AccountId,
    claim: &Signed<KeyClaim>,
    now: Millis,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO claims (room, account, claim, claimed) VALUES (?, ?, ?, ?)
         ON CONFLICT (room, account) DO UPDATE SET claim = excluded.claim, claimed = excluded.claimed, packages = NULL",
    )
    .bind(key(room))
    .bind(account.as_bytes().as_slice())
    .bind(claim.to_cbor())
    .bind(int(now.0))
    .execute(db)
    .await?;
    Ok(())
}

/// Stores the answer to a claim.
pub(crate) async fn set_packages(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    account: &AccountId,
    packages: &ClaimedKeyPackages,
) -> Result<(), VaultError> {
    sql::query("UPDATE claims SET packages = ? WHERE room = ? AND account = ?")
        .bind(packages.to_cbor())
        .bind(key(room))
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Deletes a claim whose key packages were used or are useless. The next attempt makes a new one.
pub(crate) async fn remove(
    db: &mut SqliteConnection,
    room: Option<&RoomId>,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM claims WHERE room = ? AND account = ?")
        .bind(key(room))
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
