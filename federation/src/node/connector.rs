//! Establishes sessions: returns the current session with a relay, or creates one by look-up, dial
//! and hello.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use libp2p::PeerId;
use libp2p::multiaddr::Protocol;
use libp2p::swarm::ConnectionId;
use posthouse_spec::Domain;
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::hello::PeerRule;

use super::dial_addresses::{DialAddresses, circuit_address, dial_addresses};
use super::dial_failure::DialFailure;
use super::directory::Directory;
use super::hello::Handshake;
use super::local_relay::LocalRelay;
use super::network::Network;
use super::peers::{Peer, Peers, Session, wait_for_session};
use super::reachability::ReachabilityTracker;
use super::tasks::Tasks;
use crate::behaviour::peer_of;
use crate::error::PeerError;
use crate::link::Violation;

/// Time for which QUIC is tried alone before TCP is tried, too.
const QUIC_HEAD_START: Duration = Duration::from_secs(1);
/// Time after which the next node of a relay is dialled, too, and the maximum number of
/// simultaneous dials.
const NODE_HEAD_START: Duration = Duration::from_secs(2);
const MAX_NODES_AT_ONCE: usize = 4;
/// Timeout for the addresses of a relay that is also reachable by circuit. It leaves most of
/// [`CONNECT_TIMEOUT`] for the circuits, and still lets both transports time out before a node is
/// given up.
const DIRECT_TIMEOUT: Duration = Duration::from_secs(10);
/// Timeout for look-up and dial together.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(25);

/// Establishes sessions with other relays.
#[derive(Clone)]
pub(crate) struct Connector {
    pub(crate) local: Arc<LocalRelay>,
    pub(crate) directory: Arc<Directory>,
    pub(crate) handshake: Arc<Handshake>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) network: Network,
    pub(crate) reachability: Arc<ReachabilityTracker>,
    pub(crate) tasks: Tasks,
}

/// Permitted routes to a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Routes {
    /// Direct connections only.
    Direct,
    /// Direct connections and circuits.
    All,
}

impl Connector {
    /// Returns the current session with a relay, or establishes one. If both relays dial, the first
    /// connection counts.
    pub(crate) async fn session(&self, domain: &Domain) -> Result<Arc<Session>, PeerError> {
        self.session_via(domain, Routes::All).await
    }

