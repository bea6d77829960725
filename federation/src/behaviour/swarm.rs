//! The libp2p swarm: QUIC, and TCP with Noise and Yamux, with limits for unknown peers.
#![expect(unreachable_code, reason = "the derived `NetworkBehaviour` passes on events that cannot occur")]

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::Either;
use libp2p::connection_limits::{self, ConnectionLimits};
use libp2p::core::muxing::StreamMuxerBox;
use libp2p::core::transport::Boxed;
use libp2p::core::transport::timeout::TransportTimeout;
use libp2p::core::upgrade::Version;
use libp2p::identity::Keypair;
use libp2p::swarm::behaviour::toggle::Toggle;
use libp2p::swarm::{Config, NetworkBehaviour};
use libp2p::{
    PeerId, Swarm, Transport as _, autonat, dcutr, identify, memory_connection_limits, noise, ping, quic,
    relay, tcp, yamux,
};
use posthouse_crypto::SigningKey;
use posthouse_spec::Domain;
use tokio::sync::mpsc;
use tokio_util::task::TaskTracker;

use super::address_rate_limit::AddressRateLimit;
use super::after_hello::AfterHello;
use super::dial_policy::{DialPolicy, KnownPeers};
use super::gossip::{self, GossipBehaviour};
use super::memory_limit::memory_limit;
use super::nat_traversal;
use super::streams::{InboundStream, Streams};
use crate::budget::PeerLimits;
use crate::schedule::MAX_DIALS;

/// Maximum number of inbound connections during their handshake.
const MAX_PENDING_INCOMING: u32 = 128;
/// Maximum number of simultaneous dials that this relay starts; further ones wait. The schedule may
/// use two for each relay, QUIC and TCP. Requests, probes and relays with several nodes need more.
pub(crate) const MAX_OWN_DIALS: usize = 2 * MAX_DIALS + 64;
/// Maximum number of simultaneous dials that hole punching and AutoNAT start.
const MAX_NAT_DIALS: usize = 64;
/// Maximum number of inbound connections.
const MAX_INCOMING: u32 = 2048;
/// Maximum number of connections with one peer: one in each direction, connections of a crashed
/// predecessor, and the attempts of hole punching and AutoNAT.
pub(crate) const MAX_PER_PEER: u32 = 12;
/// Maximum number of inbound streams on one QUIC connection.
const MAX_STREAMS: u32 = 256;
/// Maximum number of inbound streams in negotiation on one connection.
const MAX_NEGOTIATING: usize = 64;
/// Flow control window of one QUIC stream and of one QUIC connection, bytes. At a round-trip time
/// of 300 ms this still allows 13 MiB/s.
const STREAM_WINDOW: u32 = 2 * 1024 * 1024;
const CONNECTION_WINDOW: u32 = 4 * 1024 * 1024;
/// Receive window that all streams of one TCP connection share, in addition to
/// [`YAMUX_STREAM_WINDOW`] for each, bytes.
const YAMUX_SHARED_WINDOW: usize = 16 * 1024 * 1024;
/// Window that Yamux gives each stream, and the limit for all streams of a connection together,
/// bytes. Yamux reserves the window for the maximum number of streams. libp2p makes only that
/// number configurable, so it is chosen such that [`YAMUX_SHARED_WINDOW`] remains to be shared. The
/// real number of streams is limited earlier: by libp2p's limits for negotiation and buffers, and
/// then for each peer.
const YAMUX_STREAM_WINDOW: usize = 256 * 1024;
const YAMUX_WINDOWS: usize = 1024 * 1024 * 1024;
const YAMUX_STREAMS: usize = (YAMUX_WINDOWS - YAMUX_SHARED_WINDOW) / YAMUX_STREAM_WINDOW;
/// Idle timeout of a QUIC connection without any packet, milliseconds.
const MAX_SILENCE_MS: u32 = 10_000;
/// Interval of QUIC keep-alive packets.
const KEEP_ALIVE: Duration = Duration::from_secs(3);
/// Interval and timeout of pings, which detect dead TCP connections.
const PING_INTERVAL: Duration = Duration::from_secs(4);
const PING_TIMEOUT: Duration = Duration::from_secs(4);
/// Time for which a connection without streams is kept, because a new dial costs more than the
/// memory.
const IDLE_TIMEOUT: Duration = Duration::from_secs(10 * 60);
/// Timeout for the setup of a connection.
const CONNECTION_TIMEOUT: Duration = Duration::from_secs(8);

