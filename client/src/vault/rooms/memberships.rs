//! Table of the last decision about each account in a group.
//!
//! The row of this device's own account has the hub's time at which the device entered the group. Its later decisions are dated after
//! that, and so after all additions that it has not seen.

use posthouse_spec::room::{Membership, MembershipState};
use posthouse_spec::{AccountId, Millis, RoomId};

use super::room::RoomRow;
use super::{awaited_members, members};
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::{self, SqliteConnection, SqliteRow};

/// Time by which the clock of a hub is believed to be ahead at most, milliseconds.
pub(crate) const MAX_HUB_AHEAD_MS: u64 = 60 * 60 * 1_000;

pub(crate) struct MembershipRow {
    pub(crate) membership: Membership,
    /// The member from whom this device has learned of the decision.
    pub(crate) source: Option<AccountId>,
    /// Whether a removed account is in the current room, so that nothing is sent there.
    pub(crate) is_back: bool,
    /// Whether the founder of the current room may still take a removed account for a member.
    pub(crate) may_return: bool,
    /// Whether the chat has no line yet for an account that is out.
    pub(crate) lacks_line: bool,
    /// Since when the account is out. A removal may wait for a connection, and a ban that follows it does not change this time.
    ended: Millis,
}

impl MembershipRow {
    /// Checks whether the account was removed or has left.
    pub(crate) fn is_out(&self) -> bool {
        self.membership.state != MembershipState::Added
    }

    /// Checks whether the account is out, but was not at `time`. The rooms of a group have no common order, so a device can learn of a
    /// removal in one room before it reads what the person had done in another.
    pub(crate) fn has_ended_after(&self, time: Millis) -> bool {
        self.is_out() && time < self.ended
    }
}

fn read(row: &SqliteRow) -> Result<MembershipRow, VaultError> {
    let state = MembershipState::from_code(number(row, "state")?)
        .ok_or_else(|| VaultError::Content("the state of a membership".to_owned()))?;
    let (account, time) = (id(row, "account", AccountId::from_slice)?, Millis(number(row, "time")?));
    Ok(MembershipRow {
        membership: Membership { account, state, time },
        source: optional_id(row, "source", AccountId::from_slice)?,
        is_back: optional_id(row, "back", RoomId::from_slice)?.is_some(),
        may_return: number(row, "may_return")? == 1,
        lacks_line: number(row, "lacks_line")? == 1,
        ended: Millis(number(row, "ended")?),
    })
}

