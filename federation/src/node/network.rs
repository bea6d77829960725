//! The task that owns the swarm, and the handle through which other tasks send it commands.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use libp2p::core::{ConnectedPoint, Endpoint};
use libp2p::multiaddr::Protocol as Part;
use libp2p::swarm::dial_opts::{DialOpts, PeerCondition};
use libp2p::swarm::{ConnectionId, DialError, ListenError, SwarmEvent};
use libp2p::{Multiaddr, PeerId, Stream, ping};
use posthouse_spec::Millis;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

use super::config::Clock;
use super::dial_failure::{DialFailure, cause};
use super::gossip_message::{GossipQueues, Mesh, Validation};
use super::listeners::{Listeners, Reservation, ReserveReply};
use super::obstacles::Obstacle;
use super::peers::Peers;
use super::reachability::ReachabilityTracker;
use super::status::ConnectionInfo;
use crate::behaviour::{BehaviourEvent, MAX_OWN_DIALS, OpenReply, Protocol, RelaySwarm};

/// Maximum number of queued commands.
pub(crate) const MAX_COMMANDS: usize = 256;
/// Timeout for a dial permit. It is well below the timeout for a whole connection attempt.
const PERMIT_TIMEOUT: Duration = Duration::from_secs(5);
/// Time after which a connection without hello is closed, milliseconds.
const HELLO_DEADLINE_MS: u64 = 15_000;
/// Interval at which connections without hello are closed.
const INSPECTION_INTERVAL: Duration = Duration::from_secs(2);
/// Timeout for closing all connections at shutdown.
const CLOSING_TIMEOUT: Duration = Duration::from_secs(2);

type DialReply = oneshot::Sender<Result<ConnectionId, DialFailure>>;

/// A dial in progress. It holds its permit until it ends, even if the requester has given up.
#[derive(Debug)]
pub(crate) struct PendingDial {
    reply: DialReply,
    _permit: OwnedSemaphorePermit,
}

/// Command for the swarm task.
#[derive(Debug)]
pub(crate) enum Command {
    Dial { peer: PeerId, addresses: Vec<Multiaddr>, dial: PendingDial },
    Open { peer: PeerId, connection: ConnectionId, protocol: Protocol, reply: OpenReply },
    Close(ConnectionId),
    Expel(ConnectionId),
    Admit(PeerId),
    Reserve { address: Multiaddr, reply: ReserveReply },
    Test(Vec<Multiaddr>),
    Publish(Mesh, Vec<u8>),
    SubscribeShards(BTreeSet<u8>),
    Validate(Validation),
}

/// A direct connection that was created by hole punching.
#[derive(Debug)]
pub(crate) struct Punched {
    pub(crate) peer: PeerId,
    pub(crate) connection: ConnectionId,
}

/// Handle of the swarm task.
#[derive(Debug, Clone)]
pub(crate) struct Network {
    commands: mpsc::Sender<Command>,
    /// Permits for dials. The swarm would refuse excess dials with an error that looks like a
    /// failure of the other relay.
    dial_permits: Arc<Semaphore>,
}

impl Network {
    pub(crate) fn new(commands: mpsc::Sender<Command>) -> Self {
        Self { commands, dial_permits: Arc::new(Semaphore::new(MAX_OWN_DIALS)) }
    }

    /// Connects to a node at one of its addresses.
    pub(crate) async fn dial(
        &self,
        peer: PeerId,
        addresses: Vec<Multiaddr>,
    ) -> Result<ConnectionId, DialFailure> {
        let permit =
            tokio::time::timeout(PERMIT_TIMEOUT, Arc::clone(&self.dial_permits).acquire_owned()).await;
        // The semaphore is never closed.
        let Ok(Ok(permit)) = permit else {
            let why = format!("{MAX_OWN_DIALS} other dials of this relay are running; it is retried later");
            return Err(DialFailure::AtCapacity(why));
        };
        self.request(|reply| Command::Dial { peer, addresses, dial: PendingDial { reply, _permit: permit } })
            .await
    }

    /// Opens a stream on a connection.
    pub(crate) async fn open(
        &self,
        peer: PeerId,
        connection: ConnectionId,
        protocol: Protocol,
    ) -> Result<Stream, String> {
        self.request(|reply| Command::Open { peer, connection, protocol, reply }).await
    }

