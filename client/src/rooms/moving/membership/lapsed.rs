//! Handles the decisions that lapse because their author has lost the role on the other side of an outage.
//!
//! They cannot count, because only the former hub vouches for their time, and a removed admin may run that hub. But other members
//! have seen them, so the member lists would otherwise differ for good.

use posthouse_spec::room::{Membership, MembershipState, Role, RoomContext};
use posthouse_spec::{AccountId, Millis};

use super::{apply, left_behind, rules};
use crate::error::ClientError;
use crate::model::moving::ChatNotice;
use crate::model::room_change::{ChangeState, RoomChange};
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::moving::{lineage, rights};
use crate::rooms::room_events;
use crate::vault::messages::system_messages;
use crate::vault::people::contacts;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{awaited_members, changes, memberships, room, successors};

/// Asks the user to settle a removal that only a `witness` without the right to remove has stated. The witness sends nothing until then.
pub(super) fn show_dispute(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    witness: &AccountId,
    known: &Membership,
) -> Result<(), ClientError> {
    let db = tx.vault.db()?;
    if room.chat != room.current
        && !system_messages::has_dispute(db, &room.chat, known)?
        && let (Some(witness), _) = contacts::alias_and_standing(db, witness)?
    {
        let notice = ChatNotice::RemovalDisputed { account: known.account, witness };
        room_events::put_notice(tx, &room.current, notice)?;
    }
    Ok(())
}

/// Removes a newcomer to a former room, if this device has taken the right to add from the `adder`. Any other device may only be
/// reading an addition late that has counted.
pub(super) fn remove_newcomer(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    adder: &AccountId,
    (account, time): (AccountId, Millis),
) -> Result<(), ClientError> {
    let Some(context) = rights_in_force(tx, room)? else { return Ok(()) };
    // The commit may only carry over another admin's addition, which must win when this device learns of it.
    let Some(time) = time.0.checked_sub(1).map(Millis) else { return Ok(()) };
    let then = owners::decided_context(tx.vault.db()?, &room.room)?;
    if then.is_none_or(|then| then.role(adder) < then.policy.add)
        || memberships::belongs(tx.vault.db()?, room, &account)?
        || may_add(tx, room, &context, adder)?
        || !has_taken_right(tx, room, adder)?
    {
        return Ok(());
    }
    let (own, removal) =
        (tx.owner.account.id(), Membership { account, state: MembershipState::Removed, time });
    if apply::learn(tx, room, &removal, Some(&own))? {
        apply::show(
            tx,
            room,
            &Membership { state: MembershipState::Added, ..removal.clone() },
            Some(*adder),
        )?;
        apply::show(tx, room, &removal, None)?;
    }
    Ok(())
}

/// Stops awaiting the newcomers whom nobody will invite: the `founder` has not `listed` them, and their adder may no longer add.
pub(super) fn give_up_newcomers(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    founder: &AccountId,
    listed: &[AccountId],
) -> Result<(), ClientError> {
    let awaited = awaited_members::all(tx.vault.db()?, &room.chat)?;
    if awaited.is_empty() || !room.is_current() || !lineage::is_founder(tx, room, founder)? {
        return Ok(());
    }
    let Some(context) = rights_in_force(tx, room)? else { return Ok(()) };
    if context.role(&tx.owner.account.id()) >= Role::Admin {
        return Ok(());
    }
    for account in awaited.iter().filter(|account| !listed.contains(account)) {
        let added = memberships::of(tx.vault.db()?, &room.chat, account)?;
        if let Some(adder) = added.source
            && added.membership.time > Millis(0)
            && rules::may_remove(&context, founder, account)
            && !may_add(tx, room, &context, &adder)?
            && let Some(awaited) = awaited_members::find(tx.vault.db()?, &room.chat, account)?
            && let Some(former) = room::by_id(tx.vault.db()?, &awaited.room)?
        {
            // With the adder as its source, the adder's own device tells the newcomer of the removal.
            let removal = apply::concluded(tx, &room.chat, account, MembershipState::Removed)?;
            apply::learn(tx, room, &removal, Some(&adder))?;
            left_behind::send_card(tx, &former, account, Some(tx.time()))?;
            apply::show(tx, room, &removal, None)?;
            // An admin who has seen the addition may still invite them. Only the former room's founder has to answer their messages.
            if former.first_epoch.0 == 0 {
                let earlier =
                    Membership { time: Millis(added.membership.time.0.saturating_sub(1)), ..removal };
                memberships::put(tx.vault.db()?, &room.chat, &earlier, None)?;
            } else {
                memberships::forget(tx.vault.db()?, &room.chat, Some(account))?;
            }
        }
    }
    Ok(())
}

fn rights_in_force(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<Option<RoomContext>, ClientError> {
    let Some(context) = owners::decided_context(tx.vault.db()?, &room.current)? else {
        return Ok(None);
    };
    rights::repeat::completed(tx, room, context).map(Some)
}

fn may_add(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    context: &RoomContext,
    account: &AccountId,
) -> Result<bool, ClientError> {
    Ok(context.role(account) >= context.policy.add && memberships::belongs(tx.vault.db()?, room, account)?)
}

/// Checks whether this device has removed or demoted an account, or has changed who may add.
fn has_taken_right(tx: &mut ClientTx<'_>, room: &RoomRow, account: &AccountId) -> Result<bool, ClientError> {
    let db = tx.vault.db()?;
    for id in successors::former_rooms(db, &room.chat)?.iter().chain([&room.current]) {
        for state in [ChangeState::Done, ChangeState::Deciding, ChangeState::Waiting] {
            if changes::in_state(db, id, state)?.iter().any(|row| match row.change {
                RoomChange::Remove { .. }
                | RoomChange::Ban { .. }
                | RoomChange::Role { role: Role::Member, .. } => {
                    !row.automatic && row.account == Some(*account)
                }
                RoomChange::Policy { add, .. } => !row.automatic && add > Some(Role::Member),
                _ => false,
            }) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}
