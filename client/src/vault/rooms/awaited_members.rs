//! Table of the members of a group who have not arrived in its current room.

use posthouse_spec::{AccountId, Domain, Millis, RoomId};

use crate::error::VaultError;
use crate::vault::db::columns::{id, int, name, number};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

pub(crate) struct AwaitedMember {
    pub(crate) account: AccountId,
    /// Their relay in `room`.
    pub(crate) home: Domain,
    /// The last room in which they were.
    pub(crate) room: RoomId,
}

fn read(row: &SqliteRow) -> Result<AwaitedMember, VaultError> {
    Ok(AwaitedMember {
        account: id(row, "account", AccountId::from_slice)?,
        home: name(row, "home")?,
        room: id(row, "room", RoomId::from_slice)?,
    })
}

/// Awaits the members of the room `from` in the room `to`.
pub(crate) async fn inherit(
    db: &mut SqliteConnection,
    chat: &RoomId,
    from: &RoomId,
    to: &RoomId,
) -> Result<(), VaultError> {
    let add = "INSERT OR REPLACE INTO awaited_members (chat, account, home, room) SELECT ?1, account, home, room FROM members WHERE room = ?2
        AND account NOT IN (SELECT account FROM deletions UNION SELECT account FROM memberships WHERE chat = ?1 AND state <> 1)";
    sql::query(add)
        .bind(chat.as_bytes().as_slice())
        .bind(from.as_bytes().as_slice())
        .execute(&mut *db)
        .await?;
    remove_present(db, chat, to).await
}

/// Stops awaiting the members of a room.
pub(crate) async fn remove_present(
    db: &mut SqliteConnection,
    chat: &RoomId,
    room: &RoomId,
) -> Result<(), VaultError> {
    let query = sql::query(
        "DELETE FROM awaited_members WHERE chat = ?1 AND account IN (SELECT account FROM members WHERE room = ?2)",
    );
    query.bind(chat.as_bytes().as_slice()).bind(room.as_bytes().as_slice()).execute(db).await?;
    Ok(())
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    chat: &RoomId,
    member: &AwaitedMember,
) -> Result<(), VaultError> {
    sql::query("INSERT OR REPLACE INTO awaited_members (chat, account, home, room) VALUES (?, ?, ?, ?)")
        .bind(chat.as_bytes().as_slice())
        .bind(member.account.as_bytes().as_slice())
        .bind(member.home.as_str())
        .bind(member.room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Returns the accounts that are awaited in a group.
pub(crate) async fn all(db: &mut SqliteConnection, chat: &RoomId) -> Result<Vec<AccountId>, VaultError> {
    let query =
        sql::query("SELECT account FROM awaited_members WHERE chat = ?").bind(chat.as_bytes().as_slice());
    query.fetch_all(db).await?.iter().map(|row| id(row, "account", AccountId::from_slice)).collect()
}

/// Returns the groups that await an account.
pub(crate) async fn chats_of(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let query =
        sql::query("SELECT chat FROM awaited_members WHERE account = ?").bind(account.as_bytes().as_slice());
    query.fetch_all(db).await?.iter().map(|row| id(row, "chat", RoomId::from_slice)).collect()
}

pub(crate) async fn find(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<Option<AwaitedMember>, VaultError> {
    let query = sql::query("SELECT * FROM awaited_members WHERE chat = ? AND account = ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    query.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Records that an account has written in a former room, unless it has before. Returns whether it is awaited.
pub(crate) async fn set_written(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    now: Millis,
) -> Result<bool, VaultError> {
    let query = sql::query(
        "UPDATE awaited_members SET written = coalesce(written, ?) WHERE chat = ? AND account = ?",
    );
    let query = query.bind(int(now.0)).bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    Ok(query.execute(db).await?.rows_affected() > 0)
}

/// Returns the awaited members who have written in a former room, each with the time of the first message.
pub(crate) async fn writers(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<Vec<(AwaitedMember, Millis)>, VaultError> {
    let query = sql::query("SELECT * FROM awaited_members WHERE chat = ? AND written NOT NULL");
    let rows = query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| Ok((read(row)?, Millis(number(row, "written")?)))).collect()
}

/// Stops awaiting an account. Returns whether it was awaited.
pub(crate) async fn remove(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let query = sql::query("DELETE FROM awaited_members WHERE chat = ? AND account = ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    Ok(query.execute(db).await?.rows_affected() > 0)
}

/// Stops awaiting anybody in a group.
pub(crate) async fn clear(db: &mut SqliteConnection, chat: &RoomId) -> Result<(), VaultError> {
    sql::query("DELETE FROM awaited_members WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}
