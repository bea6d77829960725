//! Rate limit for inbound connections: one token bucket per remote address, checked before the
//! handshake.
//!
//! Each public IPv4 address and each IPv6 /64 has its own bucket. Loopback addresses, and private
//! addresses if the operator federates on a private network, may stand for many relays behind one
//! proxy, so their buckets fill [`LOCAL_FACTOR`] times as fast. Connections over a circuit have no
//! address of their own; the relay that carries the circuit limits them.
//!
//! A connection that is closed for breaking rules has cost far more than a handshake, so it takes a
//! part of the bucket. Otherwise a relay that is cut off could start over at the full rate.

use std::collections::HashMap;
use std::convert::Infallible;
use std::net::IpAddr;
use std::task::{Context, Poll};
use std::time::Instant;

use libp2p::core::Endpoint;
use libp2p::core::transport::PortUse;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::{
    ConnectionDenied, ConnectionId, FromSwarm, NetworkBehaviour, THandler, THandlerInEvent, THandlerOutEvent,
    ToSwarm, dummy,
};
use libp2p::{Multiaddr, PeerId};
use posthouse_spec::Millis;
use posthouse_spec::address::is_public;

use crate::rate_limit::{Rate, TokenBucket, subnet};

/// Maximum number of tracked addresses, 32 bytes each. Further addresses share one bucket.
const MAX_ADDRESSES: usize = 16_384;
/// Factor by which the bucket of a local address fills faster. Its capacity is not larger: a
/// handshake costs one or two milliseconds, and honest relays connect one after the other.
const LOCAL_FACTOR: u64 = 10;
/// The part of a bucket that an expelled connection takes: one in this number. A public address
/// regains it in ten seconds.
const EXPULSION_ONE_IN: u64 = 6;

/// Error for a connection that exceeds the rate limit.
#[derive(Debug, thiserror::Error)]
#[error("too many connections from this address")]
struct RateLimited;

/// Network behaviour that refuses inbound connections above the rate limit.
pub(crate) struct AddressRateLimit {
    public: Rate,
    local: Rate,
    allow_private: bool,
    started: Instant,
    buckets: HashMap<IpAddr, TokenBucket>,
    shared: TokenBucket,
    /// Addresses of the open inbound connections that were not expelled yet.
    inbound: HashMap<ConnectionId, IpAddr>,
}

impl AddressRateLimit {
    pub(super) fn new(connections_per_minute: u64, allow_private: bool) -> Self {
        let rate = |faster: u64| {
            Rate::per_minute(connections_per_minute.saturating_mul(faster)).with_burst(connections_per_minute)
        };
        Self {
            public: rate(1),
            local: rate(LOCAL_FACTOR),
            allow_private,
            started: Instant::now(),
            buckets: HashMap::new(),
            shared: TokenBucket::default(),
            inbound: HashMap::new(),
        }
    }

    /// Charges the address of a connection that is closed for breaking rules.
    pub(crate) fn expel(&mut self, connection: ConnectionId) {
        if let Some(from) = self.inbound.remove(&connection) {
            self.charge(from, self.now());
        }
    }

    fn charge(&mut self, from: IpAddr, now: Millis) {
        let rate = self.rate_of(from);
        // The debt is never more than one charge, so that the address is admitted again before a cut-off ends.
        if let Some(bucket) = self.buckets.get_mut(&subnet(from))
            && bucket.take(rate, 0, now).is_ok()
        {
            bucket.charge(rate, rate.burst() / EXPULSION_ONE_IN, now);
        }
    }

    fn rate_of(&self, from: IpAddr) -> Rate {
        let local = from.is_loopback() || (self.allow_private && !is_public(from));
        if local { self.local } else { self.public }
    }

    fn now(&self) -> Millis {
        Millis(u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX))
    }

    fn admit(&mut self, from: IpAddr, now: Millis) -> bool {
        let rate = self.rate_of(from);
        let from = subnet(from);
        if self.buckets.len() >= MAX_ADDRESSES && !self.buckets.contains_key(&from) {
            let slowest = self.public;
            self.buckets.retain(|_, bucket| !bucket.is_full(slowest, now));
            if self.buckets.len() >= MAX_ADDRESSES {
                return self.shared.take(rate, 1, now).is_ok();
            }
        }
        self.buckets.entry(from).or_default().take(rate, 1, now).is_ok()
    }
}

fn address_of(remote: &Multiaddr) -> Option<IpAddr> {
    if remote.iter().any(|part| part == Protocol::P2pCircuit) {
        return None;
    }
    match remote.iter().next()? {
        Protocol::Ip4(ip) => Some(IpAddr::from(ip)),
        Protocol::Ip6(ip) => Some(IpAddr::from(ip).to_canonical()),
        _ => None,
    }
}

impl NetworkBehaviour for AddressRateLimit {
    type ConnectionHandler = dummy::ConnectionHandler;
    type ToSwarm = Infallible;

