//! State of the digest exchange, and the events that the federation node reports to it. The event
//! handlers never block.

use std::collections::BTreeMap;

use parking_lot::{Mutex, MutexGuard};
use posthouse_federation::Clock;
use posthouse_relay_store::Store;
use posthouse_spec::peer::digest::DigestBundle;
use posthouse_spec::{Domain, RoomId};
use tokio::sync::Notify;

use super::known::KnownRooms;
use crate::hub::RoomService;
use crate::network::Network;

/// Maximum number of relays that wait for a comparison. A relay above the limit is compared at its
/// next connection, or through gossip.
const MAX_CONNECTED: usize = 4096;

/// Relays that wait for a comparison, each with the last room that was compared already.
type Comparisons = BTreeMap<Domain, Option<RoomId>>;

/// Compares the state of shared rooms with other relays.
pub struct DigestExchange {
    pub(super) store: Store,
    pub(super) rooms: RoomService,
    pub(super) network: Network,
    pub(super) clock: Clock,
    known: Mutex<KnownRooms>,
    connected: Mutex<Comparisons>,
    connected_changed: Notify,
    pub(super) interrupted: Mutex<Comparisons>,
}

impl DigestExchange {
    /// Creates the exchange for the rooms of this relay.
    #[must_use]
    pub fn new(store: Store, rooms: RoomService, network: Network, clock: Clock) -> Self {
        let (known, connected, connected_changed) = (Mutex::default(), Mutex::default(), Notify::new());
        Self {
            store,
            rooms,
            network,
            clock,
            known,
            connected,
            connected_changed,
            interrupted: Mutex::default(),
        }
    }

    pub(super) fn known(&self) -> MutexGuard<'_, KnownRooms> {
        self.known.lock()
    }

    /// Handles a new connection to a relay that supports digests.
    pub fn relay_connected(&self, relay: &Domain) {
        self.schedule(relay, None);
    }

    pub(super) fn schedule(&self, relay: &Domain, after: Option<RoomId>) {
        let mut connected = self.connected.lock();
        if connected.len() < MAX_CONNECTED {
            connected
                .entry(relay.clone())
                .and_modify(|waiting| *waiting = after.min(*waiting))
                .or_insert(after);
        }
        drop(connected);
        self.connected_changed.notify_one();
    }

    pub(super) async fn next_connected(&self) -> (Domain, Option<RoomId>) {
        loop {
            let (first, more) = {
                let mut connected = self.connected.lock();
                (connected.pop_first(), !connected.is_empty())
            };
            if more {
                // Wakes the next waiting comparison.
                self.connected_changed.notify_one();
            }
            match first {
                Some(relay) => return relay,
                None => self.connected_changed.notified().await,
            }
        }
    }

    /// Handles a gossiped bundle of digests on a shard.
    pub fn bundle_received(&self, shard: u8, bundle: &DigestBundle) {
        let digests = self.known().open_bundle(shard, bundle);
        for (room, digest) in digests {
            self.rooms.suspect(room, &bundle.origin, digest);
        }
    }
}
