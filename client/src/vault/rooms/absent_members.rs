//! Tables of the people whom a group's current room lacks: those who are awaited there, and those who were removed.

use posthouse_spec::Millis;
use posthouse_spec::{AccountId, Domain, RoomId};

use super::added_again;
use crate::error::VaultError;
use crate::vault::db::columns::int;
use crate::vault::db::columns::{id, number, optional_name};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// A member of a former room who has not arrived in the current one.
pub(crate) struct AwaitedMember {
    pub(crate) account: AccountId,
    /// Their relay in `room`. Absent for a removed person, whom the founder may still invite.
    pub(crate) home: Option<Domain>,
    /// The last room in which they were.
    pub(crate) room: RoomId,
}

/// Awaits in the room `to` all whom its founder may take over from the room `from`.
pub(crate) async fn inherit(
    db: &mut SqliteConnection,
    chat: &RoomId,
    from: &RoomId,
    to: &RoomId,
) -> Result<(), VaultError> {
    for (statement, room) in [
        (
            "INSERT OR REPLACE INTO awaited_members SELECT ?1, account, home, room FROM members
             WHERE room = ?2 AND account NOT IN (SELECT account FROM deletions)",
            from,
        ),
        (
            "INSERT OR REPLACE INTO awaited_members SELECT ?1, account, NULL, ?2 FROM removals WHERE chat = ?1",
            from,
        ),
        (
            "DELETE FROM awaited_members WHERE chat = ?1 AND account IN (SELECT account FROM members WHERE room = ?2)",
            to,
        ),
    ] {
        sql::query(statement)
            .bind(chat.as_bytes().as_slice())
            .bind(room.as_bytes().as_slice())
            .execute(&mut *db)
            .await?;
    }
    Ok(())
}

fn read(row: &SqliteRow) -> Result<AwaitedMember, VaultError> {
    Ok(AwaitedMember {
        account: id(row, "account", AccountId::from_slice)?,
        home: optional_name(row, "home")?,
        room: id(row, "room", RoomId::from_slice)?,
    })
}

pub(crate) async fn awaited(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<Vec<AwaitedMember>, VaultError> {
    sql::query("SELECT * FROM awaited_members WHERE chat = ?")
        .bind(chat.as_bytes().as_slice())
        .fetch_all(db)
        .await?
        .iter()
        .map(read)
        .collect()
}

/// Returns an awaited member who was not removed.
pub(crate) async fn find_awaited(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<Option<AwaitedMember>, VaultError> {
    let row = sql::query("SELECT * FROM awaited_members WHERE chat = ? AND account = ? AND home IS NOT NULL")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice());
    row.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Stops awaiting an account. Returns whether it was awaited.
pub(crate) async fn stop_awaiting(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let done = sql::query("DELETE FROM awaited_members WHERE chat = ? AND account = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice());
    Ok(done.execute(db).await?.rows_affected() > 0)
}

/// Stands for whoever has changed the members while this device was away.
pub(crate) const UNKNOWN_MEMBER: AccountId = AccountId::new([0; AccountId::LEN]);

/// The removal of a person from a group.
pub(crate) struct Removal {
    pub(crate) account: AccountId,
    /// The same account if it has left. It can be [`UNKNOWN_MEMBER`].
    pub(crate) by: AccountId,
    /// Whether the person is in the current room nevertheless, so that nothing is sent there.
    pub(crate) is_back: bool,
    /// Zero if this device has only concluded it.
    pub(crate) time: Millis,
}

pub(crate) async fn put_removal(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    by: &AccountId,
    time: Millis,
) -> Result<(), VaultError> {
    added_again::remove(db, chat, account).await?;
    sql::query("INSERT INTO removals (chat, account, remover, time) VALUES (?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET remover = ?3, time = max(time, ?4)")
        .bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice()).bind(by.as_bytes().as_slice()).bind(int(time.0)).execute(&mut *db).await?;
    sql::query("UPDATE awaited_members SET home = NULL WHERE chat = ? AND account = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn removals(db: &mut SqliteConnection, chat: &RoomId) -> Result<Vec<Removal>, VaultError> {
    let rows =
        sql::query("SELECT account, remover, back IS NOT NULL AS back, time FROM removals WHERE chat = ?")
            .bind(chat.as_bytes().as_slice());
    let read = |row: &SqliteRow| {
        Ok(Removal {
            account: id(row, "account", AccountId::from_slice)?,
            by: id(row, "remover", AccountId::from_slice)?,
            is_back: number(row, "back")? == 1,
            time: Millis(number(row, "time")?),
        })
    };
    rows.fetch_all(db).await?.iter().map(read).collect()
}

pub(crate) async fn find_removal(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<Option<Removal>, VaultError> {
    Ok(removals(db, chat).await?.into_iter().find(|removal| removal.account == *account))
}

pub(crate) async fn is_removed(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    Ok(sql::query_scalar("SELECT EXISTS (SELECT 1 FROM removals WHERE chat = ? AND account = ?)")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .fetch_one(db)
        .await?)
}

/// Stores the room in which a removed person is back, or that there is none.
pub(crate) async fn set_back(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    room: Option<&RoomId>,
) -> Result<(), VaultError> {
    sql::query("UPDATE removals SET back = ? WHERE chat = ? AND account = ?")
        .bind(room.map(|room| room.as_bytes().as_slice()))
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

pub(crate) async fn lift_removal(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM removals WHERE chat = ? AND account = ?")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Records that somebody is going to invite a removed person, whom they take for a member.
pub(crate) async fn expect_back(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    room: &RoomId,
) -> Result<(), VaultError> {
    sql::query("INSERT OR IGNORE INTO awaited_members VALUES (?, ?, NULL, ?)")
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .bind(room.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Forgets who is awaited in a group, and who was removed from it.
pub(crate) async fn forget(db: &mut SqliteConnection, chat: &RoomId) -> Result<(), VaultError> {
    for statement in ["DELETE FROM awaited_members WHERE chat = ?", "DELETE FROM removals WHERE chat = ?"] {
        sql::query(statement).bind(chat.as_bytes().as_slice()).execute(&mut *db).await?;
    }
    Ok(())
}
