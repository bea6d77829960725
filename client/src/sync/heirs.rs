//! Replaces owners who are gone: another owner removes them, or else an heir continues the group in a successor.

use std::collections::BTreeSet;

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Millis};

use super::emitter::Emitter;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::model::room_change::{RoomChange, Who};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::ownerless::Ownerless;
use crate::rooms::team_changes::Lists;
use crate::rooms::{desync, ownerless, successor, team_changes};
use crate::vault::db::sql::SqliteConnection;
use crate::vault::people::requests::RequestRow;
use crate::vault::people::{deleted_accounts, requests};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::teams::Tie;
use crate::vault::rooms::{changes, contexts, members, room, teams};

/// Time that each heir has before the next one acts, milliseconds. They may be offline, or have an earlier version.
const TURN_MS: u64 = 60 * 60 * 1_000;

/// Acts in all such groups. Returns the time at which it is this account's turn in another one.
pub(super) async fn process(
    context: &Context,
    emitter: &Emitter,
    lists: &Lists,
) -> Result<Option<Millis>, ClientError> {
    let rooms = members::rooms_of_gone_owners(context.vault.read().await?.db()?).await?;
    // The mailbox may have the invitation of another heir.
    if rooms.is_empty() || !context.signals.is_caught_up() {
        return Ok(None);
    }
    let (mut tx, mut turns) = (ClientTx::begin(context).await?, Vec::new());
    let (own, now) = (context.owner.account.id(), tx.now);
    for id in rooms {
        let Some(room) = room::by_id(tx.vault.db()?, &id).await?.filter(RoomRow::is_current) else {
            continue;
        };
        if ownerless::gone_since(tx.vault.db()?, &room, &own).await?.is_some()
            || is_uncertain(tx.vault.db()?, &room, lists).await?
            || !desync::check(&mut tx, &id).await?
        {
            continue;
        }
        let Some(group) = ownerless::find(tx.vault.db()?, &room, &id, now).await? else {
            remove_gone_owners(&mut tx, &room).await?;
            continue;
        };
        let turn = own_turn(&mut tx, &room, &group).await?;
        if turn > now {
            turns.push(turn);
        } else if !is_invited(&mut tx, &room).await? {
            successor::found(&mut tx, &room).await?;
        }
    }
    let (events, work) = tx.commit().await?;
    if work {
        context.signals.want_work();
    }
    emitter.emit_all(events).await;
    Ok(turns.into_iter().min())
}

/// Checks whether an owner has left a team only by an old list, or together with most members. They may be back.
async fn is_uncertain(db: &mut SqliteConnection, room: &RoomRow, lists: &Lists) -> Result<bool, VaultError> {
    let (Some(rule), Some(context)) =
        (teams::rule(db, &room.chat).await?, contexts::newest(db, &room.room).await?)
    else {
        return Ok(false);
    };
    let ties = teams::members(db, &room.chat).await?;
    let is_on_hold = team_changes::is_on_hold(&ties, lists.asked);
    for owner in context.owners.iter() {
        if ties.get(owner).is_some_and(|member| {
            member.tie == Tie::Left && (is_on_hold || !lists.covers(&rule, &member.team))
        }) && deleted_accounts::find(db, owner).await?.is_none()
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Checks whether an invitation to a successor is still to be judged.
async fn is_invited(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, VaultError> {
    let offers = requests::offers(tx.vault.db()?, &room.room).await?;
    let is_open = |request: &RequestRow| {
        request.continues == Some(room.room)
            && request.reason.is_none()
            && offers.iter().all(|(offer, _)| offer.room != request.room)
    };
    Ok(requests::to_successors(tx.vault.db()?).await?.iter().any(is_open))
}

/// Returns when this account continues a group. Admins come in the order of their appointment, and members in that of their leaves.
async fn own_turn(tx: &mut ClientTx<'_>, room: &RoomRow, group: &Ownerless) -> Result<Millis, ClientError> {
    let own = tx.owner.account.id();
    let (role, before) = match group.admins.iter().position(|admin| *admin == own) {
        Some(place) => (Role::Admin, place),
        None => {
            let leaves = tx.vault.room(&room.room)?.0.members();
            let earlier: BTreeSet<AccountId> =
                leaves.iter().map(|leaf| leaf.member.account).take_while(|account| *account != own).collect();
            // A provider may be filling a team again, member by member.
            let mut before = usize::from(group.may_return);
            for account in earlier {
                before += usize::from(ownerless::gone_since(tx.vault.db()?, room, &account).await?.is_none());
            }
            (Role::Member, before)
        }
    };
    let open = group.open_to(role);
    Ok(if before == 0 { open } else { open.max(group.since).after(before as u64 * TURN_MS) })
}

/// Removes the other owners who are gone, if this account is an owner. Their role has to end first.
async fn remove_gone_owners(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let owners = tx.vault.room(&room.room)?.0.context().owners.to_vec();
    if !owners.contains(&tx.owner.account.id()) {
        return Ok(());
    }
    let busy = changes::busy_accounts(tx.vault.db()?, &room.room, tx.now).await?;
    for owner in owners {
        if busy.contains(&owner)
            || ownerless::gone_since(tx.vault.db()?, room, &owner).await?.is_none()
            || members::find(tx.vault.db()?, &room.room, &owner).await?.is_none()
        {
            continue;
        }
        let member = Who::Account(owner);
        for change in
            [RoomChange::Role { member: member.clone(), role: Role::Member }, RoomChange::Remove { member }]
        {
            changes::insert(tx.vault.db()?, &room.room, &change, Some(&owner), tx.now).await?;
        }
        tx.work = true;
    }
    Ok(())
}
