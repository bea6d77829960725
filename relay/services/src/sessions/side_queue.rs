//! Queue for what a connected device gets in addition to its mailbox: changed slots, and the newest ephemerals.

use std::collections::VecDeque;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_spec::SlotChange;
use posthouse_spec::client::socket::{EphemeralPush, SlotPush};
use tokio::sync::Notify;

use crate::metrics::EPHEMERALS_DROPPED;

/// Maximum number of ephemerals that wait for a device. The oldest are dropped.
const MAX_EPHEMERALS: usize = 32;
/// Maximum size of the slots that wait for a device, in bytes. Above it they are dropped, and read from the store instead.
const MAX_SLOT_BYTES: usize = 256 * 1024;

/// The queue of one device.
#[derive(Debug, Default)]
pub(super) struct SideQueue {
    slots: Mutex<WaitingSlots>,
    ephemerals: Mutex<VecDeque<EphemeralPush>>,
    wake: Notify,
}

#[derive(Debug, Default)]
struct WaitingSlots {
    slots: Vec<Arc<SlotPush>>,
    bytes: usize,
    last: SlotChange,
}

impl SideQueue {
    /// Adds the new content of a slot.
    pub(super) fn push_slot(&self, slot: Arc<SlotPush>) {
        let mut waiting = self.slots.lock();
        let is_first = waiting.bytes == 0;
        waiting.last = waiting.last.max(slot.change);
        waiting.bytes = waiting.bytes.saturating_add(size_of::<SlotPush>() + slot.body.len());
        if waiting.bytes > MAX_SLOT_BYTES {
            waiting.slots = Vec::new();
        } else {
            waiting.slots.push(slot);
        }
        drop(waiting);
        if is_first {
            self.wake.notify_one();
        }
    }

    /// Adds an ephemeral.
    pub(super) fn push_ephemeral(&self, ephemeral: EphemeralPush) {
        let mut waiting = self.ephemerals.lock();
        if waiting.len() >= MAX_EPHEMERALS {
            waiting.pop_front();
            metrics::counter!(EPHEMERALS_DROPPED, "reason" => "slow-device").increment(1);
        }
        waiting.push_back(ephemeral);
        drop(waiting);
        self.wake.notify_one();
    }

    /// Waits for a change since the last call.
    pub(super) async fn changed(&self) {
        self.wake.notified().await;
    }

    /// Checks whether slots have changed since they were last taken.
    pub(super) fn has_slots(&self) -> bool {
        self.slots.lock().bytes > 0
    }

    /// Returns the last change of any slot that was added.
    pub(super) fn last_change(&self) -> SlotChange {
        self.slots.lock().last
    }

    /// Takes the latest content of each changed slot, ordered by change. Returns `None` if there were too many.
    pub(super) fn take_slots(&self) -> Option<Vec<Arc<SlotPush>>> {
        let mut waiting = self.slots.lock();
        let (mut slots, bytes) = (std::mem::take(&mut waiting.slots), std::mem::take(&mut waiting.bytes));
        drop(waiting);
        slots.sort_unstable_by(|a, b| name(a).cmp(&name(b)).then(b.change.cmp(&a.change)));
        slots.dedup_by(|a, b| name(a) == name(b));
        slots.sort_unstable_by_key(|slot| slot.change);
        (bytes <= MAX_SLOT_BYTES).then_some(slots)
    }

    /// Checks whether ephemerals wait.
    pub(super) fn has_ephemerals(&self) -> bool {
        !self.ephemerals.lock().is_empty()
    }

    /// Takes all ephemerals. The queue uses no memory while it is empty.
    pub(super) fn take_ephemerals(&self) -> VecDeque<EphemeralPush> {
        std::mem::take(&mut *self.ephemerals.lock())
    }
}

/// Returns what identifies a slot.
fn name(slot: &SlotPush) -> impl Ord {
    (&slot.tag, &slot.room, &slot.origin, slot.kind)
}

#[cfg(test)]
mod tests {
    use posthouse_spec::cbor::Octets;
    use posthouse_spec::slot::SlotKind;
    use posthouse_spec::{Epoch, RoomId, SlotTag, SlotVersion};

    use super::*;

    fn slot(tag: u8, change: u64) -> Arc<SlotPush> {
        Arc::new(SlotPush {
            change: SlotChange(change),
            room: RoomId::new([1; 32]),
            origin: "a.example".parse().unwrap(),
            epoch: Epoch(0),
            tag: SlotTag::new([tag; 16]),
            kind: SlotKind::Receipts,
            version: SlotVersion(change),
            body: Octets::new(vec![0; 1024]).unwrap(),
        })
    }

    #[test]
    fn a_device_gets_the_latest_content_of_each_slot_in_the_order_of_the_changes() {
        let queue = SideQueue::default();
        for (tag, change) in [(1, 4), (2, 3), (1, 1), (3, 2), (2, 3)] {
            queue.push_slot(slot(tag, change));
        }
        assert_eq!(queue.take_slots(), Some(vec![slot(3, 2), slot(2, 3), slot(1, 4)]));
        assert!(!queue.has_slots());
    }

    #[test]
    fn a_device_that_is_far_behind_is_sent_to_the_store() {
        let queue = SideQueue::default();
        (1..=1_000).for_each(|change| queue.push_slot(slot(1, change)));
        assert!(queue.has_slots() && queue.slots.lock().slots.is_empty());
        assert_eq!(queue.take_slots(), None);
        queue.push_slot(slot(1, 1_001));
        assert_eq!(queue.take_slots(), Some(vec![slot(1, 1_001)]));
    }
}
