//! Table of deleted accounts.

use posthouse_crypto::identity::Deleted;
use posthouse_spec::{AccountId, Millis};
use rusqlite::{Connection, params};

use crate::clock;
use crate::error::VaultError;
use crate::vault::db::columns::{int, number};
use crate::vault::db::sql::Sql as _;

/// Records a deletion. Returns `false` if it was known.
pub(crate) fn put(db: &Connection, account: &AccountId, deleted: Deleted) -> Result<bool, VaultError> {
    let done = db.run(
        "INSERT INTO deletions (account, deleted, by_owner, noticed) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
        params![account.as_bytes(), int(deleted.at.0), deleted.by_owner, int(clock::now().0)],
    )?;
    Ok(done > 0)
}

/// Forgets that an operator has deleted an account. A deletion that its owner has signed stays.
pub(crate) fn lift(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run("DELETE FROM deletions WHERE account = ? AND by_owner = 0", params![account.as_bytes()])?;
    Ok(())
}

/// Returns how an account was deleted, or `None` if it is not known to be.
pub(crate) fn find(db: &Connection, account: &AccountId) -> Result<Option<Deleted>, VaultError> {
    db.optional(
        "SELECT deleted, by_owner FROM deletions WHERE account = ?",
        params![account.as_bytes()],
        |row| Ok(Deleted { at: Millis(number(row, "deleted")?), by_owner: number(row, "by_owner")? == 1 }),
    )
}

/// Ends a deletion by the relay that an account has left. Its groups then need an admin to readmit it.
pub(crate) fn lift_by_move(db: &Connection, account: &AccountId) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO movers (room, account, was_deleted) SELECT room, account, 1 FROM members JOIN deletions USING (account)
         WHERE account = ? ON CONFLICT DO UPDATE SET was_deleted = 1",
        params![account.as_bytes()],
    )?;
    lift(db, account)
}
