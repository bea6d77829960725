//! The configuration of the federation node.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use posthouse_crypto::SigningKey;
use posthouse_federation::{Clock, NodeConfig, Policy};
use posthouse_relay_config::Settings;
use posthouse_spec::PublicKey;
use posthouse_spec::manifest::Manifest;
use tokio_util::sync::CancellationToken;

/// Creates the configuration of a node with the given key.
pub fn config(
    settings: &Settings,
    node_key: SigningKey,
    listen: Vec<String>,
    policy: Policy,
    clock: &Clock,
    failed: &CancellationToken,
) -> NodeConfig {
    NodeConfig {
        domain: settings.domain.clone(),
        node_key,
        listen,
        overrides: settings.peers.overrides.clone(),
        policy,
        allow_private: settings.peers.private_addresses,
        gossip: settings.peers.gossip,
        circuits: settings.circuits.clone(),
        limits: settings.peer_limits,
        clock: Arc::clone(clock),
        failed: failed.clone(),
    }
}

/// Returns the current node key of a manifest, which is the first one.
pub(super) fn current_key(manifest: &Manifest) -> Option<PublicKey> {
    manifest.nodes.first().map(|node| node.key)
}

/// Returns the addresses for a restarted node, with the ports that the system chose for the first
/// one.
pub(super) fn same_ports(wanted: &[SocketAddr], listening: &[String]) -> Vec<String> {
    let again = |address: &SocketAddr| {
        let port = |transport| match address.port() {
            0 => chosen(address.ip(), transport, listening).unwrap_or(0),
            port => port,
        };
        [quic(address.ip(), port("udp")), tcp(address.ip(), port("tcp"))]
    };
    wanted.iter().flat_map(again).collect()
}

/// Returns the port that the system chose for an address, which may be unspecified (`0.0.0.0`,
/// `::`).
fn chosen(ip: IpAddr, transport: &str, listening: &[String]) -> Option<u16> {
    listening.iter().find_map(|address| {
        let mut parts = address.split('/').skip(1);
        let (family, host) = (parts.next()?, parts.next()?);
        let fits = family == protocol(ip) && (ip.is_unspecified() || host.parse() == Ok(ip));
        (fits && parts.next()? == transport).then(|| parts.next()?.parse().ok())?
    })
}

/// Returns the QUIC and TCP multiaddresses for the given addresses.
pub fn multiaddresses(addresses: &[SocketAddr]) -> Vec<String> {
    addresses.iter().flat_map(|at| [quic(at.ip(), at.port()), tcp(at.ip(), at.port())]).collect()
}

fn quic(ip: IpAddr, port: u16) -> String {
    format!("/{}/{ip}/udp/{port}/quic-v1", protocol(ip))
}

fn tcp(ip: IpAddr, port: u16) -> String {
    format!("/{}/{ip}/tcp/{port}", protocol(ip))
}

fn protocol(ip: IpAddr) -> &'static str {
    if ip.is_ipv4() { "ip4" } else { "ip6" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_comes_back_at_the_ports_that_it_had() {
        let listening = ["/ip4/10.0.0.7/udp/4001/quic-v1".to_owned(), "/ip4/10.0.0.7/tcp/4002".to_owned()];
        let again = |wanted: &[&str]| {
            let wanted: Vec<SocketAddr> = wanted.iter().map(|address| address.parse().unwrap()).collect();
            same_ports(&wanted, &listening)
        };
        assert_eq!(again(&["0.0.0.0:0"]), ["/ip4/0.0.0.0/udp/4001/quic-v1", "/ip4/0.0.0.0/tcp/4002"]);
        let both = again(&["[::1]:6481", "10.0.0.7:0"]);
        assert_eq!(both[..2], ["/ip6/::1/udp/6481/quic-v1", "/ip6/::1/tcp/6481"]);
        assert_eq!(both[2..], listening);
    }
}
