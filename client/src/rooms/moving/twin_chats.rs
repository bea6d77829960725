//! Merges the two chats of a newcomer whom both sides of a partition have added. The newcomer was never in the room from which both
//! rooms descend, so a member of both says which one the group has left (spec/moving.md).

use std::collections::BTreeSet;

use posthouse_spec::room::Role;
use posthouse_spec::{AccountId, Millis, RoomId};

use super::membership::statements;
use super::succession_rules::GroupState;
use super::{lineage, succession_rules, switch};
use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::vault::account::records::{self, Record};
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::successors::Succession;
use crate::vault::rooms::{memberships, room, successors};

/// Processes a member's word that the group of `room` has left some rooms.
pub(crate) fn merge(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    (by, time): (AccountId, Millis),
    former: &[RoomId],
) -> Result<(), ClientError> {
    if !room.is_current() || !room.is_in_use() {
        return Ok(());
    }
    for id in former {
        let db = tx.vault.db()?;
        let is_twin = |twin: &RoomRow| {
            twin.is_current() && !twin.is_over() && twin.chat != room.chat && twin.kind == room.kind
        };
        let Some(twin) = room::by_id(db, id)?.filter(is_twin) else { continue };
        let first = successors::ancestors(db, &room.room)?.pop().unwrap_or(room.room);
        let ours = [vec![first], successors::descent(db, &first)?].concat();
        let theirs = [vec![*id], successors::descent(db, id)?].concat();
        let distance = ours.iter().position(|ancestor| ancestor == id);
        let skipped: Vec<_> = ours.iter().take(distance.unwrap_or(0)).skip(1).copied().collect();
        // Without this check, an admin of two unrelated groups could merge them.
        if successors::wins(&ours, &theirs)
            && let Some(first) = room::by_id(db, &first)?
            && is_backed(tx, &twin, room, &by)?
        {
            let leaves = tx.vault.room(&first.room).map(|(state, _)| state.members()).unwrap_or_default();
            let succession = Succession {
                previous: twin.room,
                hub: first.hub,
                founder: leaves.first().map_or(by, |leaf| leaf.member.account),
                role: successors::rank(&first.room),
                abandoned: false,
                suspended_at: None,
                is_settled: false,
                is_set_aside: false,
                skipped,
                based_on: None,
                is_acting: false,
                keeps_chat: true,
                is_rival: distance.is_none(),
            };
            successors::put(tx.vault.db()?, &first.room, &succession, Some(time))?;
            keep_draft(tx, &twin.chat, &room.chat)?;
            switch::relink(tx, id)?;
        }
    }
    Ok(())
}

/// Checks whether `by` could have moved the twin to `room`. Unless they could have added its members there, nothing may differ.
fn is_backed(
    tx: &mut ClientTx<'_>,
    twin: &RoomRow,
    room: &RoomRow,
    by: &AccountId,
) -> Result<bool, ClientError> {
    let (Some(ours), Some(theirs)) = (lineage::group_state(tx, twin)?, lineage::group_state(tx, room)?)
    else {
        return Ok(false);
    };
    let db = tx.vault.db()?;
    let mut ours = GroupState { context: owners::as_decided(db, &twin.room, ours.context)?, ..ours };
    let awaited = statements::absent(db, twin)?;
    ours.members.extend(awaited.into_iter().filter(|account| theirs.members.contains(account)));
    let may_add = theirs.context.role(by) >= theirs.context.policy.add;
    let role = if may_add { ours.context.role(by) } else { Role::Member };
    Ok(memberships::belongs(db, twin, by)?
        && memberships::belongs(db, room, by)?
        && succession_rules::is_followed(&ours, &theirs, role, &BTreeSet::new()))
}

/// Appends the draft of the chat that disappears to that of the other one.
fn keep_draft(tx: &mut ClientTx<'_>, from: &RoomId, to: &RoomId) -> Result<(), ClientError> {
    let (db, [from, to]) = (tx.vault.db()?, [from, to].map(|chat| format!("draft/{chat}")));
    let text = |record: Option<Record>| serde_json::from_str::<String>(&record?.value?).ok();
    let Some(moved) = text(records::find(db, &from)?) else { return Ok(()) };
    let texts: Vec<_> = text(records::find(db, &to)?).into_iter().chain([moved]).collect();
    // With the earliest possible times, a device that merges late overwrites nothing that the user has typed since.
    records::set(db, &to, serde_json::to_string(&texts.join("\n")).ok(), Millis(1))?;
    Ok(records::set(db, &from, None, Millis(1))?)
}