    fn handle_pending_inbound_connection(
        &mut self,
        _: ConnectionId,
        _: &Multiaddr,
        remote: &Multiaddr,
    ) -> Result<(), ConnectionDenied> {
        let Some(from) = address_of(remote) else { return Ok(()) };
        if self.admit(from, self.now()) {
            return Ok(());
        }
        metrics::counter!("posthouse_peer_connections_turned_away_total").increment(1);
        Err(ConnectionDenied::new(RateLimited))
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
        match event {
            FromSwarm::ConnectionEstablished(opened) if opened.endpoint.is_listener() => {
                let from = address_of(opened.endpoint.get_remote_address());
                self.inbound.extend(from.map(|from| (opened.connection_id, from)));
            }
            FromSwarm::ConnectionClosed(closed) => {
                self.inbound.remove(&closed.connection_id);
            }
            _ => {}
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
    use libp2p::core::ConnectedPoint;
    use libp2p::swarm::behaviour::ConnectionEstablished;

    use super::*;

    fn ip(text: &str) -> IpAddr {
        text.parse().expect("an address of the test")
    }

    fn connect(limit: &mut AddressRateLimit, from: &str, times: u64, now: u64) -> usize {
        (0..times).filter(|_| limit.admit(ip(from), Millis(now))).count()
    }

    #[test]
    fn an_address_comes_a_minutes_worth_at_once_and_then_evenly() {
        let mut limit = AddressRateLimit::new(120, false);
        assert_eq!(connect(&mut limit, "192.0.2.1", 500, 1), 120);
        assert_eq!(connect(&mut limit, "192.0.2.1", 500, 1 + 5_000), 10);
        assert_eq!(connect(&mut limit, "192.0.2.2", 1, 1), 1, "another address has its own bucket");
        assert_eq!(connect(&mut limit, "2001:db8::1", 500, 1), 120);
        assert_eq!(connect(&mut limit, "2001:db8::ffff", 1, 1), 0, "one customer's /64");
        assert_eq!(connect(&mut limit, "2001:db8:0:1::1", 1, 1), 1);
    }

    #[test]
    fn an_address_whose_connections_are_expelled_comes_back_slowly() {
        let (mut limit, from) = (AddressRateLimit::new(120, false), ip("203.0.113.1"));
        let mut admitted = 0;
        for now in (0..60_000).map(Millis) {
            if limit.admit(from, now) {
                limit.charge(from, now);
                admitted += 1;
            }
        }
        assert_eq!(admitted, 12, "instead of 239");
        (0..100).for_each(|_| limit.charge(from, Millis(60_000)));
        assert_eq!(connect(&mut limit, "203.0.113.1", 1, 70_500), 1, "charges do not add up to a long ban");
    }

    #[test]
    fn an_expelled_connection_is_charged_once_to_its_own_address() {
        let mut limit = AddressRateLimit::new(6, false);
        assert_eq!(connect(&mut limit, "203.0.113.1", 1, 0), 1);
        let send_back_addr = "/ip4/203.0.113.1/tcp/5".parse().expect("an address of the test");
        let endpoint = ConnectedPoint::Listener { local_addr: Multiaddr::empty(), send_back_addr };
        let connection_id = ConnectionId::new_unchecked(1);
        limit.on_swarm_event(FromSwarm::ConnectionEstablished(ConnectionEstablished {
            peer_id: PeerId::random(),
            connection_id,
            endpoint: &endpoint,
            failed_addresses: &[],
            other_established: 0,
        }));
        limit.expel(connection_id);
        limit.expel(connection_id);
        assert_eq!(connect(&mut limit, "203.0.113.1", 10, 0), 4);
        assert_eq!(connect(&mut limit, "203.0.113.2", 10, 0), 6);
    }

    #[test]
    fn near_addresses_stand_for_many() {
        let mut limit = AddressRateLimit::new(120, false);
        assert_eq!(connect(&mut limit, "127.0.0.1", 5_000, 1), 120);
        assert_eq!(connect(&mut limit, "127.0.0.1", 5_000, 1_001), 20);
        assert_eq!(connect(&mut limit, "10.0.0.1", 5_000, 1), 120);
        assert_eq!(connect(&mut AddressRateLimit::new(120, true), "10.0.0.1", 5_000, 1), 120);
    }

    #[test]
    fn it_remembers_so_many_addresses_and_no_more() {
        let mut limit = AddressRateLimit::new(1, false);
        for n in 0..u32::try_from(MAX_ADDRESSES).expect("it fits") {
            assert!(limit.admit(IpAddr::from(n.to_be_bytes()), Millis(1)));
        }
        assert_eq!(connect(&mut limit, "203.0.113.1", 3, 2), 1, "further addresses share one bucket");
        assert_eq!(connect(&mut limit, "203.0.113.2", 3, 2), 0);
        assert_eq!(limit.buckets.len(), MAX_ADDRESSES);
        assert_eq!(connect(&mut limit, "203.0.113.2", 1, 2 * 60_000), 1);
        assert!(limit.buckets.len() < MAX_ADDRESSES);
    }
}
