//! Table of the latest decision that this device knows about each role, ban and rule of a group.

use posthouse_spec::{AccountId, DeviceId, Epoch, Millis, RoomId};

use crate::error::VaultError;
use crate::model::right::Right;
use crate::vault::db::columns::{int, json_column, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct DecidedRight {
    pub(crate) right: Right,
    pub(crate) time: Millis,
    /// `None` if no commit has shown the decision. Such a decision is never repeated.
    pub(crate) commit: Option<SeenCommit>,
    /// `None` if this device has made the decision.
    pub(crate) author: Option<(AccountId, DeviceId)>,
    /// Whether the group's current room lacks the decision.
    pub(crate) is_missed: bool,
}

/// The commit since which this device has seen a decision in force.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct SeenCommit {
    pub(crate) room: RoomId,
    /// The epoch that the commit has ended.
    pub(crate) epoch: Epoch,
    pub(crate) time: Millis,
}

fn read(row: &SqliteRow) -> Result<DecidedRight, VaultError> {
    let commit = match optional_id(row, "room", RoomId::from_slice)? {
        Some(room) => Some(SeenCommit {
            room,
            epoch: Epoch(number(row, "epoch")?),
            time: Millis(number(row, "committed")?),
        }),
        None => None,
    };
    Ok(DecidedRight {
        right: serde_json::from_str(row.try_get("change")?)
            .map_err(|error| VaultError::Content(format!("a decided right: {error}")))?,
        time: Millis(number(row, "time")?),
        commit,
        author: optional_id(row, "author", AccountId::from_slice)?.zip(optional_id(
            row,
            "device",
            DeviceId::from_slice,
        )?),
        is_missed: number(row, "is_missed")? == 1,
    })
}

/// Returns the decisions about a group, newest first.
pub(crate) async fn all(db: &mut SqliteConnection, chat: &RoomId) -> Result<Vec<DecidedRight>, VaultError> {
    let query = sql::query("SELECT * FROM decided_rights WHERE chat = ? ORDER BY time DESC");
    query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the decisions that the current room lacks.
pub(crate) async fn missed(
    db: &mut SqliteConnection,
    chat: &RoomId,
) -> Result<Vec<DecidedRight>, VaultError> {
    let query = sql::query("SELECT * FROM decided_rights WHERE chat = ? AND is_missed");
    query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the decision with the same subject as `right`.
pub(crate) async fn find(
    db: &mut SqliteConnection,
    chat: &RoomId,
    right: Right,
) -> Result<Option<DecidedRight>, VaultError> {
    let query = sql::query("SELECT * FROM decided_rights WHERE chat = ? AND subject = ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(right.subject());
    query.fetch_optional(db).await?.as_ref().map(read).transpose()
}

/// Checks whether the subject of `right` has got a stricter value after `time`. A decision that confirms the value is no change.
pub(crate) async fn is_restricted_after(
    db: &mut SqliteConnection,
    chat: &RoomId,
    right: Right,
    time: Millis,
) -> Result<bool, VaultError> {
    let query = sql::query("SELECT * FROM decided_rights WHERE chat = ? AND subject = ? AND since > ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(right.subject()).bind(int(time.0));
    let latest = query.fetch_optional(db).await?.as_ref().map(read).transpose()?;
    Ok(latest.is_some_and(|latest| latest.right.is_stricter_than(right)))
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    chat: &RoomId,
    decided: &DecidedRight,
) -> Result<(), VaultError> {
    let (commit, author) = (decided.commit.as_ref(), decided.author.as_ref());
    sql::query(
        "INSERT OR REPLACE INTO decided_rights VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, coalesce(
             (SELECT min(since, ?4) FROM decided_rights
              WHERE chat = ?1 AND subject = ?2 AND change = ?3 AND committed IS ?7), ?4))",
    )
    .bind(chat.as_bytes().as_slice())
    .bind(decided.right.subject())
    .bind(json_column(&Some(decided.right))?)
    .bind(int(decided.time.0))
    .bind(commit.map(|commit| commit.room.as_bytes().as_slice()))
    .bind(commit.map(|commit| int(commit.epoch.0)))
    .bind(commit.map(|commit| int(commit.time.0)))
    .bind(author.map(|(account, _)| account.as_bytes().as_slice()))
    .bind(author.map(|(_, device)| device.as_bytes().as_slice()))
    .bind(decided.is_missed)
    .execute(db)
    .await?;
    Ok(())
}

/// Forgets the decision with the same subject as `right`, or all decisions about a group.
pub(crate) async fn forget(
    db: &mut SqliteConnection,
    chat: &RoomId,
    right: Option<Right>,
) -> Result<(), VaultError> {
    let query = sql::query("DELETE FROM decided_rights WHERE chat = ? AND subject = coalesce(?, subject)");
    query.bind(chat.as_bytes().as_slice()).bind(right.map(Right::subject)).execute(db).await?;
    Ok(())
}
