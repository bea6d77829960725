//! People who have moved their account while an organisation's relay had suspended it (spec/directory.md, "Leavers"). Its groups stay
//! with the organisation, so such a person founds no successor, and waits for an admin like any other member.

use std::collections::BTreeMap;

use posthouse_spec::policy::{Change, Committer, Member};
use posthouse_spec::room::{Role, RoomContext};
use posthouse_spec::{AccountId, Domain, RoomId};
use rusqlite::Connection;

use super::refused_offers;
use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::identity::verification;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::teams::team_rule;
use crate::vault::delivery::sent_counts;
use crate::vault::people::requests::RequestRow;
use crate::vault::people::{contacts, requests, suspensions};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::teams::Tie;
use crate::vault::rooms::{awaited_members, members, teams};

/// Forgets a suspension if the relay says that it has ended. The account's own client hears the same, and then acts as a member.
pub(crate) async fn refresh(
    context: &Context,
    account: &AccountId,
    relay: &Domain,
) -> Result<(), ClientError> {
    if verification::is_suspended_at(context, account, relay).await? == Some(false) {
        let mut tx = context.vault.begin().await?;
        suspensions::set(tx.db()?, account, relay, false)?;
        tx.commit().await?;
    }
    Ok(())
}

/// Asks the former relay of somebody whose offer is open. That relay may have been down when this device learned of their move.
pub(crate) async fn check_offer(context: &Context, request: &RequestRow) -> Result<(), ClientError> {
    let (mut reader, account) = (context.vault.read().await?, &request.account);
    let Some(previous) = request.continues else { return Ok(()) };
    let db = reader.db()?;
    let home = members::find(db, &previous, account)?.map(|member| member.home);
    let Some(home) = home.filter(|home| *home != request.alias.domain) else { return Ok(()) };
    if suspensions::relay(db, account)?.is_some()
        || requests::offers(db, &previous)?.iter().all(|(offer, _)| offer.room != request.room)
    {
        return Ok(());
    }
    drop(reader);
    if verification::is_suspended_at(context, account, &home).await? == Some(true) {
        let mut tx = context.vault.begin().await?;
        note_suspension(tx.db()?, &previous, account, &home)?;
        tx.commit().await?;
    }
    Ok(())
}

/// Stores a suspension of a member who is known to have moved already, and ends their right to the group's lost messages.
pub(crate) fn note_suspension(
    db: &Connection,
    room: &RoomId,
    account: &AccountId,
    relay: &Domain,
) -> Result<(), VaultError> {
    suspensions::set(db, account, relay, true)?;
    match contacts::by_account(db, account)? {
        Some(contact) => sent_counts::remove_audience(db, Some(room), &contact.account),
        None => Ok(()),
    }
}

/// Checks whether the owner of a leaf has left the organisation, in the current room or in the `previous` one that their successor
/// continues. A readmission to a later room must not bring that successor into force.
pub(crate) fn has_left(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    leaf: &Member,
) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    let then = members::find(db, previous, &leaf.account)?.map(|member| member.home);
    let suspended = suspensions::relay(db, &leaf.account)?.filter(|relay| *relay != leaf.home);
    Ok(suspended.is_some() && suspended == then || owners::has_left(tx, current, &leaf.account, &leaf.home)?)
}

/// Returns the relay that has suspended the inviter of a successor, if the user is not to be asked about it. They are if this device is
/// not in the group either, because then no admin may be left.
pub(crate) fn suspension_of(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    inviter: &Member,
) -> Result<Option<Domain>, ClientError> {
    let relay = suspensions::relay(tx.vault.db()?, &inviter.account)?.filter(|relay| *relay != inviter.home);
    let is_held =
        relay.is_some() && current.state != RoomState::Broken && has_left(tx, current, previous, inviter)?;
    Ok(relay.filter(|_| is_held))
}

/// Handles a commit that gives members leaves at their new home. A leaver's earlier successors must not come into force with the
/// readmission. `before` has the roles by which the commit was made.
pub(crate) fn after_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    change: &Change,
    before: &RoomContext,
) -> Result<(), ClientError> {
    let mut moved = BTreeMap::new();
    for added in &change.adds {
        let (account, db) = (&added.account, tx.vault.db()?);
        let former = match change.removes.iter().find(|gone| gone.account == *account) {
            Some(gone) => Some(gone.home.clone()),
            None if room.is_current() => awaited_members::find(db, &room.chat, account)?.map(|it| it.home),
            None => None,
        };
        let Some(former) = former.filter(|former| *former != added.home) else { continue };
        if moved.insert(*account, added.home.clone()).is_none()
            && suspensions::relay(db, account)? == Some(former)
        {
            for request in requests::to_successors(db)? {
                if request.account == *account && request.continues == Some(room.room) {
                    refused_offers::refuse(tx, &request.room)?;
                }
            }
        }
    }
    if let Committer::Member(by) = &change.committer
        && !moved.is_empty()
        && owners::as_decided(tx.vault.db()?, &room.room, before.clone())?.role(&by.account) >= Role::Admin
    {
        untie(tx, room, &by.account, moved)?;
    }
    Ok(())
}

/// Handles the members whom an admin's successor has at a new home. This device has not seen the commit that has added them.
pub(crate) fn after_switch(
    tx: &mut ClientTx<'_>,
    from: &RoomRow,
    to: &RoomRow,
    admin: &AccountId,
) -> Result<(), ClientError> {
    let (db, mut moved) = (tx.vault.db()?, BTreeMap::new());
    for member in members::list(db, &to.room)?.into_iter().map(|member| member.row) {
        if members::find(db, &from.room, &member.account)?.is_some_and(|then| then.home != member.home) {
            moved.insert(member.account, member.home);
        }
    }
    untie(tx, to, admin, moved)
}

/// Counts those who have left a team's relay as added by hand, because an admin has readmitted them at their new homes.
fn untie(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    admin: &AccountId,
    homes: BTreeMap<AccountId, Domain>,
) -> Result<(), ClientError> {
    let mut ties = teams::members(tx.vault.db()?, &room.chat)?;
    ties.retain(|account, member| {
        account != admin
            && member.tie != Tie::Excluded
            && homes.get(account).is_some_and(|home| *home != member.team.0)
    });
    team_rule::came(tx, room, &Vec::from_iter(ties.into_keys()))
}

/// Checks whether any of a successor's leaves belongs to somebody else who has left the organisation. Only an admin can readmit them.
pub(crate) fn are_among(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    leaves: Vec<Member>,
) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    for leaf in leaves {
        if leaf.account != own && owners::has_left(tx, current, &leaf.account, &leaf.home)? {
            return Ok(true);
        }
    }
    Ok(false)
}
