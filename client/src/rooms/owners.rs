//! The owners of a group: who is gone, and the end of a founder's time as an owner. Nobody gains a role here.

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Domain};

use super::client_tx::ClientTx;
use super::team_changes::Lists;
use super::{desync, removals, room_events, team_changes};
use crate::error::{ClientError, VaultError};
use crate::model::moving::ChatNotice;
use crate::model::room_change::{ChangeState, RoomChange, Who};
use crate::model::room_summary::RoomState;
use crate::vault::db::sql::SqliteConnection;
use crate::vault::messages::system_messages;
use crate::vault::people::{deleted_accounts, suspensions};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::teams::Tie;
use crate::vault::rooms::{changes, contexts, members, room, successors, teams};

/// Checks whether a member is deleted, suspended, or out of the team with which they came.
pub(crate) async fn is_gone(
    db: &mut SqliteConnection,
    room: &RoomRow,
    account: &AccountId,
) -> Result<bool, VaultError> {
    let home = members::find(db, &room.room, account).await?.map(|member| member.home);
    Ok(deleted_accounts::find(db, account).await?.is_some()
        || suspensions::relay(db, account).await?.is_some_and(|relay| home.is_none_or(|home| home == relay))
        || teams::member(db, &room.chat, account, Tie::Left).await?.is_some())
}

/// Checks whether all owners of a room are gone, so that a member may take it over.
pub(crate) async fn are_gone(db: &mut SqliteConnection, room: &RoomRow) -> Result<bool, VaultError> {
    let Some(context) = contexts::newest(db, &room.room).await? else { return Ok(false) };
    for owner in context.owners.iter() {
        if !is_gone(db, room, owner).await? && removals::belongs(db, room, owner).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Checks whether a member, who is now at the relay `at`, has left the organisation of a group: its team, or its relay while suspended.
pub(crate) async fn has_left(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
    at: &Domain,
) -> Result<bool, VaultError> {
    let is_ours = |relay: &Domain| *relay == room.hub || *relay == tx.owner.alias.domain;
    let was_suspended = suspensions::relay(tx.vault.db()?, account)
        .await?
        .is_some_and(|relay| relay != *at && is_ours(&relay));
    Ok(was_suspended
        || teams::members(tx.vault.db()?, &room.chat).await?.get(account).is_some_and(|member| {
            member.team.0 != *at && matches!(member.tie, Tie::Confirmed | Tie::Vouched | Tie::Left)
        }))
}

/// Removes the owners who are gone for good, if this account is another owner. If there is no other one, says so in the chat.
pub(crate) async fn replace_gone(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    lists: &Lists,
) -> Result<(), ClientError> {
    let (own, owners) = (tx.owner.account.id(), tx.vault.room(&room.room)?.0.context().owners.to_vec());
    let mut gone = Vec::new();
    for owner in &owners {
        if deleted_accounts::find(tx.vault.db()?, owner).await?.is_some()
            || team_changes::has_surely_left(tx, room, owner, lists).await?
        {
            gone.push(*owner);
        }
    }
    if gone.len() == owners.len() && !system_messages::is_told_ownerless(tx.vault.db()?, &room.chat).await? {
        room_events::put_notice(tx, &room.room, ChatNotice::Ownerless).await?;
    }
    if !owners.contains(&own) || is_gone(tx.vault.db()?, room, &own).await? {
        return Ok(());
    }
    let busy = changes::busy_accounts(tx.vault.db()?, &room.room, tx.now).await?;
    for owner in gone {
        if !busy.contains(&owner) && members::find(tx.vault.db()?, &room.room, &owner).await?.is_some() {
            // Their role has to end first.
            let member = Who::Account(owner);
            for change in [
                RoomChange::Role { member: member.clone(), role: Role::Member },
                RoomChange::Remove { member },
            ] {
                changes::insert(tx.vault.db()?, &room.room, &change, Some(&owner), tx.now).await?;
            }
            tx.work = true;
        }
    }
    Ok(())
}

/// Returns to this account's former role in the successors that it has founded. A room needs an owner, so its founder is one until
/// everybody within reach is invited, and an owner is among them.
pub(crate) async fn step_down(tx: &mut ClientTx<'_>) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    for (id, succession) in successors::founded_below_owner(tx.vault.db()?, &own).await? {
        let Succession { role, previous, is_acting, .. } = succession;
        let is_own =
            |room: &RoomRow| room.is_current() && room.state == RoomState::Active && room.first_epoch.0 == 0;
        if room::by_id(tx.vault.db()?, &id).await?.filter(is_own).is_none() || !desync::check(tx, &id).await?
        {
            continue;
        }
        let Some(former) = contexts::newest(tx.vault.db()?, &previous).await? else { continue };
        let (state, _) = tx.vault.room(&id)?;
        let is_other_owner = |account: &AccountId| {
            *account != own && former.role(account).min(state.context().role(account)) == Role::Owner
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
        if is_acting && !is_owner {
            let now = tx.now;
            successors::put(tx.vault.db()?, &id, &Succession { is_acting: false, ..succession }, Some(now))
                .await?;
        }
        if !is_owner || leaves.is_empty() || is_agreed {
            continue;
        }
        let change = RoomChange::Role { member: Who::Account(own), role };
        let all = changes::of_room(tx.vault.db()?, &id).await?;
        let is_open = |state| matches!(state, ChangeState::Waiting | ChangeState::Deciding);
        let is_inviting = all.iter().any(|row| row.carried && is_open(row.state) && row.due <= tx.now);
        if !is_inviting && all.iter().all(|row| row.change != change) {
            changes::insert(tx.vault.db()?, &id, &change, Some(&own), tx.now).await?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Checks whether all owners of a room are deleted. Then only a person may found a successor, because its founder stays an owner.
pub(crate) async fn are_deleted(db: &mut SqliteConnection, room: &RoomRow) -> Result<bool, VaultError> {
    for owner in contexts::newest(db, &room.room)
        .await?
        .iter()
        .flat_map(|context| context.owners.to_vec())
        .collect::<Vec<_>>()
    {
        if deleted_accounts::find(db, &owner).await?.is_none() {
            return Ok(false);
        }
    }
    Ok(true)
}
