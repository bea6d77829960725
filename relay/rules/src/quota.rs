//! Quotas for waiting items.

use std::collections::HashMap;

use posthouse_spec::{AccountId, Domain};

/// Maximum items that wait for one device in one room.
pub const MAX_WAITING_ITEMS: u64 = 50_000;
/// Maximum bytes that wait for one device in one room.
pub const MAX_WAITING_BYTES: u64 = 256 * 1024 * 1024;

/// Waiting items of a queue, or of one room in a mailbox.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Backlog {
    /// Number of items.
    pub items: u64,
    /// Bytes of their bodies.
    pub bytes: u64,
}

impl Backlog {
    /// Adds an item.
    pub fn add(&mut self, bytes: u64) {
        self.items += 1;
        self.bytes += bytes;
    }

    /// Removes an item.
    pub fn remove(&mut self, bytes: u64) {
        self.items = self.items.saturating_sub(1);
        self.bytes = self.bytes.saturating_sub(bytes);
    }
}

/// Limit of a [`Backlog`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quota {
    /// Maximum number of items.
    pub items: u64,
    /// Maximum bytes.
    pub bytes: u64,
}

impl Default for Quota {
    fn default() -> Self {
        Self { items: MAX_WAITING_ITEMS, bytes: MAX_WAITING_BYTES }
    }
}

impl Quota {
    /// Checks whether there is space for another item.
    #[must_use]
    pub fn admits(&self, backlog: Backlog, bytes: u64) -> bool {
        backlog.items < self.items && backlog.bytes.saturating_add(bytes) <= self.bytes
    }

    /// Returns the quota of a lane without its [reserve](LaneReserves).
    #[must_use]
    pub fn without_reserve(&self) -> Self {
        Self { items: self.items - self.items / 10, bytes: self.bytes - self.bytes / 10 }
    }
}

/// Maximum messages that wait for one other relay.
pub const MAX_OUTBOX_ITEMS: u64 = 1_000_000;
/// Maximum bytes of the messages that wait for one other relay.
pub const MAX_OUTBOX_BYTES: u64 = 4096 * 1024 * 1024;

/// What one account may put into the reserve of a lane.
const RESERVE_OF_ONE: Quota = Quota { items: 1000, bytes: 4 * 1024 * 1024 };

/// What accounts have put into the last tenth of each lane. Each gets only a small part of it, so that one who has filled the
/// rest does not stop the messages of all others.
#[derive(Debug, Default)]
pub struct LaneReserves(HashMap<Domain, HashMap<AccountId, Backlog>>);

impl LaneReserves {
    /// Checks whether the lane to `peer` has space for a message of `sender`, and counts the message if so.
    pub fn admit(
        &mut self,
        quota: Quota,
        peer: &Domain,
        lane: Backlog,
        sender: &AccountId,
        bytes: u64,
    ) -> bool {
        if quota.without_reserve().admits(lane, bytes) {
            self.0.remove(peer);
            return true;
        }
        if !quota.admits(lane, bytes) {
            return false;
        }
        let used = self.0.entry(peer.clone()).or_default().entry(*sender).or_default();
        let admits = RESERVE_OF_ONE.admits(*used, bytes);
        if admits {
            used.add(bytes);
        }
        admits
    }
}

/// Quotas of the store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quotas {
    /// For one device in one room.
    pub mailbox: Quota,
    /// For messages to one other relay.
    pub outbox: Quota,
}

impl Default for Quotas {
    fn default() -> Self {
        let outbox = Quota { items: MAX_OUTBOX_ITEMS, bytes: MAX_OUTBOX_BYTES };
        Self { mailbox: Quota::default(), outbox }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_tenth_of_a_lane_is_shared_among_accounts() {
        let (quota, peer) = (Quota { items: 20_000, bytes: u64::MAX }, "b.example".parse().unwrap());
        let mut reserves = LaneReserves::default();
        let mut fill = |items: u64, account: u8| {
            let mut lane = Backlog { items, bytes: 0 };
            while reserves.admit(quota, &peer, lane, &AccountId::new([account; 32]), 1) {
                lane.add(1);
            }
            lane.items
        };
        assert_eq!([fill(0, 1), fill(19_000, 2), fill(20_000, 3)], [19_000, 20_000, 20_000]);
        assert_eq!(fill(17_000, 1), 19_000, "the shares begin again when the lane has become shorter");
    }

    #[test]
    fn a_quota_bounds_items_and_bytes() {
        let quota = Quota { items: 2, bytes: 100 };
        let mut backlog = Backlog::default();
        backlog.add(60);
        assert!(quota.admits(backlog, 40));
        assert!(!quota.admits(backlog, 41));
        backlog.add(1);
        assert!(!quota.admits(backlog, 1));
        backlog.remove(60);
        assert!(quota.admits(backlog, 99));
    }
}
