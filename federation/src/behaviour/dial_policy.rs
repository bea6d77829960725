//! Policy for dials that libp2p's behaviours request, and the list of nodes that they may serve.
//!
//! libp2p's behaviours for circuits, AutoNAT and hole punching serve every connected peer. Here
//! they serve only nodes that have completed hello, which means that their relay is known and
//! permitted, and that its manifest lists the node. If such a behaviour dials on behalf of another
//! node, the dial may go to public addresses only, unless the operator allows private ones.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::convert::Infallible;
use std::net::IpAddr;
use std::sync::Arc;
use std::task::{Context, Poll};

use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::{
    ConnectionClosed, ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent,
    THandlerOutEvent, ToSwarm, dummy,
};
use libp2p::{Multiaddr, PeerId};
use parking_lot::Mutex;
use posthouse_spec::Domain;
use posthouse_spec::address::is_public;

/// The connected nodes that have completed hello, with their domains. Clones share the same map.
/// The number of connections limits its size.
#[derive(Debug, Clone, Default)]
pub(crate) struct KnownPeers(Arc<Mutex<HashMap<PeerId, Domain>>>);

impl KnownPeers {
    fn admit(&self, peer: PeerId, domain: Domain) {
        self.0.lock().insert(peer, domain);
    }

    fn remove(&self, peer: &PeerId) {
        self.0.lock().remove(peer);
    }

    pub(super) fn contains(&self, peer: &PeerId) -> bool {
        self.0.lock().contains_key(peer)
    }

    /// Checks whether a node has completed hello for one of `domains`. An empty set stands for all
    /// domains.
    pub(super) fn is_from(&self, peer: &PeerId, domains: &BTreeSet<Domain>) -> bool {
        self.0.lock().get(peer).is_some_and(|domain| domains.is_empty() || domains.contains(domain))
    }
}

/// Checks whether an address may be dialled on behalf of another node: it must be an IP address,
/// must not be a circuit, and must be public unless the operator allows private addresses.
pub(super) fn may_dial(address: &Multiaddr, allow_private: bool) -> bool {
    let ip = match address.iter().next() {
        Some(Protocol::Ip4(ip)) => IpAddr::from(ip),
        Some(Protocol::Ip6(ip)) => IpAddr::from(ip),
        _ => return false,
    };
    (allow_private || is_public(ip)) && !address.iter().any(|part| part == Protocol::P2pCircuit)
}

/// Error for a dial that the policy refuses.
#[derive(Debug, thiserror::Error)]
#[error("dials on behalf of other nodes are only allowed to known relays at public addresses")]
struct DialDenied;

/// Network behaviour that checks every outbound dial.
pub(crate) struct DialPolicy {
    known_peers: KnownPeers,
    allow_private: bool,
    /// Dials that this relay itself has started. Their addresses were checked before.
    own_dials: HashSet<ConnectionId>,
}

impl DialPolicy {
    pub(super) fn new(known_peers: KnownPeers, allow_private: bool) -> Self {
        Self { known_peers, allow_private, own_dials: HashSet::new() }
    }

    /// Records that a node has completed hello.
    pub(crate) fn admit(&mut self, peer: PeerId, domain: Domain) {
        self.known_peers.admit(peer, domain);
    }

    /// Removes a node that has no connection with a completed hello left.
    pub(crate) fn revoke(&mut self, peer: &PeerId) {
        self.known_peers.remove(peer);
    }

    /// Exempts the next dial with this id from the policy, because this relay itself starts it.
    pub(crate) fn register_own_dial(&mut self, dial: ConnectionId) {
        self.own_dials.insert(dial);
    }

    /// Removes the exemption of a dial that failed before it reached this behaviour.
    pub(crate) fn forget_own_dial(&mut self, dial: ConnectionId) {
        self.own_dials.remove(&dial);
    }
}

impl NetworkBehaviour for DialPolicy {
    type ConnectionHandler = dummy::ConnectionHandler;
    type ToSwarm = Infallible;

