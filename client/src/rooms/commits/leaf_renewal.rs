//! Renews this device's leaf after it has joined a room, and to back a successor.
//!
//! A leaf from a key package only shows that somebody used that key package. A leaf that its device
//! has renewed by a commit is signed for this room. It proves to the account's next device that the
//! account was a member, so that this device can rejoin without asking the user.

use posthouse_spec::{Millis, RoomId};

use crate::error::ClientError;
use crate::rooms::client_tx::ClientTx;
use crate::vault::rooms::leaf_renewals;

/// Minimum delay after joining, milliseconds, so that the user's first actions are not held up.
const FIRST_MS: u64 = 10_000;
/// Increase of the maximum delay for each pair of members, milliseconds. Only a few of many members
/// start at once, and a thousand take half a day.
const FOR_EACH_PAIR_MS: u64 = 50;
/// Delay after an attempt whose result is unknown, milliseconds.
const AGAIN_MS: u64 = 60_000;

/// Schedules a renewal in a room with this number of leaves.
pub(crate) fn schedule(tx: &mut ClientTx<'_>, room: &RoomId, leaves: usize) -> Result<(), ClientError> {
    let due = tx.now.after(renewal_delay(leaves as u64, rand::random()));
    Ok(leaf_renewals::put(tx.vault.db()?, room, due)?)
}

/// Postpones the next attempt, because one is being made.
pub(crate) fn postpone(tx: &mut ClientTx<'_>, room: &RoomId) -> Result<(), ClientError> {
    let due: Millis = tx.now.after(AGAIN_MS);
    Ok(leaf_renewals::put(tx.vault.db()?, room, due)?)
}

/// Returns the time within which a device that is online renews its leaf, milliseconds.
pub(crate) fn longest_delay(leaves: usize) -> u64 {
    renewal_delay(leaves as u64, u16::MAX)
}

fn renewal_delay(leaves: u64, chance: u16) -> u64 {
    FIRST_MS + leaves * leaves * FOR_EACH_PAIR_MS * u64::from(chance) / u64::from(u16::MAX)
}

#[cfg(test)]
mod tests {
    use super::renewal_delay;

    #[test]
    fn few_of_many_renew_their_leaves_at_once() {
        assert_eq!(renewal_delay(2, 0), super::FIRST_MS);
        assert!(renewal_delay(3, u16::MAX) < 11_000);
        assert!(renewal_delay(1_000, u16::MAX) < 24 * 60 * 60 * 1000);
    }
}
