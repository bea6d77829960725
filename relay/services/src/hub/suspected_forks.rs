//! Queue of rooms whose state differs at another relay.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use posthouse_spec::peer::digest::RoomDigest;
use posthouse_spec::{Domain, Epoch, RoomId};
use tokio::sync::Notify;

/// Maximum number of waiting checks. What exceeds it is reported again with the next digests.
const MAX_WAITING: usize = 4096;

/// The state of a room that another relay reported.
#[derive(Debug)]
pub(super) enum ReportedState {
    /// The digest of its state.
    Digest(RoomDigest),
    /// The epoch of one of its devices.
    Reached(Epoch),
}

/// The newest report for each room and relay.
#[derive(Default)]
pub(super) struct SuspectedForks {
    waiting: Mutex<BTreeMap<(RoomId, Domain), ReportedState>>,
    added: Notify,
}

impl SuspectedForks {
    pub(super) fn add(&self, room: RoomId, relay: Domain, reported: ReportedState) {
        let mut waiting = self.waiting.lock();
        let key = (room, relay);
        if waiting.len() < MAX_WAITING || waiting.contains_key(&key) {
            waiting.insert(key, reported);
        }
        drop(waiting);
        self.added.notify_one();
    }

    pub(super) async fn next(&self) -> (RoomId, Domain, ReportedState) {
        loop {
            let (first, more) = {
                let mut waiting = self.waiting.lock();
                (waiting.pop_first(), !waiting.is_empty())
            };
            if more {
                // Wakes another worker.
                self.added.notify_one();
            }
            match first {
                Some(((room, relay), reported)) => return (room, relay, reported),
                None => self.added.notified().await,
            }
        }
    }
}
