//! Table of the members of a group who were added again after a removal.

use posthouse_spec::content::AddedAgain;
use posthouse_spec::limits::MAX_UNREAD;
use posthouse_spec::{AccountId, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

pub(crate) async fn put(
    db: &mut SqliteConnection,
    chat: &RoomId,
    added: &AddedAgain,
) -> Result<(), VaultError> {
    sql::query("INSERT INTO added_again VALUES (?1, ?2, ?3) ON CONFLICT DO UPDATE SET time = max(time, ?3)")
        .bind(chat.as_bytes().as_slice())
        .bind(added.account.as_bytes().as_slice())
        .bind(int(added.time.0))
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn find(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<Option<Millis>, VaultError> {
    let row = sql::query("SELECT time FROM added_again WHERE chat = ? AND account = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice());
    row.fetch_optional(db).await?.map(|row| Ok(Millis(number(&row, "time")?))).transpose()
}

/// Returns the newest ones, as many as fit into a message.
pub(crate) async fn newest(db: &mut SqliteConnection, chat: &RoomId) -> Result<Vec<AddedAgain>, VaultError> {
    let rows = sql::query("SELECT account, time FROM added_again WHERE chat = ? ORDER BY time DESC LIMIT +?")
        .bind(chat.as_bytes().as_slice())
        .bind(int(MAX_UNREAD as u64));
    let read = |row: &SqliteRow| {
        Ok(AddedAgain {
            account: id(row, "account", AccountId::from_slice)?,
            time: Millis(number(row, "time")?),
        })
    };
    rows.fetch_all(db).await?.iter().map(read).collect()
}

pub(super) async fn remove(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM added_again WHERE chat = ? AND account = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
