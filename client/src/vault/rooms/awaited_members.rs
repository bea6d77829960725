//! Table of the members of a group who have not arrived in its current room.

use posthouse_spec::{AccountId, Domain, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::Sql as _;

pub(crate) struct AwaitedMember {
    pub(crate) account: AccountId,
    /// Their relay in `room`.
    pub(crate) home: Domain,
    /// The last room in which they were.
    pub(crate) room: RoomId,
}

fn read(row: &Row<'_>) -> Result<AwaitedMember, VaultError> {
    Ok(AwaitedMember {
        account: id(row, "account", AccountId::from_slice)?,
        home: name(row, "home")?,
        room: id(row, "room", RoomId::from_slice)?,
    })
}

/// Awaits the members of the room `from` in the room `to`.
pub(crate) fn inherit(db: &Connection, chat: &RoomId, from: &RoomId, to: &RoomId) -> Result<(), VaultError> {
    let add = "INSERT OR REPLACE INTO awaited_members (chat, account, home, room) SELECT ?1, account, home, room FROM members WHERE room = ?2
        AND account NOT IN (SELECT account FROM deletions UNION SELECT account FROM memberships WHERE chat = ?1 AND state <> 1)";
    db.run(add, params![chat.as_bytes(), from.as_bytes()])?;
    remove_present(db, chat, to)
}

/// Stops awaiting the members of a room.
pub(crate) fn remove_present(db: &Connection, chat: &RoomId, room: &RoomId) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM awaited_members WHERE chat = ?1 AND account IN (SELECT account FROM members WHERE room = ?2)",
        params![chat.as_bytes(), room.as_bytes()],
    )?;
    Ok(())
}

pub(crate) fn put(db: &Connection, chat: &RoomId, member: &AwaitedMember) -> Result<(), VaultError> {
    db.run(
        "INSERT OR REPLACE INTO awaited_members (chat, account, home, room) VALUES (?, ?, ?, ?)",
        params![chat.as_bytes(), member.account.as_bytes(), member.home.as_str(), member.room.as_bytes()],
    )?;
    Ok(())
}

/// Returns the accounts that are awaited in a group.
pub(crate) fn all(db: &Connection, chat: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    db.all("SELECT account FROM awaited_members WHERE chat = ?", params![chat.as_bytes()], |row| {
        id(row, "account", AccountId::from_slice)
    })
}

/// Returns the groups that await an account.
pub(crate) fn chats_of(db: &Connection, account: &AccountId) -> Result<Vec<RoomId>, VaultError> {
    db.all("SELECT chat FROM awaited_members WHERE account = ?", params![account.as_bytes()], |row| {
        id(row, "chat", RoomId::from_slice)
    })
}

pub(crate) fn find(
    db: &Connection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<Option<AwaitedMember>, VaultError> {
    db.optional(
        "SELECT * FROM awaited_members WHERE chat = ? AND account = ?",
        params![chat.as_bytes(), account.as_bytes()],
        read,
    )
}

/// Records that an account has written in a former room, unless it has before. Returns whether it is awaited.
pub(crate) fn set_written(
    db: &Connection,
    chat: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<bool, VaultError> {
    Ok(db.run(
        "UPDATE awaited_members SET written = coalesce(written, ?) WHERE chat = ? AND account = ?",
        params![int(now.0), chat.as_bytes(), account.as_bytes()],
    )? > 0)
}

/// Returns the awaited members who have written in a former room, each with the time of the first message.
pub(crate) fn writers(db: &Connection, chat: &RoomId) -> Result<Vec<(AwaitedMember, Millis)>, VaultError> {
    db.all(
        "SELECT * FROM awaited_members WHERE chat = ? AND written NOT NULL",
        params![chat.as_bytes()],
        |row| Ok((read(row)?, Millis(number(row, "written")?))),
    )
}

/// Stops awaiting an account. Returns whether it was awaited.
pub(crate) fn remove(db: &Connection, chat: &RoomId, account: &AccountId) -> Result<bool, VaultError> {
    Ok(db.run(
        "DELETE FROM awaited_members WHERE chat = ? AND account = ?",
        params![chat.as_bytes(), account.as_bytes()],
    )? > 0)
}

/// Stops awaiting anybody in a group.
pub(crate) fn clear(db: &Connection, chat: &RoomId) -> Result<(), VaultError> {
    db.run("DELETE FROM awaited_members WHERE chat = ?", params![chat.as_bytes()])?;
    Ok(())
}