    /// Establishes a session without a circuit. The future is boxed, because dialling by circuit
    /// calls this function recursively.
    pub(crate) fn session_directly(
        &self,
        domain: &Domain,
    ) -> BoxFuture<'static, Result<Arc<Session>, PeerError>> {
        let (this, domain) = (self.clone(), domain.clone());
        async move {
            let session = this.session_via(&domain, Routes::Direct).await?;
            if this.peers.is_circuit(session.connection) {
                let why = "it is itself reachable only by circuit".to_owned();
                return Err(PeerError::Unreachable { domain, why });
            }
            Ok(session)
        }
        .boxed()
    }

    async fn session_via(&self, domain: &Domain, routes: Routes) -> Result<Arc<Session>, PeerError> {
        let refused = |detail: String| PeerError::Refused {
            domain: domain.clone(),
            rule: PeerRule::NotAllowed,
            detail,
        };
        if *domain == self.local.domain {
            return Err(refused("this is the relay itself".into()));
        }
        if !self.local.permits(domain) {
            return Err(refused(format!("the operator of {} does not federate with it", self.local.domain)));
        }
        if let Some(Violation { rule, detail }) = self.peers.conduct.cut_off(domain, self.local.now()) {
            return Err(PeerError::Refused { domain: domain.clone(), rule, detail });
        }
        let peer = self.peers.peer(domain);
        if let Some(session) = peer.session() {
            return Ok(session);
        }
        let mut watch = peer.watch();
        // The attempt runs in its own task. If the caller gives up, a started hello is still
        // completed, because the other side relies on it.
        let (this, name) = (self.clone(), domain.clone());
        let mut attempt = self.tasks.spawn(async move { this.attempt(&name, &peer, routes).await });
        tokio::select! {
            biased;
            appeared = wait_for_session(&mut watch, Option::is_some) => {
                appeared.ok_or_else(|| shutting_down(domain))
            }
            ended = &mut attempt => match ended {
                Ok(Err(error)) => Err(error),
                // The attempt succeeded, even if the session has ended since.
                Ok(Ok(session)) => Ok(session),
                Err(_) => Err(shutting_down(domain)),
            },
        }
    }

    async fn attempt(&self, domain: &Domain, peer: &Peer, routes: Routes) -> Result<Arc<Session>, PeerError> {
        let asked = self.local.now();
        let Some(guard) = self.tasks.cancel.run_until_cancelled(peer.dialling.lock()).await else {
            return Err(shutting_down(domain));
        };
        if let Some(session) = peer.session() {
            return Ok(session);
        }
        // A failure that happened while this attempt waited for the lock is its result, too; an
        // earlier one is not.
        let waited = self.local.now().0.saturating_sub(asked.0) + 1;
        if let Some(error) = peer.recent_failure(self.local.now(), waited) {
            return Err(error);
        }
        let result = match self.dial_unless_called(domain, peer, routes).await {
            Ok(None) => Ok(()),
            Ok(Some((node, connection))) => self.handshake.initiate(domain, node, connection).await,
            Err(error) => Err(error),
        };
        drop(guard);
        match (peer.session(), result) {
            (Some(session), _) => Ok(session),
            (None, Ok(())) => Err(PeerError::Unreachable {
                domain: domain.clone(),
                why: "the connection was closed right after hello".into(),
            }),
            (None, Err(error)) => {
                tracing::debug!(%error, "no session could be established");
                if matches!(error, PeerError::AtCapacity { .. }) {
                    return Err(error);
                }
                peer.record_failure(error.clone(), self.local.now(), rand::random());
                Err(error)
            }
        }
    }

    /// Dials the relay, unless it connects first.
    async fn dial_unless_called(
        &self,
        domain: &Domain,
        peer: &Peer,
        routes: Routes,
    ) -> Result<Option<(PeerId, ConnectionId)>, PeerError> {
        let mut watch = peer.watch();
        tokio::select! {
            () = self.tasks.cancel.cancelled() => Err(shutting_down(domain)),
            _ = wait_for_session(&mut watch, Option::is_some) => Ok(None),
            reached = self.look_up_and_dial(domain, routes) => reached.map(Some),
            () = tokio::time::sleep(CONNECT_TIMEOUT) => Err(PeerError::Timeout {
                domain: domain.clone(),
                what: "the connection attempt",
                after: CONNECT_TIMEOUT,
            }),
        }
    }

    async fn look_up_and_dial(
        &self,
        domain: &Domain,
        routes: Routes,
    ) -> Result<(PeerId, ConnectionId), PeerError> {
        let overridden = self.directory.is_overridden(domain).await?;
        let trusted = self.directory.discovery.trusts(domain, overridden);
        let pinned = self.directory.pinned(domain).await?;
        // The overrides file has priority: its addresses may be newer than those of the pinned
        // manifest.
        let fresh = overridden || pinned.is_none();
        let manifest = match (fresh, pinned) {
            (false, Some(pinned)) => pinned,
            (_, pinned) => match (self.directory.discover_for_dial(domain).await, pinned) {
                (Ok(found), _) => found,
                (Err(error), Some(pinned)) => {
                    tracing::debug!(%error, "the look-up failed; the pinned manifest is used");
                    pinned
                }
                (Err(error), None) => return Err(error),
            },
        };
        self.peers.publish(domain);
        let failed = match self.dial_any(domain, &manifest, trusted, routes).await {
            Ok(reached) => return Ok(reached),
            Err(error) if fresh || matches!(error, PeerError::AtCapacity { .. }) => return Err(error),
            Err(error) => error,
        };
        // The relay's addresses may have changed since its manifest was pinned.
        match self.directory.discover_for_dial(domain).await {
            Ok(newer) if newer.seq > manifest.seq => self.dial_any(domain, &newer, trusted, routes).await,
            _ => Err(failed),
        }
    }

    async fn dial_any(
        &self,
        domain: &Domain,
        manifest: &Manifest,
        trusted: bool,
        routes: Routes,
    ) -> Result<(PeerId, ConnectionId), PeerError> {
        let addresses = dial_addresses(manifest, trusted).await;
        let now = self.local.now();
        let valid = |node: &&posthouse_spec::manifest::Node| manifest.lists_node(&node.key, now);
        let mut tried = addresses.left_out.clone();
        let mut at_capacity = false;
        let mut failed = |failure: DialFailure| {
            at_capacity |= matches!(failure, DialFailure::AtCapacity(_));
            failure.to_string()
        };
        let nodes: Vec<_> = manifest.nodes.iter().filter(valid).filter_map(|n| peer_of(&n.key)).collect();
        let circuits = manifest.circuits.as_ref().filter(|_| routes == Routes::All);
        let circuits = circuits.filter(|through| !through.is_empty());
        // Without any address the direct attempt is skipped if there are circuits. Otherwise it
        // reports the reason.
        if !addresses.is_empty() || circuits.is_none() {
            let dialling =
                first_reachable(&nodes, |node| self.dial(node, &addresses), |why| tried.push(failed(why)));
            let timeout = if circuits.is_some() { DIRECT_TIMEOUT } else { CONNECT_TIMEOUT };
            match tokio::time::timeout(timeout, dialling).await {
                Ok(Some(reached)) => return Ok(reached),
                Ok(None) => {}
                Err(_) => {
                    tried.push(format!("none of its addresses answered within {} s", timeout.as_secs()))
                }
            }
        }
        for through in circuits.into_iter().flat_map(|through| through.iter()) {
            match self.dial_through(domain, through, &nodes).await {
                Ok(reached) => return Ok(reached),
                Err(failure) => tried.push(format!("through {through}: {}", failed(failure))),
            }
        }
        if tried.is_empty() {
            tried.push("its manifest lists no node that is valid according to this relay's clock".into());
        }
        let (domain, why) = (domain.clone(), tried.join("; "));
        Err(if at_capacity {
            PeerError::AtCapacity { domain, why }
        } else {
            PeerError::Unreachable { domain, why }
        })
    }

    /// Dials a relay by circuit through another one, with which it first establishes a session.
    pub(super) async fn dial_through(
        &self,
        domain: &Domain,
        through: &Domain,
        nodes: &[PeerId],
    ) -> Result<(PeerId, ConnectionId), DialFailure> {
        if *through == self.local.domain || through == domain {
            return Err(DialFailure::Failed("a circuit must go through a third relay".into()));
        }
        let session = self.session_directly(through).await.map_err(|error| match error {
            PeerError::AtCapacity { .. } => DialFailure::AtCapacity(error.to_string()),
            error => DialFailure::Failed(error.to_string()),
        })?;
        let at =
            self.peers.address(session.connection).ok_or_else(|| "the connection was closed".to_owned())?;
        // The observed address is necessary for hole punching and must be known before the circuit
        // is established.
        self.reachability.wait_until_observed().await;
        let circuit = circuit_address(&at, session.peer);
        let dial = |node| self.network.dial(node, vec![circuit.clone().with(Protocol::P2p(node))]);
        let mut failures: Option<DialFailure> = None;
        let failed = |failure: DialFailure| {
            failures = Some(match failures.take() {
                Some(before) => before.and(failure),
                None => failure,
            });
        };
        match first_reachable(nodes, dial, failed).await {
            Some(reached) => Ok(reached),
            None => {
                Err(failures
                    .unwrap_or_else(|| "its manifest lists no node that is valid now".to_owned().into()))
            }
        }
    }

    /// Dials with QUIC, and with TCP if QUIC fails or takes too long.
    async fn dial(&self, node: PeerId, addresses: &DialAddresses) -> Result<ConnectionId, DialFailure> {
        if addresses.quic.is_empty() {
            return self.network.dial(node, addresses.tcp.clone()).await;
        }
        let quic = self.network.dial(node, addresses.quic.clone());
        if addresses.tcp.is_empty() {
            return quic.await;
        }
        tokio::pin!(quic);
        let tcp = self.network.dial(node, addresses.tcp.clone());
        tokio::select! {
            first = &mut quic => match first {
                Ok(connection) => return Ok(connection),
                Err(quic) => return tcp.await.map_err(|tcp| quic.and(tcp)),
            },
            () = tokio::time::sleep(QUIC_HEAD_START) => {}
        }
        tokio::pin!(tcp);
        tokio::select! {
            first = &mut quic => match first {
                Ok(connection) => Ok(connection),
                Err(quic) => tcp.await.map_err(|tcp| quic.and(tcp)),
            },
            first = &mut tcp => match first {
                Ok(connection) => Ok(connection),
                Err(tcp) => quic.await.map_err(|quic| quic.and(tcp)),
            },
        }
    }
}

