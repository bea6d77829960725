//! Processes evidence that a room's hub has signed two decisions for one epoch. Then members may be
//! in different rooms without knowing it, so nothing more is sent there.

use posthouse_spec::RoomId;
use posthouse_spec::client::delivery::ContradictionDelivery;
use posthouse_spec::room::Decision;

use super::decisions;
use crate::error::ClientError;
use crate::identity::manifest_chain::SignatureCheck;
use crate::identity::{manifest_chain, verification};
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::{ClientTx, ItemOutcome};
use crate::rooms::repair::desync;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{contexts, lost_states};

/// Processes evidence that the own relay has found. It counts only if the hub signed both
/// decisions.
pub(crate) fn take(
    tx: &mut ClientTx<'_>,
    room: &mut RoomRow,
    told: &ContradictionDelivery,
) -> Result<ItemOutcome, ClientError> {
    // If this device is about to rejoin the room, it would send messages there again.
    let given_up = room.state == RoomState::Broken && !lost_states::is_wanted(tx.vault.db()?, &room.room)?;
    if room.is_over() || given_up {
        return Ok(ItemOutcome::Done);
    }
    let hub = verification::pinned_relay(tx.vault.db()?, &room.hub)?;
    let leader = match contexts::at(tx.vault.db()?, &room.room, room.epoch)? {
        Some(agreed) => agreed.ordering.leader,
        None => tx.vault.room(&room.room)?.0.context().ordering.leader.clone(),
    };
    let Some(hub) = hub.filter(|hub| decisions::is_hub(hub, &leader)) else {
        tx.work = true;
        return Ok(ItemOutcome::Later);
    };
    let mut signed = Vec::with_capacity(2);
    for decided in [&told.followed, &told.other] {
        match manifest_chain::check_decision(tx.vault.db()?, &hub, decided)? {
            SignatureCheck::Holds(decision) => signed.push(*decision),
            SignatureCheck::NeedsManifest => {
                tx.work = true;
                return Ok(ItemOutcome::Later);
            }
            SignatureCheck::Bad(why) => {
                let detail = format!("received invalid evidence against {}: {why}", room.hub);
                tx.notice("bad-evidence", detail, Some(room.room));
                return Ok(ItemOutcome::Done);
            }
        }
    }
    if let [one, other] = &signed[..]
        && contradict(&room.room, one, other)
    {
        let why = format!(
            "{} has confirmed two conflicting changes, so members may see different versions of this chat. \
             No more messages will be sent here; continue in a new chat, at another relay if you can",
            room.hub
        );
        desync::mark_broken(tx, room, &why)?;
    }
    Ok(ItemOutcome::Done)
}

fn contradict(room: &RoomId, one: &Decision, other: &Decision) -> bool {
    let same = |a: &Decision| a.room == *room && a.epoch == one.epoch && a.ballot == one.ballot;
    same(one) && same(other) && one.commit != other.commit
}
