//! Table of the read marks of other devices that have overtaken postponed messages.

use posthouse_spec::{Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::{self, SqliteConnection};

pub(crate) struct ReadMark {
    pub(crate) chat: RoomId,
    /// The time of arrival up to which the messages are read.
    pub(crate) until: Millis,
    /// When they were read.
    pub(crate) time: Millis,
}

pub(crate) async fn put(db: &mut SqliteConnection, mark: &ReadMark) -> Result<(), VaultError> {
    let query = sql::query("INSERT OR REPLACE INTO early_read_marks VALUES (?, ?, ?)");
    query
        .bind(mark.chat.as_bytes().as_slice())
        .bind(int(mark.until.0))
        .bind(int(mark.time.0))
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn all(db: &mut SqliteConnection) -> Result<Vec<ReadMark>, VaultError> {
    let read = |row| {
        let (until, time) = (Millis(number(&row, "until")?), Millis(number(&row, "time")?));
        Ok(ReadMark { chat: id(&row, "chat", RoomId::from_slice)?, until, time })
    };
    sql::query("SELECT * FROM early_read_marks").fetch_all(db).await?.into_iter().map(read).collect()
}

pub(crate) async fn remove(db: &mut SqliteConnection, chat: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM early_read_marks WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