/// Dials nodes until one is reached. The next one is dialled when a dial fails or takes too long.
async fn first_reachable<F>(
    nodes: &[PeerId],
    dial: impl Fn(PeerId) -> F,
    mut failed: impl FnMut(DialFailure),
) -> Option<(PeerId, ConnectionId)>
where
    F: Future<Output = Result<ConnectionId, DialFailure>>,
{
    let mut waiting = nodes.iter();
    let mut dials = FuturesUnordered::new();
    loop {
        if dials.len() < MAX_NODES_AT_ONCE
            && let Some(node) = waiting.next()
        {
            let dial = dial(*node);
            dials.push(async move { (*node, dial.await) });
        }
        let more = dials.len() < MAX_NODES_AT_ONCE && waiting.len() > 0;
        tokio::select! {
            ended = dials.next() => match ended? {
                (node, Ok(connection)) => return Some((node, connection)),
                (_, Err(failure)) => failed(failure),
            },
            () = tokio::time::sleep(NODE_HEAD_START), if more => {}
        }
    }
}

fn shutting_down(domain: &Domain) -> PeerError {
    PeerError::Unreachable { domain: domain.clone(), why: "this relay is shutting down".into() }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use super::*;

    #[tokio::test]
    async fn a_node_that_never_answers_does_not_keep_the_others_from_being_dialled() {
        let nodes: Vec<PeerId> = (0..7).map(|_| PeerId::random()).collect();
        let gone = || DialFailure::Failed("gone".into());
        let mut failures = 0;
        let dial = async |node: PeerId| match nodes.iter().position(|known| *known == node) {
            Some(1) => pending().await,
            Some(6) => ready(Ok(ConnectionId::new_unchecked(6))).await,
            _ => Err(gone()),
        };
        let reached = first_reachable(&nodes, dial, |_| failures += 1).await;
        assert_eq!(reached, Some((nodes[6], ConnectionId::new_unchecked(6))));
        assert_eq!(failures, 5);
        assert_eq!(first_reachable(&[], dial, |_| ()).await, None);
    }
}