    /// Closes a connection.
    pub(crate) async fn close(&self, connection: ConnectionId) {
        // If the swarm task has ended, all connections are closed.
        let _ = self.commands.send(Command::Close(connection)).await;
    }

    /// Closes a connection that has broken rules, and makes its address wait longer for new ones.
    pub(crate) async fn expel(&self, connection: ConnectionId) {
        let _ = self.commands.send(Command::Expel(connection)).await;
    }

    /// Enables the behaviours for known relays, after a node has completed hello.
    pub(crate) async fn admit(&self, peer: PeerId) {
        let _ = self.commands.send(Command::Admit(peer)).await;
    }

    /// Requests a reservation from the relay at a `…/p2p-circuit` address.
    pub(crate) async fn reserve(&self, address: Multiaddr) -> Result<Reservation, String> {
        self.request(|reply| Command::Reserve { address, reply }).await
    }

    /// Lets other relays test these addresses of this one.
    pub(crate) async fn test(&self, addresses: Vec<Multiaddr>) {
        let _ = self.commands.send(Command::Test(addresses)).await;
    }

    /// Publishes a gossip message.
    pub(crate) async fn publish(&self, mesh: Mesh, data: Vec<u8>) {
        let _ = self.commands.send(Command::Publish(mesh, data)).await;
    }

    /// Subscribes to the digests of these shards only.
    pub(crate) async fn subscribe_shards(&self, shards: BTreeSet<u8>) {
        let _ = self.commands.send(Command::SubscribeShards(shards)).await;
    }

    /// Reports the result of the validation of a gossip message.
    pub(crate) async fn report_validation(&self, validation: Validation) {
        let _ = self.commands.send(Command::Validate(validation)).await;
    }

    async fn request<T, E: From<String>>(
        &self,
        command: impl FnOnce(oneshot::Sender<Result<T, E>>) -> Command,
    ) -> Result<T, E> {
        let (reply, answer) = oneshot::channel();
        self.commands.send(command(reply)).await.map_err(|_| "this relay is shutting down".to_owned())?;
        answer.await.map_err(|_| "the connection was closed".to_owned())?
    }
}

/// State of the swarm task.
pub(crate) struct SwarmTask {
    pub(super) swarm: RelaySwarm,
    commands: mpsc::Receiver<Command>,
    peers: Arc<Peers>,
    pub(super) reachability: Arc<ReachabilityTracker>,
    pub(super) clock: Clock,
    dials: HashMap<ConnectionId, PendingDial>,
    pub(super) listeners: Listeners,
    pub(super) punched: mpsc::Sender<Punched>,
    pub(super) gossip_queues: GossipQueues,
}

impl SwarmTask {
    /// Creates the task for a swarm.
    pub(crate) fn new(
        swarm: RelaySwarm,
        commands: mpsc::Receiver<Command>,
        peers: Arc<Peers>,
        reachability: Arc<ReachabilityTracker>,
        punched: mpsc::Sender<Punched>,
        gossip_queues: GossipQueues,
        clock: Clock,
    ) -> Self {
        if !swarm.behaviour().memory.is_enabled() {
            reachability.obstacles.record(Obstacle::MemoryUnknown, clock());
        }
        let (dials, listeners) = (HashMap::new(), Listeners::default());
        Self { swarm, commands, peers, reachability, clock, dials, listeners, punched, gossip_queues }
    }

