//! Queue for what a connected device gets in addition to its mailbox: the notice that slots have
//! changed, and the newest ephemerals.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;
use posthouse_spec::client::socket::EphemeralPush;
use tokio::sync::Notify;

use crate::metrics::EPHEMERALS_DROPPED;

/// Maximum number of ephemerals that wait for a device. The oldest are dropped.
const MAX_EPHEMERALS: usize = 32;

/// The queue of one device.
#[derive(Debug, Default)]
pub(super) struct SideQueue {
    slots: AtomicBool,
    ephemerals: Mutex<VecDeque<EphemeralPush>>,
    wake: Notify,
}

impl SideQueue {
    /// Records that a slot has changed which the device may see.
    pub(super) fn mark_slots_changed(&self) {
        self.slots.store(true, Ordering::Release);
        self.wake.notify_one();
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

    /// Checks whether slots may have changed.
    pub(super) fn slots_changed(&self) -> bool {
        self.slots.load(Ordering::Acquire)
    }

    /// Resets the notice before the slots are read, so that later changes are recorded again.
    pub(super) fn reset_slots_changed(&self) {
        self.slots.store(false, Ordering::Release);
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
