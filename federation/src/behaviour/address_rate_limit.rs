//! Rate limit for inbound connections: one token bucket per remote address, checked before the
//! handshake.
//!
//! Each public IPv4 address and each IPv6 /64 has its own bucket. Loopback addresses, and private
//! addresses if the operator federates on a private network, may stand for many relays behind one
//! proxy, so their buckets fill [`LOCAL_FACTOR`] times as fast. Connections over a circuit have no
//! address of their own; the relay that carries the circuit limits them.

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
        }
    }

    fn admit(&mut self, from: IpAddr, now: Millis) -> bool {
        let local = from.is_loopback() || (self.allow_private && !is_public(from));
        let rate = if local { self.local } else { self.public };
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
        let circuit = remote.iter().any(|part| part == Protocol::P2pCircuit);
        let Some(from) = address_of(remote).filter(|_| !circuit) else { return Ok(()) };
        let now = Millis(u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX));
        if self.admit(from, now) {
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

    fn on_swarm_event(&mut self, _: FromSwarm<'_>) {}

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
