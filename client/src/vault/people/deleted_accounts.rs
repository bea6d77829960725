//! Table of deleted accounts.

use posthouse_crypto::identity::Deleted;
use posthouse_spec::{AccountId, Millis};

use crate::clock;
use crate::error::VaultError;
use crate::vault::db::columns::{int, number};
use crate::vault::db::sql::{self, SqliteConnection};

/// Records a deletion. Returns `false` if it was known.
pub(crate) async fn put(
    db: &mut SqliteConnection,
    account: &AccountId,
    deleted: Deleted,
) -> Result<bool, VaultError> {
    let done = sql::query(
        "INSERT INTO deletions (account, deleted, by_owner, noticed) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
    )
    .bind(account.as_bytes().as_slice())
    .bind(int(deleted.at.0))
    .bind(deleted.by_owner).bind(int(clock::now().0))
    .execute(db)
    .await?;
    Ok(done.rows_affected() > 0)
}

/// Forgets that an operator has deleted an account. A deletion that its owner has signed stays.
pub(crate) async fn lift(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query("DELETE FROM deletions WHERE account = ? AND by_owner = 0")
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns how an account was deleted, or `None` if it is not known to be.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Option<Deleted>, VaultError> {
    let row = sql::query("SELECT deleted, by_owner FROM deletions WHERE account = ?")
        .bind(account.as_bytes().as_slice())
        .fetch_optional(db)
        .await?;
    row.map(|row| {
        Ok(Deleted { at: Millis(number(&row, "deleted")?), by_owner: number(&row, "by_owner")? == 1 })
    })
    .transpose()
}

/// Ends a deletion by the relay that an account has left. Its groups then need an admin to readmit it.
pub(crate) async fn lift_by_move(db: &mut SqliteConnection, account: &AccountId) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO movers (room, account, was_deleted) SELECT room, account, 1 FROM members JOIN deletions USING (account)
         WHERE account = ? ON CONFLICT DO UPDATE SET was_deleted = 1").bind(account.as_bytes().as_slice()).execute(&mut *db).await?;
    lift(db, account).await
}
