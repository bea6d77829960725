//! Table of members whose leaves have to be replaced, usually because they have moved to another relay.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::{AccountId, Domain, RoomId, Signed};

use crate::error::VaultError;
use crate::vault::db::columns::{id, number, optional_id, optional_name};
use crate::vault::db::sql::{self, SqliteConnection};

#[derive(Default)]
pub(crate) struct Mover {
    /// The claim with which any member can replace their leaves.
    pub(crate) claim: Option<Signed<LeaveClaim>>,
    /// Whether their former relay had deleted the account.
    pub(crate) was_deleted: bool,
    /// Whether they wait for an admin.
    pub(crate) held: bool,
    /// The home to which the user has agreed, as an admin.
    pub(crate) approved: Option<Domain>,
    /// Whether their relay has lost the room, and with it their invitation.
    pub(crate) is_forgotten: bool,
    /// Whether the user has added them after a removal that no commit had carried out yet.
    pub(crate) is_added_again: bool,
}

pub(crate) async fn find(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<Mover, VaultError> {
    let row = sql::query("SELECT * FROM movers WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice());
    let Some(row) = row.fetch_optional(db).await? else { return Ok(Mover::default()) };
    Ok(Mover {
        claim: optional_id(&row, "claim", |bytes| Signed::from_cbor(bytes).ok())?,
        was_deleted: number(&row, "was_deleted")? == 1,
        held: number(&row, "held")? == 1,
        approved: optional_name(&row, "approved")?,
        is_forgotten: number(&row, "is_forgotten")? == 1,
        is_added_again: number(&row, "is_added_again")? == 1,
    })
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
    mover: &Mover,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO movers VALUES (?, ?, ?, ?, ?, ?, ?, ?)")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .bind(mover.claim.as_ref().map(Signed::to_cbor))
        .bind(mover.was_deleted)
        .bind(mover.held)
        .bind(mover.approved.as_ref().map(Domain::as_str))
        .bind(mover.is_forgotten)
        .bind(mover.is_added_again)
        .execute(db)
        .await?;
    Ok(())
}

/// Returns those who wait for an admin.
pub(crate) async fn held(db: &mut SqliteConnection, room: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    let rows =
        sql::query("SELECT account FROM movers WHERE room = ? AND held = 1").bind(room.as_bytes().as_slice());
    rows.fetch_all(db).await?.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}

pub(crate) async fn remove(
    db: &mut SqliteConnection,
    room: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM movers WHERE room = ? AND account = ?")
        .bind(room.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Keeps the user's approvals when a group goes on in another room.
pub(crate) async fn carry_approvals(
    db: &mut SqliteConnection,
    from: &RoomId,
    to: &RoomId,
) -> Result<(), VaultError> {
    for row in sql::query(
        "SELECT account, approved FROM movers WHERE room = ? AND approved IS NOT NULL
        AND (account, approved) NOT IN (SELECT account, home FROM members WHERE room = ?)",
    )
    .bind(from.as_bytes().as_slice())
    .bind(to.as_bytes().as_slice())
    .fetch_all(&mut *db)
    .await?
    {
        let account = id(&row, "account", AccountId::from_slice)?;
        let mover = Mover { approved: optional_name(&row, "approved")?, ..find(db, to, &account).await? };
        put(db, to, &account, &mover).await?;
    }
    Ok(())
}
