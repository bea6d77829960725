//! Reachability of this relay: addresses that other relays have tested, and reservations for
//! circuits.

use std::collections::BTreeMap;
use std::time::Duration;

use libp2p::{Multiaddr, PeerId};
use parking_lot::Mutex;
use posthouse_spec::{Domain, Millis};
use tokio::sync::watch;

use super::obstacles::Obstacles;

/// Maximum number of tested addresses that are remembered. There are no more candidates.
const MAX_TESTED: usize = 64;
/// Maximum time for which a dial by circuit waits until another relay has reported the observed
/// address of this one. Without it the other side cannot punch a hole.
const OBSERVED_TIMEOUT: Duration = Duration::from_secs(2);

/// Direct reachability of this relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum NatStatus {
    /// Another relay has reached an address.
    Public,
    /// Other relays have tested addresses without success.
    Private,
    /// No relay has tested an address yet.
    #[default]
    Unknown,
}

impl NatStatus {
    /// Returns the name as one word.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Private => "private",
            Self::Unknown => "unknown",
        }
    }
}

/// An address of this relay that another relay has tested.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TestedAddress {
    /// The address.
    pub address: String,
    /// `true` if the manifest announces it. Otherwise it was only observed by other relays.
    pub announced: bool,
    /// `true` if the other relay reached it.
    pub reachable: bool,
    /// PeerId of the node that tested it.
    pub by: String,
    /// Time of the test.
    pub at: Millis,
}

/// A relay through which this one is reachable.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReservationStatus {
    /// The other relay.
    pub through: Domain,
    /// Start of the current reservation, if there is one.
    pub since: Option<Millis>,
    /// Reason why there is no reservation, if known.
    pub trouble: Option<String>,
}

/// Reachability of this relay.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Reachability {
    /// Summary of the tests.
    pub nat_status: NatStatus,
    /// Tested addresses.
    pub tested: Vec<TestedAddress>,
    /// Reservations for circuits.
    pub reservations: Vec<ReservationStatus>,
}

#[derive(Default)]
struct State {
    announced: Vec<Multiaddr>,
    tested: BTreeMap<Multiaddr, TestedAddress>,
    reservations: BTreeMap<Domain, ReservationStatus>,
}

/// Collects what is known about the reachability.
#[derive(Default)]
pub(crate) struct ReachabilityTracker {
    state: Mutex<State>,
    observed: watch::Sender<bool>,
    pub(super) obstacles: Obstacles,
}

impl ReachabilityTracker {
    /// Sets the addresses in the manifest, with resolved names.
    pub(crate) fn set_announced(&self, addresses: Vec<Multiaddr>) {
        self.state.lock().announced = addresses;
    }

    /// Returns the addresses in the manifest.
    pub(crate) fn announced(&self) -> Vec<Multiaddr> {
        self.state.lock().announced.clone()
    }

    /// Records the test of an address by another relay.
    pub(crate) fn tested(&self, address: &Multiaddr, by: PeerId, reachable: bool, now: Millis) {
        let mut state = self.state.lock();
        let announced = state.announced.contains(address);
        match (reachable, announced) {
            (true, _) => tracing::info!(%address, %by, "another relay has reached this one"),
            (false, true) => tracing::warn!(
                %address,
                %by,
                "the manifest announces an address at which another relay cannot reach this one: open its \
                 port to the outside (UDP for QUIC, TCP), fix peers.announce, or name a relay in circuits.through"
            ),
            (false, false) => {
                tracing::debug!(%address, %by, "not reachable at the address that others observe");
            }
        }
        if state.tested.len() < MAX_TESTED || state.tested.contains_key(address) {
            let test = TestedAddress {
                address: address.to_string(),
                announced,
                reachable,
                by: by.to_string(),
                at: now,
            };
            state.tested.insert(address.clone(), test);
        }
    }

    /// Records the state of a reservation, which exists if `since` is set.
    pub(crate) fn set_reservation(&self, through: &Domain, since: Option<Millis>, trouble: Option<String>) {
        let status = ReservationStatus { through: through.clone(), since, trouble };
        self.state.lock().reservations.insert(through.clone(), status);
    }

    /// Records that another relay has reported the observed address of this one.
    pub(crate) fn observed(&self) {
        self.observed.send_replace(true);
    }

    /// Waits for that report, with a timeout.
    pub(crate) async fn wait_until_observed(&self) {
        let mut watch = self.observed.subscribe();
        // After the timeout the dial continues, but the circuit cannot be replaced by a direct
        // connection.
        let _ = tokio::time::timeout(OBSERVED_TIMEOUT, watch.wait_for(|observed| *observed)).await;
    }

    pub(crate) fn status(&self) -> Reachability {
        let state = self.state.lock();
        let tested: Vec<_> = state.tested.values().cloned().collect();
        let nat_status = match tested.is_empty() {
            true => NatStatus::Unknown,
            false if tested.iter().any(|test| test.reachable) => NatStatus::Public,
            false => NatStatus::Private,
        };
        Reachability { nat_status, tested, reservations: state.reservations.values().cloned().collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_address_that_is_reached_makes_a_relay_public() {
        let tracker = ReachabilityTracker::default();
        assert_eq!(tracker.status().nat_status, NatStatus::Unknown);
        let quic: Multiaddr = "/ip4/1.1.1.1/udp/5/quic-v1".parse().expect("an address");
        let tcp: Multiaddr = "/ip4/1.1.1.1/tcp/5".parse().expect("an address");
        tracker.set_announced(vec![quic.clone()]);
        tracker.tested(&quic, PeerId::random(), false, Millis(1));
        assert_eq!(tracker.status().nat_status, NatStatus::Private);
        tracker.tested(&tcp, PeerId::random(), true, Millis(2));
        let status = tracker.status();
        assert_eq!(status.nat_status, NatStatus::Public);
        let announced: Vec<_> = status.tested.iter().map(|test| (test.announced, test.reachable)).collect();
        assert!(announced.contains(&(true, false)) && announced.contains(&(false, true)), "{announced:?}");
    }
}
