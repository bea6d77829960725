//! State of outgoing lanes that is kept in memory only: what was sent since this process started,
//! and whether both ends of a lane have compared their positions.

use std::collections::HashMap;

use parking_lot::Mutex;
use posthouse_relay_rules::lane::KeyedLane;
use posthouse_spec::{Domain, Incarnation, LaneSeq};

use crate::types::LaneId;

/// Maximum lanes with a state. For others it is unknown what was sent. A restored store is then
/// noticed only if a peer expects a position that does not exist.
const MAX_LANES: usize = 65_536;
/// Maximum incarnations of one lane with a state: the current one, and the one before, which a
/// reader may still use.
const MAX_INCARNATIONS: usize = 2;

/// State of one incarnation of a lane.
#[derive(Debug)]
struct SyncState {
    incarnation: Incarnation,
    /// Position before which everything may have been sent, if anything was.
    sent: Option<LaneSeq>,
    synced: bool,
}

/// State of all lanes, with the incarnations in the order in which they were first used.
#[derive(Debug, Default)]
pub(crate) struct LaneSync(Mutex<HashMap<LaneId, Vec<SyncState>>>);

impl LaneSync {
    fn change(&self, lane: &LaneId, incarnation: Incarnation, change: impl FnOnce(&mut SyncState)) {
        let mut lanes = self.0.lock();
        if lanes.len() >= MAX_LANES && !lanes.contains_key(lane) {
            return;
        }
        let states = lanes.entry(lane.clone()).or_default();
        if let Some(state) = states.iter_mut().find(|state| state.incarnation == incarnation) {
            return change(state);
        }
        if states.len() >= MAX_INCARNATIONS {
            states.remove(0);
        }
        let mut state = SyncState { incarnation, sent: None, synced: false };
        change(&mut state);
        states.push(state);
    }

    /// Records that everything before `next` was sent.
    pub(crate) fn record_sent(&self, lane: &LaneId, incarnation: Incarnation, next: LaneSeq) {
        self.change(lane, incarnation, |state| state.sent = state.sent.max(Some(next)));
    }

    /// Checks whether anything was sent in an incarnation.
    pub(crate) fn has_sent(&self, lane: &LaneId, incarnation: Incarnation) -> bool {
        let is_known = |state: &SyncState| state.incarnation == incarnation && state.sent.is_some();
        self.0.lock().get(lane).is_some_and(|states| states.iter().any(is_known))
    }

    /// Records that both ends have compared their positions in an incarnation, or that it is new.
    pub(crate) fn mark_synced(&self, lane: &LaneId, incarnation: Incarnation) {
        self.change(lane, incarnation, |state| state.synced = true);
    }

    /// Checks whether both ends have compared their positions in an incarnation. Returns `None` if
    /// that is unknown.
    pub(crate) fn is_synced(&self, lane: &LaneId, incarnation: Incarnation) -> Option<bool> {
        let lanes = self.0.lock();
        match lanes.get(lane) {
            Some(states) => Some(states.iter().any(|state| state.incarnation == incarnation && state.synced)),
            None => (lanes.len() < MAX_LANES).then_some(false),
        }
    }

    /// Returns the position from which on nothing has been sent. `at_start` is that position at the
    /// start of this process. Returns `None` if it is unknown.
    pub(crate) fn sent_before(
        &self,
        lane: &LaneId,
        incarnation: Incarnation,
        at_start: LaneSeq,
    ) -> Option<LaneSeq> {
        let lanes = self.0.lock();
        match lanes.get(lane) {
            Some(states) => {
                let state = states.iter().find(|state| state.incarnation == incarnation);
                Some(state.and_then(|state| state.sent).map_or(at_start, |sent| at_start.max(sent)))
            }
            None => (lanes.len() < MAX_LANES).then_some(at_start),
        }
    }
}

/// State of the slots lanes, one for each relay that shares a room.
#[derive(Debug, Default)]
pub(crate) struct SlotLanes(Mutex<HashMap<Domain, KeyedLane>>);

impl SlotLanes {
    /// Calls `look` with the lane to a relay.
    pub(crate) fn with<T>(&self, peer: &Domain, look: impl FnOnce(&mut KeyedLane) -> T) -> T {
        let fresh = || KeyedLane::begin(Incarnation::new(rand::random()));
        look(self.0.lock().entry(peer.clone()).or_insert_with(fresh))
    }
}

#[cfg(test)]
mod tests {
    use posthouse_spec::envelope::LaneClass;

    use super::*;

    #[test]
    fn a_late_reader_of_an_old_incarnation_does_not_change_the_new_one() {
        let (old, new) = (Incarnation::new([1; 16]), Incarnation::new([2; 16]));
        let lane = LaneId { peer: "b.example".parse().unwrap(), class: LaneClass::Messages };
        let sync = LaneSync::default();
        sync.record_sent(&lane, old, LaneSeq(9));
        sync.record_sent(&lane, new, LaneSeq(4));
        sync.record_sent(&lane, old, LaneSeq(10));
        assert_eq!(sync.sent_before(&lane, new, LaneSeq(1)), Some(LaneSeq(4)));
        sync.record_sent(&lane, Incarnation::new([3; 16]), LaneSeq(2));
        assert!(!sync.has_sent(&lane, old) && sync.has_sent(&lane, new), "the oldest is forgotten");
    }

    #[test]
    fn comparing_positions_does_not_count_as_sending() {
        let incarnation = Incarnation::new([1; 16]);
        let lane = LaneId { peer: "b.example".parse().unwrap(), class: LaneClass::Messages };
        let sync = LaneSync::default();
        assert_eq!(sync.is_synced(&lane, incarnation), Some(false));
        sync.mark_synced(&lane, incarnation);
        assert!(sync.is_synced(&lane, incarnation) == Some(true) && !sync.has_sent(&lane, incarnation));
        assert_eq!(sync.sent_before(&lane, incarnation, LaneSeq(7)), Some(LaneSeq(7)));
    }
}
