//! Start and shutdown of a node.

use std::net::{IpAddr, SocketAddr, TcpListener, UdpSocket};
use std::sync::Arc;
use std::time::Duration;

use futures::{FutureExt, StreamExt};
use libp2p::Multiaddr;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::SwarmEvent;
use posthouse_crypto::{Verified, follow};
use posthouse_spec::Signed;
use posthouse_spec::manifest::Manifest;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::config::NodeConfig;
use super::connector::Connector;
use super::dial_addresses::dial_addresses;
use super::digest_gossip::DigestGossip;
use super::directory::Directory;
use super::gossip_message::GossipQueues;
use super::handle::Federation;
use super::hello::Handshake;
use super::hello_queue::HelloQueue;
use super::inbound::{InboundServer, MAX_WAITING};
use super::lane_receiver::LaneReceiver;
use super::lane_scheduler::LaneScheduler;
use super::lane_worker::LaneWorker;
use super::lanes::Lanes;
use super::local_relay::LocalRelay;
use super::manifest_gossip::{MAX_HEARD, ManifestGossip};
use super::network::{MAX_COMMANDS, Network, SwarmTask};
use super::peers::Peers;
use super::reachability::ReachabilityTracker;
use super::requests::Requests;
use super::reservations::{MAX_PUNCHED, hello_on_punched, maintain_reservation};
use super::tasks::Tasks;
use super::unban::end_cut_offs;
use crate::behaviour::{InboundStream, RelaySwarm, SwarmConfig, build};
use crate::discovery::Discovery;
use crate::error::BindError;
use crate::host::{Host, Outbox};

/// Interval between attempts to bind a port that is still in use.
const PORT_RETRY: Duration = Duration::from_millis(5);
/// Timeout for the tasks at shutdown, after which their connections are closed.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

/// A node that has bound its ports and waits for the manifest that contains them.
pub struct Listening {
    config: NodeConfig,
    swarm: RelaySwarm,
    connections: TaskTracker,
    inbound: mpsc::Receiver<InboundStream>,
    addresses: Vec<String>,
}

/// A running node.
pub struct Node {
    federation: Federation,
    addresses: Vec<String>,
    tasks: Tasks,
    /// Tasks of the connections. They end with the swarm, after all others.
    connections: TaskTracker,
    swarm: JoinHandle<()>,
    swarm_cancel: CancellationToken,
}

impl std::fmt::Debug for Listening {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Listening").field("addresses", &self.addresses).finish_non_exhaustive()
    }
}

impl std::fmt::Debug for Node {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Node").field("addresses", &self.addresses).finish_non_exhaustive()
    }
}

impl Node {
    /// Binds the ports without accepting connections yet.
    ///
    /// # Errors
    /// An address is invalid or in use.
    pub async fn listen(config: NodeConfig) -> Result<Listening, BindError> {
        let connections = TaskTracker::new();
        let (sender, inbound) = mpsc::channel(MAX_WAITING);
        let swarm_config = SwarmConfig {
            inbound: sender,
            allow_private: config.allow_private,
            offer_to: config.circuits.offer_to.clone(),
            gossip: config.gossip,
            limits: config.limits,
        };
        let mut swarm = build(&config.node_key, &connections, swarm_config).map_err(BindError::Setup)?;
        for text in &config.listen {
            listen_on(&mut swarm, text).await?;
        }
        // An unspecified address results in one listen address for each interface. The known ones
        // are reported together with the first.
        while swarm.next().now_or_never().is_some() {}
        let addresses = swarm.listeners().map(ToString::to_string).collect();
        Ok(Listening { config, swarm, connections, inbound, addresses })
    }

    /// Returns the listen addresses.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        self.addresses.clone()
    }

    /// Returns a handle for the relay.
    #[must_use]
    pub fn federation(&self) -> Federation {
        self.federation.clone()
    }

    /// Ends all tasks of the node and waits for them. Envelopes that are being received are stored
    /// and acknowledged first.
    pub async fn shutdown(self) {
        self.tasks.cancel.cancel();
        self.tasks.tracker.close();
        if tokio::time::timeout(SHUTDOWN_TIMEOUT, self.tasks.tracker.wait()).await.is_err() {
            let left = self.tasks.tracker.len();
            tracing::warn!(left, "tasks did not end in time; their connections are closed now");
        }
        self.swarm_cancel.cancel();
        if let Err(error) = self.swarm.await {
            tracing::error!(%error, "the swarm task failed");
        }
        self.connections.close();
        let ended = async {
            self.tasks.tracker.wait().await;
            self.connections.wait().await;
        };
        if tokio::time::timeout(SHUTDOWN_TIMEOUT, ended).await.is_err() {
            tracing::error!(left = self.tasks.tracker.len(), "tasks of the node did not end in time");
        }
        if tokio::time::timeout(SHUTDOWN_TIMEOUT, wait_for_udp_ports(&self.addresses)).await.is_err() {
            tracing::warn!("the UDP ports were not released in time");
        }
    }
}

