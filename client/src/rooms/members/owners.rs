//! The owners of a group: who is gone, and the end of a founder's time as an owner. Nobody gains a role here.

use posthouse_spec::RoomId;
use posthouse_spec::room::Role;
use posthouse_spec::room::RoomContext;
use posthouse_spec::{AccountId, Domain, Epoch};
use rusqlite::Connection;

use crate::error::{ClientError, VaultError};
use crate::model::room_change::{ChangeState, RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::succession_rules;
use crate::rooms::repair::desync;
use crate::vault::people::{deleted_accounts, suspensions};
use crate::vault::rooms::changes::ChangeRow;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::teams::Tie;
use crate::vault::rooms::{
    awaited_members, changes, contexts, members, memberships, room, successors, teams,
};

/// Minimum time between two attempts to step down, milliseconds.
const RETRY_AFTER_MS: u64 = 5_000;

/// Returns the roles and rules of a room as people have decided them. A founder who only acts as an owner has their former role, so that
/// the next move does not make them one for good.
pub(crate) fn decided_context(db: &Connection, room: &RoomId) -> Result<Option<RoomContext>, VaultError> {
    let Some(context) = contexts::newest(db, room)? else { return Ok(None) };
    as_decided(db, room, context).map(Some)
}

/// Does the same for any context of the room.
pub(crate) fn as_decided(
    db: &Connection,
    room: &RoomId,
    context: RoomContext,
) -> Result<RoomContext, VaultError> {
    Ok(match successors::find(db, room)?.filter(|succession| succession.is_acting) {
        Some(Succession { founder, role, .. }) => {
            succession_rules::without_acting_owner(context, founder, role)
        }
        None => context,
    })
}

/// Checks whether an account owns a room, and does not only act as an owner.
pub(crate) fn is_owner(db: &Connection, room: &RoomId, account: &AccountId) -> Result<bool, VaultError> {
    Ok(decided_context(db, room)?.is_some_and(|context| context.role(account) == Role::Owner))
}

/// Checks whether an account is a plain member who acts as an owner of a successor.
pub(crate) fn is_acting_member(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let succession = successors::find(db, room)?;
    Ok(succession
        .is_some_and(|found| found.is_acting && found.founder == *account && found.role == Role::Member))
}

/// Notes that the founder of a successor has stepped down. From now on, only a person can make them an owner.
pub(crate) fn after_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    context: &RoomContext,
) -> Result<(), ClientError> {
    if let Some(succession) =
        successors::find(tx.vault.db()?, &room.room)?.filter(|succession| succession.is_acting)
        && context.role(&succession.founder) != Role::Owner
    {
        let now = tx.now;
        successors::put(
            tx.vault.db()?,
            &room.room,
            &Succession { is_acting: false, ..succession },
            Some(now),
        )?;
    }
    Ok(())
}

/// Checks whether a member is deleted, suspended, or out of the team with which they came.
pub(crate) fn is_gone(db: &Connection, room: &RoomRow, account: &AccountId) -> Result<bool, VaultError> {
    let home = members::find(db, &room.room, account)?.map(|member| member.home);
    Ok(deleted_accounts::find(db, account)?.is_some()
        || suspensions::relay(db, account)?.is_some_and(|relay| home.is_none_or(|home| home == relay))
        || teams::member(db, &room.chat, account, Tie::Left)?.is_some())
}

