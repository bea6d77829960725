//! The section `[peers]`: the other relays.

use std::collections::HashSet;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

use posthouse_spec::Domain;
use posthouse_spec::limits::{MAX_ADDRESSES, MAX_URL};

use super::form::Form;
use super::raw::PeersConfig;

/// Maximum interval between two rounds of digests, seconds: a day.
const MAX_DIGEST_SECONDS: u64 = 24 * 60 * 60;
/// Maximum interval between two contacts with a relay that shares a room, seconds: one day.
const MAX_CHECK_SECONDS: u64 = 24 * 60 * 60;

/// The other relays.
#[derive(Debug, Clone)]
pub struct PeerSettings {
    /// Where the relay listens, QUIC and TCP alike; at least one address.
    pub listen: Vec<SocketAddr>,
    /// What the manifest names instead of where it listens.
    pub announce: Vec<String>,
    /// A file that maps domains to base URLs.
    pub overrides: Option<PathBuf>,
    /// With whom to federate.
    pub policy: posthouse_federation::Policy,
    /// Whether other relays may be looked for at addresses that are not public.
    pub private_addresses: bool,
    /// Whether manifests and digests are gossiped.
    pub gossip: bool,
    /// How often digests are.
    pub digest_interval: Duration,
    /// Interval between two contacts with each relay that shares a room.
    pub check_interval: Duration,
}

impl PeerSettings {
    /// How often digests are gossiped, if at all.
    #[must_use]
    pub fn gossip_interval(&self) -> Option<Duration> {
        self.gossip.then_some(self.digest_interval)
    }
}

/// Adds IPv4 to `[::]`, which means every address of this machine, as it does for the API for clients: libp2p's sockets keep the two
/// apart. IPv6 comes first, because a port is tried with a socket that takes both.
fn both_families(listen: Vec<SocketAddr>) -> Vec<SocketAddr> {
    let everywhere = |address: &SocketAddr| address.ip().is_unspecified();
    let too = listen.iter().filter(|address| address.is_ipv6() && everywhere(address));
    let too = too.map(|address| SocketAddr::from((Ipv4Addr::UNSPECIFIED, address.port())));
    let all: Vec<SocketAddr> = listen.iter().copied().chain(too).collect();
    let is_covered = |address: &SocketAddr| {
        let mut others = all.iter().filter(|other| everywhere(other) && other.port() == address.port());
        !everywhere(address) && others.any(|other| other.is_ipv4() == address.is_ipv4())
    };
    let mut kept: Vec<SocketAddr> = all.iter().copied().filter(|address| !is_covered(address)).collect();
    kept.sort_by_key(SocketAddr::is_ipv4);
    let mut seen = HashSet::new();
    kept.retain(|address| seen.insert(*address));
    kept
}

impl PeersConfig {
    /// Validates all values.
    pub(super) fn settings(&self, form: &mut Form) -> Option<PeerSettings> {
        let listen = form.addresses("peers.listen", &self.listen).map(both_families);
        if self.announce.len() > MAX_ADDRESSES {
            form.wrong(
                "peers.announce",
                format!(
                    "{} addresses are listed, but a manifest can hold at most {MAX_ADDRESSES}",
                    self.announce.len()
                ),
                "shorten the list",
            );
        }
        for address in &self.announce {
            if !address.starts_with('/') || address.len() > MAX_URL {
                form.wrong(
                    "peers.announce",
                    format!("`{address}` is not a multiaddress"),
                    "use the form /dns4/a.example/udp/6481/quic-v1",
                );
            }
        }
        let domains: Vec<Domain> = self
            .domains
            .iter()
            .filter_map(|domain| form.parsed("peers.domains", domain, Domain::written))
            .collect();
        let policy = match self.policy.as_str() {
            "open" => Some(posthouse_federation::Policy::Open),
            "allow" => Some(posthouse_federation::Policy::Allow(domains.into_iter().collect())),
            "deny" => Some(posthouse_federation::Policy::Deny(domains.into_iter().collect())),
            other => {
                form.wrong(
                    "peers.policy",
                    format!("`{other}` is not one of open, allow, deny"),
                    "use one of these values",
                );
                None
            }
        };
        if !(1..=MAX_CHECK_SECONDS).contains(&self.check_seconds) {
            form.wrong(
                "peers.check_seconds",
                format!("{} is not between 1 and {MAX_CHECK_SECONDS}", self.check_seconds),
                "60 is the default",
            );
        }
        if !(1..=MAX_DIGEST_SECONDS).contains(&self.digest_seconds) {
            form.wrong(
                "peers.digest_seconds",
                format!("{} is not between 1 and {MAX_DIGEST_SECONDS}", self.digest_seconds),
                "60 is the default",
            );
        }
        Some(PeerSettings {
            listen: listen?,
            announce: self.announce.clone(),
            overrides: self.overrides.clone(),
            policy: policy?,
            private_addresses: self.private_addresses,
            gossip: self.gossip,
            digest_interval: Duration::from_secs(self.digest_seconds),
            check_interval: Duration::from_secs(self.check_seconds),
        })
    }
}