/// Runs the swarm, without which no other relay is reachable. Cancels `failed` if it panics.
async fn run_swarm(swarm: impl Future<Output = ()>, failed: CancellationToken) {
    let guard = failed.drop_guard();
    swarm.await;
    guard.disarm();
}

/// Waits until the UDP ports can be bound again. The QUIC endpoint releases them in a task of its
/// own that cannot be joined, and the next node needs them.
async fn wait_for_udp_ports(addresses: &[String]) {
    for socket in addresses.iter().filter_map(|text| udp_socket(&text.parse().ok()?)) {
        while UdpSocket::bind(socket).is_err() {
            tokio::time::sleep(PORT_RETRY).await;
        }
    }
}

fn udp_socket(address: &Multiaddr) -> Option<SocketAddr> {
    let mut parts = address.iter();
    let ip = match parts.next()? {
        Protocol::Ip4(ip) => IpAddr::from(ip),
        Protocol::Ip6(ip) => IpAddr::from(ip),
        _ => return None,
    };
    match parts.next()? {
        Protocol::Udp(port) => Some(SocketAddr::from((ip, port))),
        _ => None,
    }
}

async fn listen_on(swarm: &mut RelaySwarm, text: &str) -> Result<(), BindError> {
    let bad =
        |why: &dyn std::fmt::Display| BindError::Address { address: text.to_owned(), why: why.to_string() };
    let taken = |why: String| BindError::Listen { address: text.to_owned(), why };
    let address: Multiaddr = text.parse().map_err(|e| bad(&e))?;
    check_tcp_port(&address).map_err(|e| taken(e.to_string()))?;
    let id = swarm.listen_on(address).map_err(|e| match e {
        libp2p::TransportError::MultiaddrNotSupported(_) => bad(&"only QUIC and TCP on an IP address"),
        libp2p::TransportError::Other(error) => taken(error.to_string()),
    })?;
    loop {
        match swarm.select_next_some().await {
            SwarmEvent::NewListenAddr { listener_id, .. } if listener_id == id => return Ok(()),
            SwarmEvent::ListenerClosed { listener_id, reason, .. } if listener_id == id => {
                let why = reason.err().map_or_else(|| "the socket was closed".to_owned(), |e| e.to_string());
                return Err(taken(why));
            }
            _ => {}
        }
    }
}

/// Checks that a TCP port is free by binding a plain socket. libp2p allows TCP listeners to share a
/// port, so two relays on one machine could receive each other's connections.
fn check_tcp_port(address: &Multiaddr) -> std::io::Result<()> {
    let mut parts = address.iter();
    let ip = match parts.next() {
        Some(Protocol::Ip4(ip)) => IpAddr::from(ip),
        Some(Protocol::Ip6(ip)) => IpAddr::from(ip),
        _ => return Ok(()),
    };
    match parts.next() {
        Some(Protocol::Tcp(port)) if port != 0 => TcpListener::bind(SocketAddr::from((ip, port))).map(drop),
        _ => Ok(()),
    }
}

