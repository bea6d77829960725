//! Renews this device's leaf after it has joined a room, and to back a successor.
//!
//! A leaf from a key package only shows that somebody used that key package. A leaf that its device
//! has renewed by a commit is signed for this room. It proves to the account's next device that the
//! account was a member, so that this device can rejoin without asking the user.
//!
//! Every member applies every renewal, so in a large room most devices make none. A device renews there when it writes its first
//! text, or when its block of leaves makes commits large and no other device of the block is faster.
//!
//! A leaf from an earlier version lacks the capability for large groups, and gains it by a renewal.

use posthouse_spec::limits::LARGE_ROOM_LEAVES;
use posthouse_spec::policy::Change;
use posthouse_spec::room::Role;
use posthouse_spec::{Millis, RoomId};

use crate::error::ClientError;
use crate::model::room_summary::RoomState;
use crate::rooms::client_tx::ClientTx;
use crate::vault::rooms::room::RoomRow;
use crate::vault::rooms::{leaf_renewals, room};

/// Minimum delay after joining, milliseconds, so that the user's first actions are not held up.
const FIRST_MS: u64 = 10_000;
/// Increase of the maximum delay for each pair of members, milliseconds. Only a few of many members
/// start at once.
const FOR_EACH_PAIR_MS: u64 = 50;
/// Increase of the maximum delay for each leaf of a large room, milliseconds. Commits start at this interval if all devices are online.
const FOR_EACH_LEAF_MS: u64 = 5_000;
/// Maximum random part of a delay, milliseconds. The vault shortens delays of more than a day.
const LONGEST_MS: u64 = 22 * 60 * 60 * 1_000;
/// Delay after an attempt that has lost, or whose result is unknown, milliseconds.
const AGAIN_MS: u64 = 60_000;

/// Plans the renewal in a room that this device has just joined.
pub(crate) fn after_joining(tx: &mut ClientTx<'_>, room: &RoomRow) -> Result<(), ClientError> {
    let own = tx.owner.account.id();
    let (state, _) = tx.vault.room(&room.room)?;
    let leaves = state.leaves().len();
    // A renewed leaf shows the others that an admin backs a successor.
    let is_backer = room.chat != room.room && state.context().role(&own) >= Role::Admin;
    if leaves <= LARGE_ROOM_LEAVES || is_backer {
        schedule(tx, &room.room, leaves)?;
    } else {
        check_block(tx, &room.room)?;
    }
    gain_capability(tx, &room.room)
}

/// Plans a renewal if the own leaf is from an earlier version, and that matters: the room has a team grant, or may soon grow.
pub(crate) fn gain_capability(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let Ok((state, _)) = tx.vault.room(room) else { return Ok(()) };
    if state.supports_large_groups()
        || state.leaves().len() <= state.suite().base_leaves() / 2
            && state.context().granted_teams().is_empty()
    {
        return Ok(());
    }
    // Only these renew at the same time.
    let outdated = state.outdated_leaves().len() + 1;
    let due = tx.now.after(renewal_delay(outdated as u64, rand::random()));
    tx.work = true;
    Ok(leaf_renewals::require(tx.vault.db()?, room, due)?)
}

/// Adapts the plan to the tree after a commit.
pub(crate) fn after_commit(tx: &mut ClientTx<'_>, room: &RoomId, change: &Change) -> Result<(), ClientError> {
    gain_capability(tx, room)?;
    let (state, _) = tx.vault.room(room)?;
    let (leaves, has_renewed) = (state.leaves().len(), state.has_renewed());
    if leaves > LARGE_ROOM_LEAVES {
        return check_block(tx, room);
    }
    leaf_renewals::remove_for_block(tx.vault.db()?, room)?;
    let was_large = leaves + change.removes.len() > LARGE_ROOM_LEAVES + change.adds.len();
    if was_large && !has_renewed {
        tx.work = true;
        schedule(tx, room, leaves)?;
    }
    Ok(())
}