/// Returns the last decision about an account. Without one, the account counts as added at time 0.
pub(crate) async fn of(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<MembershipRow, VaultError> {
    let query = sql::query("SELECT * FROM memberships WHERE chat = ? AND account = ?");
    let query = query.bind(chat.as_bytes().as_slice()).bind(account.as_bytes().as_slice());
    let membership = Membership { account: *account, state: MembershipState::Added, time: Millis(0) };
    let unknown = MembershipRow {
        membership,
        source: None,
        is_back: false,
        may_return: false,
        lacks_line: false,
        ended: Millis(0),
    };
    query.fetch_optional(db).await?.as_ref().map_or(Ok(unknown), read)
}

/// Returns all decisions about a group, newest first.
pub(crate) async fn all(db: &mut SqliteConnection, chat: &RoomId) -> Result<Vec<MembershipRow>, VaultError> {
    let query = sql::query("SELECT * FROM memberships WHERE chat = ? ORDER BY time DESC");
    query.bind(chat.as_bytes().as_slice()).fetch_all(db).await?.iter().map(read).collect()
}

/// Returns the decisions about accounts that are in a room although they are out of its group.
pub(crate) async fn violated(
    db: &mut SqliteConnection,
    chat: &RoomId,
    room: &RoomId,
) -> Result<Vec<MembershipRow>, VaultError> {
    let query = sql::query(
        "SELECT s.* FROM memberships s CROSS JOIN members m USING (account) WHERE s.chat = ? AND s.state <> 1 AND m.room = ?",
    );
    let query = query.bind(chat.as_bytes().as_slice()).bind(room.as_bytes().as_slice());
    query.fetch_all(db).await?.iter().map(read).collect()
}

/// Marks exactly the removed accounts in the current room as back. Somebody who has left is asked before joining, and is no reason to
/// stop sending. Returns whether anything has changed.
pub(crate) async fn update_back(db: &mut SqliteConnection, room: &RoomRow) -> Result<bool, VaultError> {
    let query = sql::query(
        "UPDATE memberships SET back = iif(state = 2 AND account IN (SELECT account FROM members WHERE room = ?2), ?2, NULL)
         WHERE chat = ?1 AND back IS NOT iif(state = 2 AND account IN (SELECT account FROM members WHERE room = ?2), ?2, NULL)",
    );
    let query = query.bind(room.chat.as_bytes().as_slice()).bind(room.current.as_bytes().as_slice());
    Ok(query.execute(db).await?.rows_affected() > 0)
}

pub(crate) async fn put(
    db: &mut SqliteConnection,
    chat: &RoomId,
    membership: &Membership,
    source: Option<&AccountId>,
) -> Result<(), VaultError> {
    sql::query(
        "INSERT INTO memberships (chat, account, state, time, source, ended) VALUES (?1, ?2, ?3, ?4, ?5, ?4)
         ON CONFLICT DO UPDATE SET state = ?3, time = ?4, source = ?5, may_return = may_return AND ?3 <> 1,
             ended = iif(state = 1, ?4, ended), lacks_line = lacks_line AND ?3 <> 1",
    )
    .bind(chat.as_bytes().as_slice())
    .bind(membership.account.as_bytes().as_slice())
    .bind(int(membership.state.code()))
    .bind(int(membership.time.0))
    .bind(source.map(|source| source.as_bytes().as_slice()))
    .execute(db)
    .await?;
    Ok(())
}

/// Records when a relay got the commit or statement by which an account is out.
pub(crate) async fn set_ended(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    time: Millis,
) -> Result<(), VaultError> {
    sql::query("UPDATE memberships SET ended = ? WHERE chat = ? AND account = ?")
        .bind(int(time.0))
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Sets [`MembershipRow::lacks_line`].
pub(crate) async fn set_lacks_line(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
    lacks_line: bool,
) -> Result<(), VaultError> {
    sql::query("UPDATE memberships SET lacks_line = ? WHERE chat = ? AND account = ?")
        .bind(lacks_line)
        .bind(chat.as_bytes().as_slice())
        .bind(account.as_bytes().as_slice())
        .execute(db)
        .await?;
    Ok(())
}

/// Sets [`MembershipRow::may_return`] for an account that is out, or for all of them.
pub(crate) async fn set_may_return(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: Option<&AccountId>,
    may_return: bool,
) -> Result<(), VaultError> {
    sql::query("UPDATE memberships SET may_return = ? WHERE chat = ? AND account = coalesce(?, account) AND state <> 1")
        .bind(may_return)
        .bind(chat.as_bytes().as_slice())
        .bind(account.map(|account| account.as_bytes().as_slice()))
        .execute(db)
        .await?;
    Ok(())
}

/// Corrects the decisions that this device has dated while its clock was far ahead. They would outweigh all later ones.
pub(crate) async fn clamp(db: &mut SqliteConnection, now: Millis) -> Result<(), VaultError> {
    let query = sql::query("UPDATE memberships SET time = ?1, ended = min(ended, ?1) WHERE time > ?2");
    query.bind(int(now.0)).bind(int(now.after(2 * MAX_HUB_AHEAD_MS).0)).execute(db).await?;
    Ok(())
}

/// Forgets the decision about an account, or all decisions about a group.
pub(crate) async fn forget(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: Option<&AccountId>,
) -> Result<(), VaultError> {
    sql::query("DELETE FROM memberships WHERE chat = ? AND account = coalesce(?, account)")
        .bind(chat.as_bytes().as_slice())
        .bind(account.map(|account| account.as_bytes().as_slice()))
        .execute(db)
        .await?;
    Ok(())
}

/// Checks whether an account was removed from a group, or has left it.
pub(crate) async fn is_out(
    db: &mut SqliteConnection,
    chat: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    Ok(of(db, chat, account).await?.is_out())
}

/// Checks whether an account belongs to the group of `room`: it is in the current room or awaited there, and is not out.
pub(crate) async fn belongs(
    db: &mut SqliteConnection,
    room: &RoomRow,
    account: &AccountId,
) -> Result<bool, VaultError> {
    Ok(awaited_members::find(db, &room.chat, account).await?.is_some()
        || members::find(db, &room.current, account).await?.is_some()
            && !is_out(db, &room.chat, account).await?)
}

/// Returns all rooms of the groups in which an account is no longer a member.
pub(crate) async fn rooms_left_by(
    db: &mut SqliteConnection,
    account: &AccountId,
) -> Result<Vec<RoomId>, VaultError> {
    let rows = sql::query(
        "SELECT r.room AS room FROM rooms r CROSS JOIN memberships m ON m.chat = coalesce(r.chat, r.room) WHERE m.account = ? AND m.state <> 1",
    );
    let rows = rows.bind(account.as_bytes().as_slice()).fetch_all(db).await?;
    rows.iter().map(|row| id(row, "room", RoomId::from_slice)).collect()
}