    /// Runs until `cancel`, then closes every connection.
    pub(crate) async fn run(mut self, cancel: CancellationToken) {
        let mut inspection = tokio::time::interval(INSPECTION_INTERVAL);
        inspection.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                () = cancel.cancelled() => break,
                event = self.swarm.select_next_some() => self.handle_event(event),
                Some(command) = self.commands.recv() => self.handle_command(command),
                _ = inspection.tick() => self.close_silent(),
            }
        }
        let connected: Vec<PeerId> = self.swarm.connected_peers().copied().collect();
        for peer in connected {
            // An error means that the peer has already disconnected.
            let _ = self.swarm.disconnect_peer_id(peer);
        }
        let closing = async {
            while self.swarm.network_info().num_peers() > 0 {
                let event = self.swarm.select_next_some().await;
                self.handle_event(event);
            }
        };
        // A peer that does not close in time notices the closed socket.
        let _ = tokio::time::timeout(CLOSING_TIMEOUT, closing).await;
    }

    fn handle_command(&mut self, command: Command) {
        match command {
            Command::Open { peer, connection, protocol, reply } => {
                self.swarm.behaviour_mut().streams.open(peer, connection, protocol, reply);
            }
            Command::Close(connection) => {
                self.swarm.close_connection(connection);
            }
            Command::Expel(connection) => {
                self.swarm.behaviour_mut().address_rate_limit.expel(connection);
                self.swarm.close_connection(connection);
            }
            Command::Dial { peer, addresses, dial } => self.dial(peer, addresses, dial),
            Command::Admit(peer) => self.update_admission(peer),
            Command::Reserve { address, reply } => self.reserve(address, reply),
            Command::Test(addresses) => self.test(&addresses),
            Command::Publish(mesh, data) => self.publish(mesh, data),
            Command::SubscribeShards(shards) => self.subscribe_shards(&shards),
            Command::Validate(validation) => self.report_validation(validation),
        }
    }

    fn dial(&mut self, peer: PeerId, addresses: Vec<Multiaddr>, pending: PendingDial) {
        // QUIC dials use the listen port, so that the NAT mapping is also valid for inbound
        // connections. TCP dials use a new port, so that a connection after a crash is not confused
        // with the previous one.
        let quic = addresses.iter().all(|address| address.iter().any(|part| part == Part::QuicV1));
        let dial = DialOpts::peer_id(peer).addresses(addresses).condition(PeerCondition::Always);
        let dial = if quic { dial.build() } else { dial.allocate_new_port().build() };
        let connection = dial.connection_id();
        self.swarm.behaviour_mut().dial_policy.register_own_dial(connection);
        match self.swarm.dial(dial) {
            Ok(()) => {
                self.dials.insert(connection, pending);
            }
            Err(error) => {
                self.swarm.behaviour_mut().dial_policy.forget_own_dial(connection);
                self.fail_dial(pending, &error);
            }
        }
    }

    fn fail_dial(&self, dial: PendingDial, error: &DialError) {
        if let DialError::Denied { cause } = error {
            self.record(Obstacle::of(cause));
        }
        let _ = dial.reply.send(Err(DialFailure::of(error)));
    }

    fn record(&self, obstacle: Option<Obstacle>) {
        if let Some(obstacle) = obstacle {
            self.reachability.obstacles.record(obstacle, (self.clock)());
        }
    }

    /// Enables or disables the behaviours for known relays. A node may use them as long as it has a
    /// connection with a completed hello, and as the relay of that hello.
    fn update_admission(&mut self, peer: PeerId) {
        match self.peers.domain_of(peer) {
            Some(domain) => self.swarm.behaviour_mut().admit(peer, domain),
            None => self.swarm.behaviour_mut().revoke(peer),
        }
    }

    fn handle_event(&mut self, event: SwarmEvent<BehaviourEvent>) {
        match event {
            SwarmEvent::ConnectionEstablished { peer_id, connection_id, endpoint, .. } => {
                let info = connection_info(&endpoint);
                tracing::debug!(
                    peer = %peer_id, %connection_id, inbound = info.inbound, via = info.via,
                    "connected"
                );
                self.peers.add_connection(connection_id, peer_id, info.inbound, (self.clock)());
                self.peers.set_info(connection_id, info);
                self.reachability.obstacles.connected();
                let unwanted = |dial: PendingDial| dial.reply.send(Ok(connection_id)).is_err();
                if self.dials.remove(&connection_id).is_some_and(unwanted) {
                    // The requester has given up or has connected through another dial.
                    self.swarm.close_connection(connection_id);
                }
            }
            SwarmEvent::ConnectionClosed { peer_id, connection_id, cause, .. } => {
                tracing::debug!(peer = %peer_id, %connection_id, ?cause, "connection closed");
                self.peers.remove_connection(connection_id);
                self.update_admission(peer_id);
            }
            SwarmEvent::OutgoingConnectionError { connection_id, error, .. } => {
                if let Some(dial) = self.dials.remove(&connection_id) {
                    self.fail_dial(dial, &error);
                }
            }
            SwarmEvent::IncomingConnectionError { error, .. } => {
                tracing::debug!(%error, "an incoming connection failed");
                if let ListenError::Denied { cause } = &error {
                    self.record(Obstacle::of(cause));
                }
            }
            SwarmEvent::Behaviour(BehaviourEvent::Ping(ping::Event {
                connection, result: Ok(took), ..
            })) => {
                if let Some(session) = self.peers.session_on(connection) {
                    session.activity.handle_pong(took);
                }
            }
            // Peers without support for ping are detected by the transport's own timeout.
            SwarmEvent::Behaviour(BehaviourEvent::Ping(ping::Event {
                connection,
                result: Err(failure),
                ..
            })) if !matches!(failure, ping::Failure::Unsupported) => {
                // On a slow link a ping waits behind a large frame, whose progress proves as much.
                if self.peers.session_on(connection).is_some_and(|session| session.activity.is_transferring())
                {
                    return;
                }
                tracing::debug!(%connection, %failure, "no answer to a ping, the connection is closed");
                self.swarm.close_connection(connection);
            }
            SwarmEvent::NewListenAddr { listener_id, .. } => self.listeners.granted(listener_id),
            SwarmEvent::ListenerError { error, .. } => self.record(Some(Obstacle::Accept(cause(&error)))),
            SwarmEvent::ListenerClosed { listener_id, reason, addresses } => {
                let why =
                    reason.as_ref().err().map_or_else(|| "the connection ended".to_owned(), |e| cause(e));
                if !self.listeners.closed(listener_id, &why) && reason.is_err() {
                    self.record(Some(Obstacle::PortClosed(format!("{addresses:?}: {why}"))));
                }
            }
            SwarmEvent::Behaviour(
                BehaviourEvent::ManifestGossip(event) | BehaviourEvent::DigestGossip(event),
            ) => {
                self.handle_gossip(event);
            }
            SwarmEvent::Behaviour(event) => self.handle_nat_event(event),
            _ => {}
        }
    }

    fn close_silent(&mut self) {
        let now = (self.clock)();
        for connection in self.peers.without_hello(Millis(now.0.saturating_sub(HELLO_DEADLINE_MS))) {
            tracing::debug!(%connection, "closed: there was no hello in time");
            self.swarm.close_connection(connection);
        }
        for connection in self.peers.delisted(now) {
            tracing::info!(%connection, "closed: the relay's manifest no longer lists that node");
            self.swarm.close_connection(connection);
        }
    }
}

