//! The queues of ephemerals for the other parts of a store that has shards.

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use posthouse_relay_store::{Part, Parts};
use posthouse_spec::Cbor as _;
use posthouse_spec::client::socket::EphemeralPush;
use tokio::sync::mpsc;

use crate::metrics::EPHEMERALS_DROPPED;

/// Maximum number of ephemerals that wait for another part.
const MAX_EPHEMERALS: usize = 4096;

/// The way for ephemerals to the other parts. They travel with the parcels, but only while a stream is open. Clones share it.
#[derive(Debug, Clone, Default)]
pub(crate) struct EphemeralLanes(Arc<Mutex<BTreeMap<Part, mpsc::Sender<Bytes>>>>);

impl EphemeralLanes {
    /// Returns the ephemerals for a new stream to a part. The queue of an older stream ends.
    pub(crate) fn open(&self, to: Part) -> mpsc::Receiver<Bytes> {
        let (sender, receiver) = mpsc::channel(MAX_EPHEMERALS);
        self.0.lock().insert(to, sender);
        receiver
    }

    /// Sends an ephemeral to other parts. Never blocks.
    pub(super) fn send(&self, parts: Parts, ephemeral: &EphemeralPush) {
        if parts.is_empty() {
            return;
        }
        let (body, lanes) = (Bytes::from(ephemeral.to_cbor()), self.0.lock());
        for part in parts.iter() {
            if lanes.get(&part).is_none_or(|lane| lane.try_send(body.clone()).is_err()) {
                metrics::counter!(EPHEMERALS_DROPPED, "reason" => "slow-shard").increment(1);
            }
        }
    }
}