/// Checks whether all owners of a room are gone, so that a member may take it over.
pub(crate) fn are_gone(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    let Some(context) = decided_context(db, &room.room)? else { return Ok(false) };
    for owner in context.owners.iter() {
        if !is_gone(db, room, owner)? && memberships::belongs(db, room, owner)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Checks whether the founder of a successor is removed or deleted, and has not invited an owner. Nobody else in that room can invite one,
/// or remove the founder.
pub(crate) fn is_orphaned(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    let Some(context) = contexts::newest(db, &room.current)? else { return Ok(false) };
    let mut is_awaited = false;
    for owner in context.owners.iter() {
        if deleted_accounts::find(db, owner)?.is_some() {
            continue;
        }
        if awaited_members::find(db, &room.chat, owner)?.is_some() {
            is_awaited = true;
        } else if memberships::belongs(db, room, owner)? {
            return Ok(false);
        }
    }
    Ok(is_awaited)
}

/// Checks whether a member, who is now at the relay `at`, has left the organisation for which they are in a group: its team, or
/// its relay while suspended.
pub(crate) fn has_left(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    at: &Domain,
) -> Result<bool, VaultError> {
    let home = members::find(tx.vault.db()?, &room.room, account)?.map(|member| member.home);
    if home.as_ref() == Some(at) {
        // They have not moved, or were readmitted.
        return Ok(false);
    }
    let awaited = awaited_members::find(tx.vault.db()?, &room.chat, account)?;
    let home = home.or(awaited.map(|awaited| awaited.home));
    // With another home in the group, they were readmitted after the suspension.
    let was_suspended = suspensions::relay(tx.vault.db()?, account)?
        .is_some_and(|relay| relay != *at && home.is_none_or(|home| home == relay));
    Ok(was_suspended
        || teams::members(tx.vault.db()?, &room.chat)?.get(account).is_some_and(|member| {
            member.team.0 != *at && matches!(member.tie, Tie::Confirmed | Tie::Vouched | Tie::Left)
        }))
}

/// Returns to this account's former role in the successors that it has founded. A room needs an owner, so its founder is one until
/// everybody within reach is invited, and an owner is among them.
pub(crate) fn step_down(tx: &mut ClientTx<'_>) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    for (id, succession) in successors::founded_below_owner(tx.vault.db()?, &own)? {
        let Succession { role, previous, is_acting, .. } = succession;
        let is_own =
            |room: &RoomRow| room.is_current() && room.state == RoomState::Active && room.first_epoch.0 == 0;
        if room::by_id(tx.vault.db()?, &id)?.filter(is_own).is_none() || !desync::check(tx, &id)? {
            continue;
        }
        let Some(former) = decided_context(tx.vault.db()?, &previous)? else { continue };
        // The previous room may have got other owners since.
        let founded = contexts::at(tx.vault.db()?, &id, Epoch(0))?.filter(|_| is_acting);
        let (state, _) = tx.vault.room(&id)?;
        let is_other_owner = |account: &AccountId| {
            let was_owner =
                founded.iter().chain([&former]).any(|context| context.role(account) == Role::Owner);
            *account != own && was_owner && state.context().role(account) == Role::Owner
        };
        let leaves: Vec<u32> = state
            .members()
            .iter()
            .filter(|leaf| is_other_owner(&leaf.member.account))
            .map(|leaf| leaf.member.leaf)
            .collect();
        // Earlier versions did not step down. An owner who has joined their successor has agreed to that.
        let is_agreed = !is_acting && leaves.iter().any(|leaf| state.has_acted(*leaf));
        let is_owner = state.context().role(&own) == Role::Owner;

        if !is_owner || leaves.is_empty() || is_agreed {
            continue;
        }
        let change = RoomChange::Role { member: Who::Account(own), role };
        let all = changes::of_room(tx.vault.db()?, &id)?;
        let is_open = |state| matches!(state, ChangeState::Waiting | ChangeState::Deciding);
        let is_inviting = all.iter().any(|row| row.carried && is_open(row.state) && row.due <= tx.now);
        // A repeated transfer may have left no other owner in the room for a while.
        let is_over = |row: &ChangeRow| {
            row.state == ChangeState::Refused && row.created.after(RETRY_AFTER_MS) <= tx.now
        };
        if !is_inviting && all.iter().all(|row| row.change != change || is_over(row)) {
            changes::insert(tx.vault.db()?, &id, &change, Some(&own), tx.now)?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Checks whether all owners of a room are deleted. Then only a person may found a successor, because its founder stays an owner.
pub(crate) fn are_deleted(db: &Connection, room: &RoomRow) -> Result<bool, VaultError> {
    for owner in contexts::newest(db, &room.room)?
        .iter()
        .flat_map(|context| context.owners.to_vec())
        .collect::<Vec<_>>()
    {
        if deleted_accounts::find(db, &owner)?.is_none() {
            return Ok(false);
        }
    }
    Ok(true)
}
