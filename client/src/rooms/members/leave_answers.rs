//! Carries out a leave that a move has missed. The person who has left is invited to the successor, and answers with a leave claim.

use std::iter::once;

use posthouse_crypto::room::Outline;
use posthouse_spec::card::Card;
use posthouse_spec::cbor::List;
use posthouse_spec::limits::MAX_DEVICES;
use posthouse_spec::room::{LeaveClaim, MembershipState};
use posthouse_spec::{Millis, PublicKey, RoomId, Signed};

use super::welcome::Ended;
use super::{devices, leaving, welcome};
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::moving::moved_accounts;
use crate::rooms::teams::team_rule;
use crate::vault::people::requests;
use crate::vault::people::requests::RequestRow;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{memberships, room, successors};

/// Number of members who get the answer to an invitation. Any of them can commit it.
const ANSWERED_MEMBERS: usize = 4;

/// Answers the invitation to a successor of a room that the user has left, with a leave claim for the new leaves. The inviter may have
/// missed the leave, and may lack the right to remove anybody.
pub(crate) fn send(tx: &mut ClientTx<'_>, request: &RequestRow) -> Result<(), ClientError> {
    let (db, account) = (tx.vault.db()?, tx.owner.account.id());
    let Some(welcome) = requests::welcome(db, &request.room)? else { return Ok(()) };
    let Some(Ended { previous, current, left }) = welcome::ended_membership(db, &welcome, &account)? else {
        return Ok(());
    };
    let Ok(room) = Outline::read(&welcome.group_info) else { return Ok(()) };
    // Only a device that was in the former room can check the claim, and the inviter may have come later.
    let mut former = team_rule::homes(db, &current)?;
    former.remove(&account);
    let members =
        once(request.account).chain(room.accounts()).filter(|member| former.remove(member).is_some());
    let members: Vec<_> = members.take(ANSWERED_MEMBERS).collect();

    let mut leaves: Vec<_> = room.claims_of(&account).iter().map(|claim| claim.leaf_key).collect();
    // A leaf that has left shows the members which membership has ended.
    leaves.extend(leaving::unconfirmed_leaves(tx, &previous).first().filter(|_| leaves.len() < MAX_DEVICES));
    let leaves = List::new(leaves).unwrap_or_default();
    let claim = LeaveClaim { room: request.room, account, leaves, home: None, left: Some(left) };
    let card = Card::Readmit(tx.owner.device.sign(&claim));
    for member in members {
        if let Some(member) = tx.account_of(&member)? {
            moved_accounts::queue_card(tx.vault.db()?, &member, member.home(), &card)?;
            tx.work = true;
        }
    }
    Ok(())
}

/// Processes the answer to an invitation. It does not count if somebody has added or removed the person since the leave.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    signed: &Signed<LeaveClaim>,
    received: Millis,
) -> Result<(), ClientError> {
    let Ok(LeaveClaim { room, account, leaves, home: None, left: Some(left) }) = signed.peek() else {
        return Ok(());
    };
    let db = tx.vault.db()?;
    let Some(mut room) = room::by_id(db, &room)?.filter(RoomRow::is_group) else { return Ok(()) };
    let (known, mut former) =
        (memberships::of(db, &room.chat, &account)?, successors::former_rooms(db, &room.chat)?);
    former.retain(|former| *former != room.room);
    // A time in the future would outweigh later decisions.
    let left = left.min(received);
    let Ok((state, _)) = tx.vault.room(&room.room) else { return Ok(()) };
    if state.check_leave(signed).is_err() {
        return Ok(());
    }
    let signer = state.members().into_iter().find(|leaf| PublicKey::from(leaf.member.device) == signed.kid());
    let Some(signer) = signer.map(|leaf| leaf.member).filter(|signer| !state.has_acted(signer.leaf)) else {
        return Ok(());
    };
    // Nobody removes a revoked device from a former room.
    if !room.is_current() && !devices::is_active(tx, &account, &signer.device)? {
        return Ok(());
    }
    // Of several devices, the one that answers may not know that another one has joined again.
    let has_left_in = |former: &RoomId| {
        tx.vault.room(former).is_ok_and(|(state, _)| {
            state.leaves().iter().any(|leaf| {
                leaf.member.account == account
                    && (leaves.contains(&leaf.claim.leaf_key)
                        || leaves.len() == 1 && state.has_acted(leaf.member.leaf))
            })
        })
    };
    let counts = match known.membership.state {
        MembershipState::Added => known.membership.time <= left && former.iter().any(has_left_in),
        state => state == MembershipState::Left,
    };
    if counts {
        leaving::take(tx, &mut room, &account, signed.clone(), left)?;
    }
    Ok(())
}