/// Starts the renewal in a large room to which the user writes. The text does not wait for it, because the hub may be down.
pub(crate) fn before_text(tx: &mut ClientTx<'_>, chat: &RoomId) -> Result<(), ClientError> {
    let current = room::current(tx.vault.db()?, chat)?.filter(|room| room.state == RoomState::Active);
    let Some(id) = current.map(|room| room.room) else { return Ok(()) };
    // Other code detects that the room's state is lost.
    let Ok((state, _)) = tx.vault.room(&id) else { return Ok(()) };
    if state.leaves().len() > LARGE_ROOM_LEAVES && !state.has_renewed() {
        let now = tx.now;
        leaf_renewals::require(tx.vault.db()?, &id, now)?;
        tx.work = true;
    }
    Ok(())
}

/// Schedules a renewal in a room with this number of leaves.
pub(crate) fn schedule(tx: &mut ClientTx<'_>, room: &RoomId, leaves: usize) -> Result<(), ClientError> {
    let due = tx.now.after(renewal_delay(leaves as u64, rand::random()));
    Ok(leaf_renewals::put(tx.vault.db()?, room, due)?)
}

/// Postpones the next attempt, because one is being made.
pub(crate) fn postpone(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let due: Millis = tx.now.after(AGAIN_MS);
    Ok(leaf_renewals::set_due(tx.vault.db()?, room, due)?)
}

/// Drops the plan, because an own commit has renewed the leaf. But if an earlier version made that commit before the update, the leaf is
/// still outdated. A renewal that is due then stays due, because a single command would end before a new delay.
pub(crate) fn after_own_commit(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let now = tx.now;
    if !tx.vault.room(room)?.0.supports_large_groups() && leaf_renewals::is_due(tx.vault.db()?, room, now)? {
        tracing::debug!(%room, "an own commit has left the leaf outdated, so its renewal stays due");
        tx.work = true;
        return Ok(());
    }
    Ok(leaf_renewals::remove(tx.vault.db()?, room)?)
}

/// Repeats a renewal at once after it has lost to another commit, if the leaf is from an earlier version. Other people may be waiting for
/// this renewal to join, and a single command would end before a delay.
pub(crate) fn after_loss(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    if !tx.vault.room(room)?.0.supports_large_groups() {
        let now = tx.now;
        leaf_renewals::set_due(tx.vault.db()?, room, now)?;
    }
    Ok(())
}

/// Returns the time within which a device that is online renews its leaf, milliseconds. In a large room it may never do so.
pub(crate) fn longest_delay(leaves: usize) -> Option<u64> {
    (leaves <= LARGE_ROOM_LEAVES).then(|| renewal_delay(leaves as u64, u16::MAX))
}

/// Plans a renewal while the own block is crowded, and drops the plan when another device has been faster.
fn check_block(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let (state, _) = tx.vault.room(room)?;
    if !state.own_leaf().is_some_and(|own| state.is_block_crowded(own.leaf)) {
        return Ok(leaf_renewals::remove_for_block(tx.vault.db()?, room)?);
    }
    let delay = renewal_delay(state.leaves().len() as u64, rand::random());
    let due = tx.now.after(delay);
    tx.work |= leaf_renewals::put_for_block(tx.vault.db()?, room, due)?;
    Ok(())
}

fn renewal_delay(leaves: u64, chance: u16) -> u64 {
    let for_each_leaf =
        if leaves > LARGE_ROOM_LEAVES as u64 { FOR_EACH_LEAF_MS } else { leaves * FOR_EACH_PAIR_MS };
    FIRST_MS + (leaves * for_each_leaf).min(LONGEST_MS) * u64::from(chance) / u64::from(u16::MAX)
}

#[cfg(test)]
mod tests {
    use super::renewal_delay;

    #[test]
    fn few_of_many_renew_their_leaves_at_once() {
        assert_eq!(renewal_delay(2, 0), super::FIRST_MS);
        assert!(renewal_delay(3, u16::MAX) < 11_000);
        assert!(renewal_delay(16_000, u16::MAX) < 24 * 60 * 60 * 1000);
    }
}