impl Listening {
    /// Returns the listen addresses, with the ports that the operating system chose.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        self.addresses.clone()
    }

    /// Starts the node as the relay that `manifest` describes. Must be called within a Tokio
    /// runtime.
    ///
    /// # Errors
    /// The manifest does not belong to this relay, or does not list this node.
    pub fn start(self, manifest: Signed<Manifest>, host: Arc<dyn Host>) -> Result<Node, BindError> {
        let Self { config, swarm, connections, inbound, addresses } = self;
        let NodeConfig {
            domain,
            node_key,
            listen: _,
            overrides,
            policy,
            allow_private,
            circuits,
            gossip: _,
            limits,
            clock,
            failed,
        } = config;
        let manifest = follow(&domain, None, &manifest).map_err(|e| BindError::Manifest(e.to_string()))?;
        if !manifest.lists_node(&node_key.public(), clock()) {
            return Err(BindError::Manifest("it does not list this node's key, or not at this time".into()));
        }
        if policy.permits_nobody() {
            tracing::info!("the policy allows no other relay; `peers allow DOMAIN` allows one");
        }
        let discovery = Discovery::new(overrides, allow_private).for_relay(&domain);
        let local = Arc::new(LocalRelay::new(domain, node_key, manifest, policy, clock));
        let tasks = Tasks::new();
        let peers = Arc::new(Peers::new(limits));
        let hello_queue = Arc::new(HelloQueue::default());
        let reachability = Arc::new(ReachabilityTracker::default());
        let (commands, command_queue) = mpsc::channel(MAX_COMMANDS);
        let (punched, punched_queue) = mpsc::channel(MAX_PUNCHED);
        let (manifests, heard_manifests) = mpsc::channel(MAX_HEARD);
        let (digests, heard_digests) = mpsc::channel(MAX_HEARD);
        let network = Network::new(commands);
        let directory = Arc::new(Directory::new(Arc::clone(&local), Arc::clone(&host), discovery));
        let handshake = Arc::new(Handshake {
            local: Arc::clone(&local),
            host: Arc::clone(&host),
            directory: Arc::clone(&directory),
            peers: Arc::clone(&peers),
            network: network.clone(),
            hello_queue: Arc::clone(&hello_queue),
        });
        let connector = Connector {
            local: Arc::clone(&local),
            directory: Arc::clone(&directory),
            handshake: Arc::clone(&handshake),
            peers: Arc::clone(&peers),
            network: network.clone(),
            reachability: Arc::clone(&reachability),
            tasks: tasks.clone(),
        };
        let worker = LaneWorker {
            local: Arc::clone(&local),
            outbox: Arc::clone(&host) as Arc<dyn Outbox>,
            connector: connector.clone(),
            scheduler: Arc::new(LaneScheduler::new()),
            cancel: tasks.cancel.clone(),
        };
        let lanes = Arc::new(Lanes::new(worker, tasks.clone()));
        let lane_receiver = LaneReceiver {
            local: Arc::clone(&local),
            host: Arc::clone(&host),
            peers: Arc::clone(&peers),
            tasks: tasks.clone(),
        };
        let inbound_server = Arc::new(InboundServer {
            host: Arc::clone(&host),
            peers: Arc::clone(&peers),
            network,
            handshake,
            lane_receiver,
            tasks: tasks.clone(),
        });
        let swarm_cancel = CancellationToken::new();
        let clock = Arc::clone(&local.clock);
        let swarm_task = SwarmTask::new(
            swarm,
            command_queue,
            Arc::clone(&peers),
            Arc::clone(&reachability),
            punched,
            GossipQueues { manifests, digests },
            clock,
        );
        let swarm = tokio::spawn(run_swarm(swarm_task.run(swarm_cancel.clone()), failed));
        drop(tasks.spawn(inbound_server.run(inbound)));
        tasks.spawn_cancellable(Arc::clone(&lanes).scan_outbox(Arc::clone(&host) as Arc<dyn Outbox>));
        tasks.spawn_cancellable(Arc::clone(&lanes).run(hello_queue));
        tasks.spawn_cancellable(greet_neighbours(Arc::clone(&host), Arc::clone(&lanes)));
        tasks.spawn_cancellable(hello_on_punched(connector.clone(), punched_queue));
        tasks.spawn_cancellable(test_announced_addresses(connector.clone()));
        tasks.spawn_cancellable(end_cut_offs(connector.clone()));
        directory.on_pinned(close_delisted(connector.clone()));
        let gossip = ManifestGossip {
            local: Arc::clone(&local),
            directory: Arc::clone(&directory),
            peers: Arc::clone(&peers),
            network: connector.network.clone(),
            tasks: tasks.clone(),
        };
        tasks.spawn_cancellable(gossip.run(heard_manifests));
        let digests = DigestGossip {
            local: Arc::clone(&local),
            host,
            directory: Arc::clone(&directory),
            peers: Arc::clone(&peers),
            network: connector.network.clone(),
        };
        tasks.spawn_cancellable(digests.run(heard_digests));
        for through in circuits.through {
            tasks.spawn_cancellable(maintain_reservation(connector.clone(), through));
        }
        let federation = Federation { local, lanes, requests: Requests { connector }, directory, peers };
        Ok(Node { federation, addresses, tasks, connections, swarm, swarm_cancel })
    }
}

/// Returns a callback that closes sessions with nodes that the newest manifest of their relay no
/// longer lists. A stolen key is useless after it was replaced.
fn close_delisted(connector: Connector) -> impl Fn(&Verified<Manifest>) + Send + Sync + 'static {
    move |manifest| {
        connector.peers.update_manifest(manifest);
        for connection in connector.peers.delisted(connector.local.now()) {
            tracing::info!(
                domain = %manifest.domain, %connection,
                "closed: the relay has replaced that node"
            );
            let network = connector.network.clone();
            connector.tasks.spawn_cancellable(async move { network.close(connection).await });
        }
    }
}

/// Lets other relays test the addresses in this relay's manifest. Its own names may resolve to any
/// address.
async fn test_announced_addresses(connector: Connector) {
    let announced = dial_addresses(&connector.local.manifest(), true).await.into_all();
    connector.reachability.set_announced(announced.clone());
    connector.network.test(announced).await;
}

/// Dials every relay with which this one shares a room or a lane, so that items that wait there are
/// sent immediately. A relay that is unreachable now does the same after its own start.
async fn greet_neighbours(host: Arc<dyn Host>, lanes: Arc<Lanes>) {
    match host.neighbours().await {
        Ok(neighbours) => lanes.dial_once(neighbours),
        Err(error) => tracing::error!(%error, "the store did not return the relays to contact"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_swarm_that_ends_by_a_panic_is_no_secret() {
        let failed = CancellationToken::new();
        run_swarm(async {}, failed.clone()).await;
        assert!(!failed.is_cancelled(), "it was asked to end");
        let ended =
            tokio::spawn(run_swarm(async { panic!("a mistake in the program") }, failed.clone())).await;
        assert!(ended.is_err() && failed.is_cancelled());
    }
}
