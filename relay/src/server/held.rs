//! The parts of the store that a node runs now, and their metrics.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use posthouse_relay_services::metrics::{SHARD_HELD, SHARD_LANE_OLDEST, SHARD_LANE_PARCELS, gauge_value};
use posthouse_relay_store::{Part, ShardBacklog, Store};

/// The open stores, by part. Clones share them.
#[derive(Clone)]
pub(super) struct HeldParts(Arc<Mutex<BTreeMap<Part, Store>>>);

/// Counts a part as held until it is dropped.
pub(super) struct HeldPart {
    all: HeldParts,
    part: Part,
}

impl HeldParts {
    /// Creates the empty set for a store with a number of shards.
    pub(super) fn new(shards: u8) -> Self {
        (1..=shards).for_each(|shard| set_held(Part(shard), false));
        Self(Arc::default())
    }

    pub(super) fn add(&self, store: &Store) -> HeldPart {
        let part = store.layout().part;
        self.0.lock().insert(part, store.clone());
        set_held(part, true);
        HeldPart { all: self.clone(), part }
    }

    /// Updates the gauges of the lanes. Returns the used part of the fullest queue of writes, which is the first to stall clients.
    pub(super) fn measure(&self) -> f64 {
        let stores = self.0.lock();
        for store in stores.values() {
            set_lanes(store, |lane| (gauge_value(lane.backlog.items), lane.age.as_secs_f64()));
        }
        stores.values().map(Store::queue_used).fold(0.0, f64::max)
    }
}

impl Drop for HeldPart {
    fn drop(&mut self) {
        let store = self.all.0.lock().remove(&self.part);
        if let Some(store) = store {
            // Series with this value are not exported. The last values would keep their alerts on.
            set_lanes(&store, |_| (f64::NAN, f64::NAN));
        }
        set_held(self.part, false);
    }
}

fn set_held(part: Part, is_held: bool) {
    if part != Part::OWNER {
        metrics::gauge!(SHARD_HELD, "shard" => part.0.to_string()).set(u8::from(is_held));
    }
}

/// Sets the number of parcels and the age of the oldest, for each lane from a part.
fn set_lanes(store: &Store, values: impl Fn(ShardBacklog) -> (f64, f64)) {
    let label = |part: Part| if part == Part::OWNER { "owner".to_owned() } else { part.0.to_string() };
    let layout = store.layout();
    for to in layout.others().iter() {
        let (parcels, oldest) = values(store.shard_backlog(to));
        for (name, value) in [(SHARD_LANE_PARCELS, parcels), (SHARD_LANE_OLDEST, oldest)] {
            metrics::gauge!(name, "from" => label(layout.part), "to" => label(to)).set(value);
        }
    }
}
