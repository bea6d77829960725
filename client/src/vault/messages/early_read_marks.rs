//! Table of the read marks of other devices that have overtaken postponed messages.

use posthouse_spec::{Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number};
use crate::vault::db::sql::Sql as _;

pub(crate) struct ReadMark {
    pub(crate) chat: RoomId,
    /// The time of arrival up to which the messages are read.
    pub(crate) until: Millis,
    /// When they were read.
    pub(crate) time: Millis,
}

pub(crate) fn put(db: &Connection, mark: &ReadMark) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO early_read_marks VALUES (?, ?, ?)",
        params![mark.chat.as_bytes(), int(mark.until.0), int(mark.time.0)],
    )?;
    Ok(())
}

pub(crate) fn all(db: &Connection) -> Result<Vec<ReadMark>, VaultError> {
    let read = |row: &Row<'_>| {
        let (until, time) = (Millis(number(row, "until")?), Millis(number(row, "time")?));
        Ok(ReadMark { chat: id(row, "chat", RoomId::from_slice)?, until, time })
    };
    db.all("SELECT * FROM early_read_marks", &[], read)
}

pub(crate) fn remove(db: &Connection, chat: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM early_read_marks WHERE chat = ?", params![chat.as_bytes()])?;
    Ok(())
}