fn connection_info(endpoint: &ConnectedPoint) -> ConnectionInfo {
    let address = endpoint.get_remote_address();
    let via = match endpoint {
        _ if endpoint.is_relayed() => "circuit",
        _ if address.iter().any(|part| part == Part::QuicV1) => "quic",
        _ => "tcp",
    };
    // In hole punching both sides dial, and they agree on which one counts as called.
    let called = matches!(
        endpoint,
        ConnectedPoint::Listener { .. } | ConnectedPoint::Dialer { role_override: Endpoint::Listener, .. }
    );
    ConnectionInfo { via, address: address.to_string(), inbound: called }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_dial_beyond_what_the_swarm_takes_waits_for_another_to_end() {
        let (commands, mut queue) = mpsc::channel(MAX_OWN_DIALS + 1);
        let network = Network::new(commands);
        // Tokio's cooperative scheduling would interrupt a task that does this much at once.
        let dial = |_| Box::pin(tokio::task::unconstrained(network.dial(PeerId::random(), Vec::new())));
        let mut dials: Vec<_> = (0..=MAX_OWN_DIALS).map(dial).collect();
        for dial in &mut dials {
            assert!(futures::poll!(dial).is_pending());
        }
        assert_eq!(queue.len(), MAX_OWN_DIALS);
        let ended = queue.recv().await;
        // The requester may give up. The permit is released when the swarm has finished the dial.
        drop(dials.remove(0));
        assert!(futures::poll!(&mut dials[MAX_OWN_DIALS - 1]).is_pending());
        assert_eq!(queue.len(), MAX_OWN_DIALS - 1);
        drop(ended);
        assert!(futures::poll!(&mut dials[MAX_OWN_DIALS - 1]).is_pending());
        assert_eq!(queue.len(), MAX_OWN_DIALS);
    }
}