/// All behaviours of the swarm. Limits and dial policy come first, so that the others never see
/// what these refuse.
#[derive(NetworkBehaviour)]
pub(crate) struct Behaviour {
    limits: connection_limits::Behaviour,
    /// Disabled if the size of the memory is unknown.
    pub(crate) memory: Toggle<memory_connection_limits::Behaviour>,
    pub(crate) address_rate_limit: AddressRateLimit,
    pub(crate) dial_policy: DialPolicy,
    ping: ping::Behaviour,
    pub(crate) streams: Streams,
    identify: AfterHello<identify::Behaviour>,
    /// Requests reservations and circuits from other relays.
    relay_client: relay::client::Behaviour,
    /// Carries circuits for other relays, if the operator offers that.
    pub(crate) relay_server: Toggle<relay::Behaviour>,
    pub(crate) hole_punching: AfterHello<dcutr::Behaviour>,
    pub(crate) autonat_client: AfterHello<autonat::v2::client::Behaviour>,
    pub(crate) autonat_server: AfterHello<autonat::v2::server::Behaviour>,
    /// Disabled if the operator has switched gossip off.
    pub(crate) manifest_gossip: GossipBehaviour,
    pub(crate) digest_gossip: GossipBehaviour,
}

impl Behaviour {
    fn new(
        keypair: &Keypair,
        relay_client: relay::client::Behaviour,
        [manifest_gossip, digest_gossip]: [GossipBehaviour; 2],
        config: SwarmConfig,
    ) -> Self {
        let SwarmConfig { inbound, allow_private, offer_to, gossip: _, limits: peer_limits } = config;
        let node = keypair.public().to_peer_id();
        let known_peers = KnownPeers::default();
        let relay_server = offer_to.map(|to| nat_traversal::relay_server(node, &known_peers, to));
        Self {
            limits: connection_limits::Behaviour::new(limits()),
            memory: memory_limit().into(),
            address_rate_limit: AddressRateLimit::new(peer_limits.connections_per_minute, allow_private),
            dial_policy: DialPolicy::new(known_peers, allow_private),
            ping: ping::Behaviour::new(
                ping::Config::new().with_interval(PING_INTERVAL).with_timeout(PING_TIMEOUT),
            ),
            streams: Streams::new(inbound),
            identify: nat_traversal::identify(&keypair.public()),
            relay_client,
            relay_server: relay_server.into(),
            hole_punching: nat_traversal::hole_punching(node, allow_private),
            autonat_client: nat_traversal::autonat_client(allow_private),
            autonat_server: nat_traversal::autonat_server(),
            manifest_gossip,
            digest_gossip,
        }
    }

    /// Enables the behaviours that are reserved for known relays, after a node has completed hello.
    pub(crate) fn admit(&mut self, peer: PeerId, domain: Domain) {
        self.dial_policy.admit(peer, domain);
        self.identify.activate(peer);
        self.hole_punching.activate(peer);
        self.autonat_client.activate(peer);
        self.autonat_server.activate(peer);
        self.manifest_gossip.activate(peer);
        self.digest_gossip.activate(peer);
    }

    /// Disables the behaviours that are reserved for known relays, after a node has lost its last
    /// connection with a completed hello.
    pub(crate) fn revoke(&mut self, peer: PeerId) {
        self.dial_policy.revoke(&peer);
        self.identify.suspend(peer);
        self.hole_punching.suspend(peer);
        self.autonat_client.suspend(peer);
        self.autonat_server.suspend(peer);
        self.manifest_gossip.suspend(peer);
        self.digest_gossip.suspend(peer);
    }
}

