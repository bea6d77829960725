//! Table of the last decision about each account in a group.
//!
//! The row of this device's own account has the time of its latest entry into the group, or of its leave. The device's later decisions
//! are dated after that, and so after all additions that it has not seen.

use posthouse_spec::room::{Membership, MembershipState};
use posthouse_spec::{AccountId, Millis, RoomId};
use rusqlite::{Connection, Row, params};

use super::room::RoomRow;
use super::{awaited_members, members};
use crate::error::VaultError;
use crate::vault::db::columns::{id, int, number, optional_id};
use crate::vault::db::sql::Sql as _;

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

fn read(row: &Row<'_>) -> Result<MembershipRow, VaultError> {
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
pub(crate) fn of(db: &Connection, chat: &RoomId, account: &AccountId) -> Result<MembershipRow, VaultError> {
    let membership = Membership { account: *account, state: MembershipState::Added, time: Millis(0) };
    let unknown = MembershipRow {
        membership,
        source: None,
        is_back: false,
        may_return: false,
        lacks_line: false,
        ended: Millis(0),
    };
    let known = db.optional(
        "SELECT * FROM memberships WHERE chat = ? AND account = ?",
        params![chat.as_bytes(), account.as_bytes()],
        read,
    )?;
    Ok(known.unwrap_or(unknown))
}

/// Returns all decisions about a group, newest first.
pub(crate) fn all(db: &Connection, chat: &RoomId) -> Result<Vec<MembershipRow>, VaultError> {
    db.all("SELECT * FROM memberships WHERE chat = ? ORDER BY time DESC", params![chat.as_bytes()], read)
}

/// Returns the decisions about accounts that are in a room although they are out of its group.
pub(crate) fn violated(
    db: &Connection,
    chat: &RoomId,
    room: &RoomId,
) -> Result<Vec<MembershipRow>, VaultError> {
    db.all(
        "SELECT s.* FROM memberships s CROSS JOIN members m USING (account) WHERE s.chat = ? AND s.state <> 1 AND m.room = ?",
        params![chat.as_bytes(), room.as_bytes()],
        read,
    )
}

/// Marks exactly the removed accounts in the current room as back. Somebody who has left is asked before joining, and is no reason to
/// stop sending. Returns whether anything has changed.
pub(crate) fn update_back(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    Ok(db.run(
        "UPDATE memberships SET back = iif(state = 2 AND account IN (SELECT account FROM members WHERE room = ?2), ?2, NULL)
         WHERE chat = ?1 AND back IS NOT iif(state = 2 AND account IN (SELECT account FROM members WHERE room = ?2), ?2, NULL)",
        params![room.chat.as_bytes(), room.current.as_bytes()],
    )? > 0)
}

pub(crate) fn put(
    db: &Connection,
    chat: &RoomId,
    membership: &Membership,
    source: Option<&AccountId>,
) -> Result<(), VaultError> {
    db.run(
        "INSERT INTO memberships (chat, account, state, time, source, ended) VALUES (?1, ?2, ?3, ?4, ?5, ?4)
         ON CONFLICT DO UPDATE SET state = ?3, time = ?4, source = ?5, may_return = may_return AND ?3 <> 1,
             ended = iif(state = 1, ?4, ended), lacks_line = lacks_line AND ?3 <> 1",
        params![
            chat.as_bytes(),
            membership.account.as_bytes(),
            int(membership.state.code()),
            int(membership.time.0),
            source.map(|source| source.as_bytes().as_slice()),
        ],
    )?;
    Ok(())
}

/// Records when a relay got the commit or statement by which an account is out.
pub(crate) fn set_ended(
    db: &Connection,
    chat: &RoomId,
    account: &AccountId,
    time: Millis,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE memberships SET ended = ? WHERE chat = ? AND account = ?",
        params![int(time.0), chat.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Sets [`MembershipRow::lacks_line`].
pub(crate) fn set_lacks_line(
    db: &Connection,
    chat: &RoomId,
    account: &AccountId,
    lacks_line: bool,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE memberships SET lacks_line = ? WHERE chat = ? AND account = ?",
        params![lacks_line, chat.as_bytes(), account.as_bytes()],
    )?;
    Ok(())
}

/// Sets [`MembershipRow::may_return`] for an account that is out, or for all of them.
pub(crate) fn set_may_return(
    db: &Connection,
    chat: &RoomId,
    account: Option<&AccountId>,
    may_return: bool,
) -> Result<(), VaultError> {
    db.run(
        "UPDATE memberships SET may_return = ? WHERE chat = ? AND account = coalesce(?, account) AND state <> 1",
        params![may_return, chat.as_bytes(), account.map(|account| account.as_bytes().as_slice())],
    )?;
    Ok(())
}

/// Corrects the decisions that this device has dated while its clock was far ahead. They would outweigh all later ones.
pub(crate) fn clamp(db: &Connection, now: Millis) -> Result<(), VaultError> {
    db.run(
        "UPDATE memberships SET time = ?1, ended = min(ended, ?1) WHERE time > ?2",
        params![int(now.0), int(now.after(2 * MAX_HUB_AHEAD_MS).0)],
    )?;
    Ok(())
}

/// Forgets the decision about an account, or all decisions about a group.
pub(crate) fn forget(db: &Connection, chat: &RoomId, account: Option<&AccountId>) -> Result<(), VaultError> {
    db.run(
        "DELETE FROM memberships WHERE chat = ? AND account = coalesce(?, account)",
        params![chat.as_bytes(), account.map(|account| account.as_bytes().as_slice())],
    )?;
    Ok(())
}

/// Checks whether an account was removed from a group, or has left it.
pub(crate) fn is_out(db: &Connection, chat: &RoomId, account: &AccountId) -> Result<bool, VaultError> {
    Ok(of(db, chat, account)?.is_out())
}

/// Checks whether an account belongs to the group of `room`: it is in the current room or awaited there, and is not out.
pub(crate) fn belongs(db: &Connection, room: &RoomRow, account: &AccountId) -> Result<bool, VaultError> {
    Ok(awaited_members::find(db, &room.chat, account)?.is_some()
        || members::find(db, &room.current, account)?.is_some() && !is_out(db, &room.chat, account)?)
}

/// Returns all rooms of the groups in which an account is no longer a member.
pub(crate) fn rooms_left_by(db: &Connection, account: &AccountId) -> Result<Vec<RoomId>, VaultError> {
    db.all(
        "SELECT r.room AS room FROM rooms r CROSS JOIN memberships m ON m.chat = coalesce(r.chat, r.room) WHERE m.account = ? AND m.state <> 1",
        params![account.as_bytes()],
        |row| id(row, "room", RoomId::from_slice),
    )
}
