//! People who have moved their account while an organisation's relay had suspended it (spec/directory.md, "Leavers"). Its groups stay
//! with the organisation, so such a person founds no successor, and waits for an admin like any other member.

use posthouse_spec::policy::{Change, Member};
use posthouse_spec::{AccountId, Domain, RoomId};

use super::client_tx::ClientTx;
use super::{owners, refused_offers, team_rule};
use crate::context::Context;
use crate::error::ClientError;
use crate::identity::verification;
use crate::model::room_summary::RoomState;
use crate::vault::people::{requests, suspensions};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{members, teams};

/// Forgets a suspension if the relay says that it has ended. The account's own client hears the same, and then acts as a member.
pub(crate) async fn refresh(
    context: &Context,
    account: &AccountId,
    relay: &Domain,
) -> Result<(), ClientError> {
    if verification::is_suspended_at(context, account, relay).await? == Some(false) {
        let mut tx = context.vault.begin().await?;
        suspensions::set(tx.db()?, account, relay, false).await?;
        tx.commit().await?;
    }
    Ok(())
}

/// Checks whether the owner of a leaf has left the organisation, in the current room or in the `previous` one that their successor
/// continues. A readmission to a later room must not bring that successor into force.
pub(super) async fn has_left(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    leaf: &Member,
) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    let then = members::find(db, previous, &leaf.account).await?.map(|member| member.home);
    let suspended = suspensions::relay(db, &leaf.account).await?.filter(|relay| *relay != leaf.home);
    Ok(suspended.is_some() && suspended == then
        || owners::has_left(tx, current, &leaf.account, &leaf.home).await?)
}

/// Returns the relay that has suspended the inviter of a successor, if the user is not to be asked about it. They are if this device is
/// not in the group either, because then no admin may be left.
pub(super) async fn suspension_of(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    previous: &RoomId,
    inviter: &Member,
) -> Result<Option<Domain>, ClientError> {
    let relay =
        suspensions::relay(tx.vault.db()?, &inviter.account).await?.filter(|relay| *relay != inviter.home);
    let is_held = relay.is_some()
        && current.state != RoomState::Broken
        && has_left(tx, current, previous, inviter).await?;
    Ok(relay.filter(|_| is_held))
}

/// Handles a commit that gives members leaves at their new home. A leaver's earlier successors must not come into force with the
/// readmission, and somebody who has left a team's relay counts as added by hand if the committer `is_admin`.
pub(super) async fn after_commit(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    change: &Change,
    is_admin: bool,
) -> Result<(), ClientError> {
    for gone in &change.removes {
        let account = &gone.account;
        let Some(added) =
            change.adds.iter().find(|added| added.account == *account && added.home != gone.home)
        else {
            continue;
        };
        let db = tx.vault.db()?;
        if is_admin
            && teams::members(db, &room.chat)
                .await?
                .get(account)
                .is_some_and(|member| member.team.0 != added.home)
        {
            team_rule::came(tx, room, &[*account]).await?;
        }
        if suspensions::relay(tx.vault.db()?, account).await?.as_ref() == Some(&gone.home) {
            for request in requests::to_successors(tx.vault.db()?).await? {
                if request.account == *account && request.continues == Some(room.room) {
                    refused_offers::refuse(tx, &request.room).await?;
                }
            }
        }
    }
    Ok(())
}

/// Checks whether any of a successor's leaves belongs to somebody else who has left the organisation. Only an admin can readmit them.
pub(super) async fn are_among(
    tx: &mut ClientTx<'_>,
    current: &RoomRow,
    leaves: Vec<Member>,
) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    for leaf in leaves {
        if leaf.account != own && owners::has_left(tx, current, &leaf.account, &leaf.home).await? {
            return Ok(true);
        }
    }
    Ok(false)
}