    fn handle_pending_outbound_connection(
        &mut self,
        dial: ConnectionId,
        peer: Option<PeerId>,
        addresses: &[Multiaddr],
        _: Endpoint,
    ) -> Result<Vec<Multiaddr>, ConnectionDenied> {
        if self.own_dials.remove(&dial) {
            return Ok(Vec::new());
        }
        let known = peer.is_some_and(|peer| self.known_peers.contains(&peer));
        if known && addresses.iter().all(|address| may_dial(address, self.allow_private)) {
            return Ok(Vec::new());
        }
        Err(ConnectionDenied::new(DialDenied))
    }

    fn handle_established_inbound_connection(
        &mut self,
        _: ConnectionId,
        _: PeerId,
        _: &Multiaddr,
        _: &Multiaddr,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(dummy::ConnectionHandler)
    }

    fn handle_established_outbound_connection(
        &mut self,
        _: ConnectionId,
        _: PeerId,
        _: &Multiaddr,
        _: Endpoint,
        _: PortUse,
    ) -> Result<THandler<Self>, ConnectionDenied> {
        Ok(dummy::ConnectionHandler)
    }

    fn on_swarm_event(&mut self, event: FromSwarm<'_>) {
        if let FromSwarm::ConnectionClosed(ConnectionClosed { peer_id, remaining_established: 0, .. }) = event
        {
            self.known_peers.remove(&peer_id);
        }
    }

    fn on_connection_handler_event(&mut self, _: PeerId, _: ConnectionId, event: THandlerOutEvent<Self>) {
        match event {}
    }

    fn poll(&mut self, _: &mut Context<'_>) -> Poll<ToSwarm<Infallible, THandlerInEvent<Self>>> {
        Poll::Pending
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address(text: &str) -> Multiaddr {
        text.parse().expect("an address of the test")
    }

    fn ask(policy: &mut DialPolicy, peer: PeerId, to: &str) -> bool {
        let dial = ConnectionId::new_unchecked(1);
        policy.handle_pending_outbound_connection(dial, Some(peer), &[address(to)], Endpoint::Dialer).is_ok()
    }

    #[test]
    fn others_have_this_relay_dial_known_nodes_at_public_addresses_only() {
        let mut policy = DialPolicy::new(KnownPeers::default(), false);
        let peer = PeerId::random();
        assert!(!ask(&mut policy, peer, "/ip4/1.1.1.1/udp/5/quic-v1"), "an unknown peer");
        policy.admit(peer, "a.example".parse().expect("a domain"));
        assert!(ask(&mut policy, peer, "/ip4/1.1.1.1/udp/5/quic-v1"));
        assert!(!ask(&mut policy, peer, "/ip4/10.0.0.1/udp/5/quic-v1"), "a private address");
        assert!(
            !ask(&mut policy, peer, "/dns4/a.example/udp/5/quic-v1"),
            "a name may resolve to any address"
        );
        policy.register_own_dial(ConnectionId::new_unchecked(1));
        assert!(ask(&mut policy, PeerId::random(), "/ip4/10.0.0.1/udp/5/quic-v1"), "its own dial");
        assert!(!ask(&mut policy, PeerId::random(), "/ip4/10.0.0.1/udp/5/quic-v1"), "and only that one");
    }

    #[test]
    fn an_order_that_is_withdrawn_is_forgotten() {
        let mut policy = DialPolicy::new(KnownPeers::default(), false);
        policy.register_own_dial(ConnectionId::new_unchecked(1));
        policy.forget_own_dial(ConnectionId::new_unchecked(1));
        assert!(policy.own_dials.is_empty());
        assert!(!ask(&mut policy, PeerId::random(), "/ip4/1.1.1.1/udp/5/quic-v1"));
    }

    #[test]
    fn an_offer_to_some_is_none_to_others() {
        let known_peers = KnownPeers::default();
        let (a, b) = (PeerId::random(), PeerId::random());
        let domain = |text: &str| text.parse::<Domain>().expect("a domain");
        known_peers.admit(a, domain("a.example"));
        known_peers.admit(b, domain("b.example"));
        let only_a = [domain("a.example")].into();
        assert!(known_peers.is_from(&a, &only_a) && !known_peers.is_from(&b, &only_a));
        assert!(known_peers.is_from(&b, &BTreeSet::new()));
        known_peers.remove(&a);
        assert!(!known_peers.contains(&a));
    }
}
