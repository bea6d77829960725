//! Table of members whose leaves have to be replaced, usually because they have moved to another relay.

use posthouse_spec::cbor::Cbor as _;
use posthouse_spec::room::LeaveClaim;
use posthouse_spec::{AccountId, Domain, RoomId, Signed};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, number, optional_id, optional_name};
use crate::vault::db::sql::Sql as _;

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

pub(crate) fn find(db: &Connection, room: &RoomId, account: &AccountId) -> Result<Mover, VaultError> {
    let read = |row: &Row<'_>| {
        Ok(Mover {
            claim: optional_id(row, "claim", |bytes| Signed::from_cbor(bytes).ok())?,
            was_deleted: number(row, "was_deleted")? == 1,
            held: number(row, "held")? == 1,
            approved: optional_name(row, "approved")?,
            is_forgotten: number(row, "is_forgotten")? == 1,
            is_added_again: number(row, "is_added_again")? == 1,
        })
    };
    let mover = db.optional(
        "SELECT * FROM movers WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
        read,
    )?;
    Ok(mover.unwrap_or_default())
}

pub(crate) fn put(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    mover: &Mover,
) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO movers VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        params![
            room.as_bytes(),
            account.as_bytes(),
            mover.claim.as_ref().map(Signed::to_cbor),
            mover.was_deleted,
            mover.held,
            mover.approved.as_ref().map(Domain::as_str),
            mover.is_forgotten,
            mover.is_added_again,
        ],
    )?;
    Ok(())
}

/// Returns those who wait for an admin.
pub(crate) fn held(db: &Connection, room: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    db.all("SELECT account FROM movers WHERE room = ? AND held = 1", params![room.as_bytes()], |row| {
        id(row, "account", AccountId::from_slice)
    })
}

pub(crate) fn remove(db: &Connection, room: &RoomId, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM movers WHERE room = ? AND account = ?",
        params![room.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Keeps the user's approvals when a group goes on in another room.
pub(crate) fn carry_approvals(db: &Connection, from: &RoomId, to: &RoomId) -> Result<(), VaultError> {
    let approvals = db.all(
        "SELECT account, approved FROM movers WHERE room = ? AND approved IS NOT NULL
         AND (account, approved) NOT IN (SELECT account, home FROM members WHERE room = ?)",
        params![from.as_bytes(), to.as_bytes()],
        |row| Ok((id(row, "account", AccountId::from_slice)?, optional_name(row, "approved")?)),
    )?;
    for (account, approved) in approvals {
        let mover = Mover { approved, ..find(db, to, &account)? };
        put(db, to, &account, &mover)?;
    }
    Ok(())
}
