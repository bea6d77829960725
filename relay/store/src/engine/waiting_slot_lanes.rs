//! Decides when the tables are settled so that other relays get new slots.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use posthouse_spec::Domain;
use posthouse_spec::envelope::LaneClass;

use crate::types::LaneId;

/// Minimum time between two transactions that settle the tables only for the slots lanes.
const SETTLE_PAUSE: Duration = Duration::from_millis(250);
/// The same after a failed transaction.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Relays for which there are unsettled slots. Their lanes read the tables, so they learn of the slots when those are settled.
/// A rollback keeps this list, because the journal keeps the slots.
#[derive(Debug, Default)]
pub(crate) struct WaitingSlotLanes {
    peers: BTreeSet<Domain>,
    not_before: Option<Instant>,
}

impl WaitingSlotLanes {
    pub(crate) fn add(&mut self, peers: &[Domain], now: Instant) {
        self.peers.extend(peers.iter().cloned());
        self.not_before.get_or_insert(now);
    }

    /// Returns when the tables must be settled for these relays.
    pub(crate) fn due(&self) -> Option<Instant> {
        self.not_before.filter(|_| !self.peers.is_empty())
    }

    /// Removes and returns the lanes, because the tables are settled.
    pub(crate) fn release(&mut self, now: Instant) -> impl Iterator<Item = LaneId> + use<> {
        if !self.peers.is_empty() {
            self.not_before = Some(now + SETTLE_PAUSE);
        }
        std::mem::take(&mut self.peers).into_iter().map(|peer| LaneId { peer, class: LaneClass::Slots })
    }

    /// Delays the next attempt after a failed transaction.
    pub(crate) fn postpone(&mut self, now: Instant) {
        self.not_before = Some(now + RETRY_PAUSE);
    }
}
