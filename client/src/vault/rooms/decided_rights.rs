//! Table of the latest decision that this device knows about each role, ban and rule of a group.

use posthouse_spec::{AccountId, DeviceId, Epoch, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use crate::error::VaultError;
use crate::model::right::Right;
use crate::vault::db::columns::{int, json_column, number, optional_id, text};
use crate::vault::db::sql::Sql as _;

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

fn read(row: &Row<'_>) -> Result<DecidedRight, VaultError> {
    let commit = match optional_id(row, "room", RoomId::from_slice)? {
        Some(room) => Some(SeenCommit {
            room,
            epoch: Epoch(number(row, "epoch")?),
            time: Millis(number(row, "committed")?),
        }),
        None => None,
    };
    Ok(DecidedRight {
        right: serde_json::from_str(text(row, "change")?)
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
pub(crate) fn all(db: &Connection, chat: &RoomId) -> Result<Vec<DecidedRight>, VaultError> {
    db.all("SELECT * FROM decided_rights WHERE chat = ? ORDER BY time DESC", params![chat.as_bytes()], read)
}

/// Returns the decisions that the current room lacks.
pub(crate) fn missed(db: &Connection, chat: &RoomId) -> Result<Vec<DecidedRight>, VaultError> {
    db.all("SELECT * FROM decided_rights WHERE chat = ? AND is_missed", params![chat.as_bytes()], read)
}

/// Returns the decision with the same subject as `right`.
pub(crate) fn find(db: &Connection, chat: &RoomId, right: Right) -> Result<Option<DecidedRight>, VaultError> {
    db.optional(
        "SELECT * FROM decided_rights WHERE chat = ? AND subject = ?",
        params![chat.as_bytes(), right.subject()],
        read,
    )
}

/// Checks whether the subject of `right` has got a stricter value after `time`. A decision that confirms the value is no change.
pub(crate) fn is_restricted_after(
    db: &Connection,
    chat: &RoomId,
    right: Right,
    time: Millis,
) -> Result<bool, VaultError> {
    let latest = db.optional(
        "SELECT * FROM decided_rights WHERE chat = ? AND subject = ? AND since > ?",
        params![chat.as_bytes(), right.subject(), int(time.0)],
        read,
    )?;
    Ok(latest.is_some_and(|latest| latest.right.is_stricter_than(right)))
}

pub(crate) fn put(db: &Connection, chat: &RoomId, decided: &DecidedRight) -> Result<(), VaultError> {
    let (commit, author) = (decided.commit.as_ref(), decided.author.as_ref());
    db.run(
        "INSERT OR REPLACE INTO decided_rights VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, coalesce(
         (SELECT min(since, ?4) FROM decided_rights
          WHERE chat = ?1 AND subject = ?2 AND change = ?3 AND committed IS ?7), ?4))",
        params![
            chat.as_bytes(),
            decided.right.subject(),
            json_column(&Some(decided.right))?,
            int(decided.time.0),
            commit.map(|commit| commit.room.as_bytes().as_slice()),
            commit.map(|commit| int(commit.epoch.0)),
            commit.map(|commit| int(commit.time.0)),
            author.map(|(account, _)| account.as_bytes().as_slice()),
            author.map(|(_, device)| device.as_bytes().as_slice()),
            decided.is_missed,
        ],
    )?;
    Ok(())
}

/// Forgets the decision with the same subject as `right`, or all decisions about a group.
pub(crate) fn forget(db: &Connection, chat: &RoomId, right: Option<Right>) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM decided_rights WHERE chat = ? AND subject = coalesce(?, subject)",
        params![chat.as_bytes(), right.map(Right::subject)],
    )?;
    Ok(())
}