/// Configuration of the swarm.
pub(crate) struct SwarmConfig {
    /// Channel for inbound streams.
    pub(crate) inbound: mpsc::Sender<InboundStream>,
    /// Allows dials to private addresses on behalf of other relays.
    pub(crate) allow_private: bool,
    /// Relays to which circuits are offered. An empty set permits every relay; `None` disables the
    /// offer.
    pub(crate) offer_to: Option<BTreeSet<Domain>>,
    /// Enables gossip of manifests and digests.
    pub(crate) gossip: bool,
    /// Limits for each remote relay.
    pub(crate) limits: PeerLimits,
}

/// The swarm with all behaviours of a relay.
pub(crate) type RelaySwarm = Swarm<Behaviour>;

/// Builds the swarm. Its connections run as tasks of `tracker`.
pub(crate) fn build(
    key: &SigningKey,
    tracker: &TaskTracker,
    config: SwarmConfig,
) -> Result<RelaySwarm, String> {
    let mut seed = key.seed();
    let keypair = Keypair::ed25519_from_bytes(&mut seed[..]).map_err(|e| format!("the node key: {e}"))?;
    let meshes =
        [gossip::manifest_mesh(&keypair, config.gossip)?, gossip::digest_mesh(&keypair, config.gossip)?];
    let node = keypair.public().to_peer_id();
    let (circuits, relay_client) = relay::client::new(node);
    let transport = transport(&keypair, circuits)?;
    let behaviour = Behaviour::new(&keypair, relay_client, meshes, config);
    let tracker = tracker.clone();
    let config = Config::with_executor(move |task| drop(tracker.spawn(task)))
        .with_idle_connection_timeout(IDLE_TIMEOUT)
        .with_max_negotiating_inbound_streams(MAX_NEGOTIATING);
    Ok(Swarm::new(transport, behaviour, node, config))
}

/// Combines circuits, TCP and QUIC. Circuits and TCP share one upgrade: with libp2p's `SwarmBuilder`, Noise, Yamux and
/// their negotiation would be compiled for each of them.
fn transport(
    keypair: &Keypair,
    circuits: relay::client::Transport,
) -> Result<Boxed<(PeerId, StreamMuxerBox)>, String> {
    let noise = noise::Config::new(keypair).map_err(|e| format!("the TCP transport: {e}"))?;
    let mut muxer = yamux::Config::default();
    muxer.set_max_num_streams(YAMUX_STREAMS);
    let streams = circuits
        .or_transport(tcp::tokio::Transport::new(tcp::Config::default().nodelay(true)))
        .upgrade(Version::V1Lazy)
        .authenticate(noise)
        .multiplex(muxer);

    let mut quic = quic::Config::new(keypair);
    quic.max_idle_timeout = MAX_SILENCE_MS;
    quic.keep_alive_interval = KEEP_ALIVE;
    quic.max_concurrent_stream_limit = MAX_STREAMS;
    quic.max_stream_data = STREAM_WINDOW;
    quic.max_connection_data = CONNECTION_WINDOW;

    let both = streams.or_transport(quic::tokio::Transport::new(quic)).map(|connected, _| match connected {
        Either::Left((peer, muxer)) => (peer, StreamMuxerBox::new(muxer)),
        Either::Right((peer, muxer)) => (peer, StreamMuxerBox::new(muxer)),
    });
    Ok(TransportTimeout::new(both, CONNECTION_TIMEOUT).boxed())
}

fn limits() -> ConnectionLimits {
    let outgoing = u32::try_from(MAX_OWN_DIALS + MAX_NAT_DIALS).unwrap_or(u32::MAX);
    ConnectionLimits::default()
        .with_max_pending_incoming(Some(MAX_PENDING_INCOMING))
        .with_max_pending_outgoing(Some(outgoing))
        .with_max_established_incoming(Some(MAX_INCOMING))
        .with_max_established_per_peer(Some(MAX_PER_PEER))
}
