//! Closes a group on a device whose backup is from before the end of the membership. No member would ever let that device in.
//!
//! The relay can tell if neither the group nor the account has moved since. Otherwise admins send a card.

use posthouse_spec::{AccountId, Millis};

use super::{left_behind, rules};
use crate::error::ClientError;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::rooms::members::owners;
use crate::rooms::moving::lineage;
use crate::rooms::{closed, room_events};
use crate::vault::account::own_move;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{members, memberships, room};

/// The reason of a room that is closed here.
const ENDED: &str = "your membership ended before this device could join; if you were added again, a member has to come online";

/// Sends a card for each former room in which a former member has a new device.
pub(crate) fn tell_new_devices(tx: &mut ClientTx<'_>, account: &AccountId) -> Result<(), ClientError> {
    for id in members::former_rooms_of(tx.vault.db()?, account)? {
        if let Some(room) = room::by_id(tx.vault.db()?, &id)?
            && let Some(ended) = end_of_membership(tx, &room, account)?
            && let listed = members::devices_since(tx.vault.db()?, &id, room.epoch)?
            && let Some(chain) = tx.account_of(account)?
            && chain.devices().iter().any(|keys| !listed.contains(&keys.device))
        {
            left_behind::queue_card(tx, &id, account, *account, ended)?;
        }
    }
    Ok(())
}

/// Sends a former member who has moved a card for each room from the time of their membership. They must not learn of later rooms.
pub(crate) fn tell_mover(tx: &mut ClientTx<'_>, account: &AccountId) -> Result<(), ClientError> {
    for id in memberships::rooms_left_by(tx.vault.db()?, account)? {
        if let Some(room) = room::by_id(tx.vault.db()?, &id)?
            && let Some(ended) = end_of_membership(tx, &room, account)?
            && room::created(tx.vault.db()?, &id)? <= tx.local_time(ended)
        {
            left_behind::queue_card(tx, &id, account, *account, ended)?;
        }
    }
    Ok(())
}

/// Returns when somebody has left a group or was removed, if this account's word for that counts.
fn end_of_membership(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    account: &AccountId,
) -> Result<Option<Millis>, ClientError> {
    let (db, own) = (tx.vault.db()?, tx.owner.account.id());
    let known = memberships::of(db, &room.chat, account)?;
    let counts = known.is_out()
        && room::by_id(db, &room.current)?.is_some_and(|current| current.is_in_use())
        && owners::decided_context(db, &room.current)?
            .is_some_and(|context| rules::may_remove(&context, &own, account));
    Ok(counts.then_some(known.membership.time))
}

/// Checks whether this device waits to be let into a group for the first time.
pub(crate) fn is_waiting(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<bool, ClientError> {
    Ok(room.is_group() && room.is_current() && lineage::is_new_device(tx, room)?)
}

/// Checks whether the sender of a card could remove this account when the backup was made.
pub(super) fn believes(
    tx: &mut ClientTx<'_>,
    room: &RoomRow,
    sender: &AccountId,
) -> Result<bool, ClientError> {
    let own = tx.owner.account.id();
    let saved = own_move::saved_context(tx.vault.db()?, &room.room)?;
    Ok(saved.is_some_and(|context| rules::could_have_removed(&context, sender, &own))
        && !memberships::is_out(tx.vault.db()?, &room.chat, sender)?
        && is_waiting(tx, room)?)
}

/// Closes a group for which this device waits.
pub(crate) fn close(tx: &mut ClientTx<'_>, room: &mut RoomRow) -> Result<(), ClientError> {
    // A later invitation to a successor continues this chat only if it comes from a known member.
    own_move::restore_rosters(tx.vault.db()?, Some(&room.room))?;
    closed::close(tx, room, RoomState::Removed, ENDED)?;
    room_events::emit_room_changed(tx, room)
}

/// Undoes [`close`], because the account has turned out to be in a successor.
pub(crate) fn reopen(tx: &mut ClientTx<'_>, room: &mut RoomRow) -> Result<(), ClientError> {
    if room.reason.as_deref() == Some(ENDED) {
        room::set_awaited(tx.vault.db()?, &room.room, tx.now)?;
        room.state = RoomState::Broken;
    }
    Ok(())
}
