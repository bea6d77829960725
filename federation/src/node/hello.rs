//! Hello: both relays authenticate each other before any other stream on a connection.

use std::sync::Arc;
use std::time::Duration;

use futures::AsyncReadExt;
use libp2p::swarm::ConnectionId;
use libp2p::{PeerId, Stream};
use posthouse_crypto::Verified;
use posthouse_spec::cbor::List;
use posthouse_spec::limits::{MAX_CLOCK_SKEW_MS, MAX_MANIFEST};
use posthouse_spec::manifest::Manifest;
use posthouse_spec::peer::digest::DIGEST_VERSION;
use posthouse_spec::peer::hello::{Hello, HelloResponse, MIN_PEER_VERSION, PEER_VERSION, PeerRule};
use posthouse_spec::{Domain, Millis};

use super::directory::Directory;
use super::hello_queue::HelloQueue;
use super::local_relay::LocalRelay;
use super::network::Network;
use super::peers::Peers;
use super::refusal::{StreamViolation, WRITE_TIMEOUT, penalize, report};
use super::status::HelloInfo;
use crate::behaviour::{Protocol, node_key_of};
use crate::budget::RequestKind;
use crate::codec::{FrameReader, FrameWriter};
use crate::error::PeerError;
use crate::host::{Host, HostError};
use crate::link::Violation;

/// Maximum size of a hello, bytes: a manifest and a few numbers.
const MAX_HELLO: usize = MAX_MANIFEST + 4096;
/// Maximum number of cursors in a hello. A hello with fewer contains all cursors of the relay.
pub(super) const MAX_CURSORS: usize = 16;
/// Timeout for the hello of a peer after it has opened the stream.
const READ_TIMEOUT: Duration = Duration::from_secs(5);
/// Timeout for the answer. The other relay may have to look up this one first.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(12);

/// A hello that was refused.
pub(crate) struct FailedHello {
    pub(crate) broken: StreamViolation,
    /// Relay that is responsible, if that is certain.
    pub(crate) offender: Option<Domain>,
    /// Protocol version for the refusal.
    pub(crate) version: u16,
}

/// Sends, receives and verifies hellos.
pub(crate) struct Handshake {
    pub(crate) local: Arc<LocalRelay>,
    pub(crate) host: Arc<dyn Host>,
    pub(crate) directory: Arc<Directory>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) network: Network,
    pub(crate) hello_queue: Arc<HelloQueue>,
}

impl Handshake {
    /// Sends a hello on a connection that this relay has dialled, and verifies the answer. Closes
    /// the connection if that fails.
    pub(crate) async fn initiate(
        &self,
        domain: &Domain,
        peer: PeerId,
        connection: ConnectionId,
    ) -> Result<(), PeerError> {
        let said = tokio::time::timeout(ANSWER_TIMEOUT, self.exchange(domain, peer, connection))
            .await
            .unwrap_or_else(|_| {
                Err(PeerError::Timeout { domain: domain.clone(), what: "hello", after: ANSWER_TIMEOUT })
            });
        if said.is_err() {
            self.network.close(connection).await;
        }
        said
    }

    async fn exchange(
        &self,
        domain: &Domain,
        peer: PeerId,
        connection: ConnectionId,
    ) -> Result<(), PeerError> {
        let unreachable = |why: String| PeerError::Unreachable { domain: domain.clone(), why };
        let refused = |rule, detail: String| PeerError::Refused { domain: domain.clone(), rule, detail };
        let hello = self
            .own_hello(domain)
            .await
            .map_err(|e| unreachable(format!("this relay's own store failed: {e}")))?;
        let stream = self.network.open(peer, connection, Protocol::Hello).await.map_err(unreachable)?;
        let (reading, writing) = stream.split();
        let mut writer = FrameWriter::new(writing);
        // A refusal may arrive before everything is written. It is more useful than the write
        // error.
        let written = writer.send(&hello).await;
        let answer = FrameReader::new(reading, MAX_HELLO).value::<HelloResponse>().await;
        let answer = match (answer, written) {
            (Ok(answer), _) => answer,
            (Err(_), Err(error)) => return Err(unreachable(format!("the hello could not be sent: {error}"))),
            (Err(error), Ok(())) => match error.rule() {
                Some(rule) => {
                    let violation = Violation::new(rule, format!("its hello: {error}"));
                    report(&self.peers, domain, Protocol::Hello, &violation);
                    self.penalize(domain, rule).await;
                    return Err(refused(rule, violation.detail));
                }
                None => return Err(unreachable(format!("it did not answer the hello: {error}"))),
            },
        };
        let theirs = match answer {
            HelloResponse::Hello(theirs) => theirs,
            HelloResponse::Refused(refusal) => {
                return Err(refused(refusal.rule, refusal.detail.to_string()));
            }
        };
        let checked = self.check(&theirs, peer, connection).await.and_then(|manifest| {
            if manifest.domain == *domain {
                return Ok(manifest);
            }
            let detail = format!("the node of {domain} claims to belong to {}", manifest.domain);
            Err(Violation::new(PeerRule::NotANode, detail))
        });
        let manifest = match checked {
            Ok(manifest) => manifest,
            Err(violation) => {
                report(&self.peers, domain, Protocol::Hello, &violation);
                // The node was dialled by its key from the manifest, so the relay itself is
                // responsible.
                self.penalize(domain, violation.rule).await;
                return Err(refused(violation.rule, violation.detail));
            }
        };
        self.register_session(connection, manifest, &theirs)
            .await
            .ok_or_else(|| unreachable("the connection was closed during hello".into()))
    }

    async fn penalize(&self, domain: &Domain, rule: PeerRule) {
        penalize((&self.peers, &self.network), domain, rule, 1, self.local.now()).await;
    }

    /// Receives a hello and answers it. An accepted peer has a session in [`Peers`] afterwards. An
    /// error means that the peer broke a rule; the caller sends the refusal.
    pub(crate) async fn accept(
        &self,
        stream: Stream,
        peer: PeerId,
        connection: ConnectionId,
    ) -> Result<(), FailedHello> {
        let before = self.peers.session_on(connection).map(|session| session.domain.clone());
        let (reading, writing) = stream.split();
        let mut reader = FrameReader::new(reading, MAX_HELLO);
        let received = match tokio::time::timeout(READ_TIMEOUT, reader.value::<Hello>()).await {
            Ok(Ok(hello)) => Ok(hello),
            Ok(Err(error)) => match error.rule() {
                Some(rule) => Err(Violation::new(rule, error)),
                // The peer has disconnected or the connection failed. This is not a violation.
                None => return Ok(()),
            },
            Err(_) => {
                Err(Violation::new(PeerRule::OutOfTurn, "the stream was opened, but no hello was sent"))
            }
        };
        let counted = match &received {
            Ok(hello) => Box::pin(self.count_and_check(hello, peer, connection, before)).await,
            Err(violation) => Err((violation.clone(), before)),
        };
        let manifest = match counted {
            Ok(manifest) => manifest,
            Err((violation, offender)) => {
                let claimed = received.as_ref().ok().and_then(|hello| hello.manifest.peek().ok());
                let who = claimed.map_or_else(|| peer.to_string(), |m| format!("{peer} as {}", m.domain));
                report(&self.peers, &who, Protocol::Hello, &violation);
                let version = received.map_or(MIN_PEER_VERSION, |hello| hello.max_version);
                let broken = StreamViolation::new(violation, reader.into_inner(), writing);
                return Err(FailedHello { broken, offender, version });
            }
        };
        let domain = manifest.domain.clone();
        let answer = match self.own_hello(&domain).await {
            Ok(hello) => hello,
            Err(error) => {
                tracing::error!(%domain, %error, "a hello could not be answered: the store failed");
                return Ok(());
            }
        };
        // The session is registered before the answer is sent, because the next stream of the peer
        // needs it.
        let registered = match &received {
            Ok(hello) => self.register_session(connection, manifest, hello).await,
            Err(_) => None,
        };
        if registered.is_none() {
            return Ok(());
        }
        let mut writer = FrameWriter::new(writing);
        let answering = async {
            writer.send(&HelloResponse::Hello(answer)).await?;
            writer.close().await
        };
        let answered = tokio::time::timeout(WRITE_TIMEOUT, answering).await;
        if !matches!(answered, Ok(Ok(()))) {
            tracing::debug!(%domain, "the peer disconnected before its hello was answered");
        }
        Ok(())
    }

    /// Counts a hello for its relay, and verifies it. `known` is the relay of an earlier hello on this
    /// connection. An error also names the relay that is responsible, if that is certain.
    async fn count_and_check(
        &self,
        hello: &Hello,
        peer: PeerId,
        connection: ConnectionId,
        known: Option<Domain>,
    ) -> Result<Verified<Manifest>, (Violation, Option<Domain>)> {
        let count =
            |domain: &Domain| self.check_rate(domain).map_err(|violation| (violation, Some(domain.clone())));
        // A known relay is counted first, so that its excess hellos cost neither a signature check nor the store.
        if let Some(domain) = &known {
            count(domain)?;
        }
        let manifest =
            self.check(hello, peer, connection).await.map_err(|violation| (violation, known.clone()))?;
        // Anybody can claim a domain, so a first hello counts only once it has passed the check.
        if known.is_none() {
            count(&manifest.domain)?;
        }
        Ok(manifest)
    }

    async fn register_session(
        &self,
        connection: ConnectionId,
        manifest: Verified<Manifest>,
        hello: &Hello,
    ) -> Option<()> {
        let domain = manifest.domain.clone();
        let version = hello.max_version.min(PEER_VERSION);
        let superseded = self.peers.add_session(connection, manifest, version, &hello.cursors)?;
        if !self.still_holds(connection, &domain).await {
            self.network.close(connection).await;
            return None;
        }
        if let Some(session) = self.peers.session_on(connection) {
            self.network.admit(session.peer).await;
        }
        tracing::info!(%domain, %connection, "connected to a relay");
        self.hello_queue.push(&domain, &hello.cursors);
        if hello.max_version >= DIGEST_VERSION {
            self.host.relay_connected(&domain);
        }
        for old in superseded {
            self.network.close(old).await;
        }
        if let Err(error) = self.host.keep_version(&domain, hello.max_version).await {
            tracing::warn!(%domain, %error, "the version of a relay could not be stored");
        }
        Some(())
    }

    /// Checks whether the verified data is still valid, since it may have changed during the hello.
    /// Any later change finds the registered session.
    async fn still_holds(&self, connection: ConnectionId, domain: &Domain) -> bool {
        if !self.local.permits(domain) || self.peers.conduct.cut_off(domain, self.local.now()).is_some() {
            return false;
        }
        let pinned = match self.directory.pinned(domain).await {
            Ok(Some(pinned)) => pinned,
            Ok(None) => return false,
            Err(error) => {
                tracing::error!(%domain, %error, "a hello is refused: the pinned manifest cannot be read");
                return false;
            }
        };
        self.peers.update_manifest(&pinned);
        self.peers.session_on(connection).is_some_and(|session| {
            let listed =
                node_key_of(&session.peer).is_some_and(|key| pinned.lists_node(&key, self.local.now()));
            listed && session.manifest.signed() == pinned.signed()
        })
    }

    async fn own_hello(&self, to: &Domain) -> Result<Hello, HostError> {
        let mut cursors = self.host.cursors(to).await?;
        cursors.truncate(MAX_CURSORS);
        Ok(Hello {
            min_version: MIN_PEER_VERSION,
            max_version: PEER_VERSION,
            manifest: self.local.manifest().signed().clone(),
            now: self.local.now(),
            cursors: List::new(cursors).unwrap_or_default(),
        })
    }

    /// Checks the rate limit for hellos of a relay.
    fn check_rate(&self, domain: &Domain) -> Result<(), Violation> {
        let known = self.peers.peer(domain);
        let wait = known.handle_request(RequestKind::Hello, self.local.now()).err();
        wait.map_or(Ok(()), |wait| {
            let detail = format!("too many hellos: send the next one in {wait} ms");
            Err(Violation::new(PeerRule::TooFast, detail))
        })
    }

    async fn check(
        &self,
        hello: &Hello,
        peer: PeerId,
        connection: ConnectionId,
    ) -> Result<Verified<Manifest>, Violation> {
        let claimed = hello.manifest.peek().map_err(|e| Violation::new(PeerRule::Malformed, e))?.domain;
        let now = self.local.now();
        check_version(hello)?;
        check_clock(&self.local.domain, now, &claimed, hello.now)?;
        if !self.local.permits(&claimed) {
            let detail = format!("the operator of {} does not federate with {claimed}", self.local.domain);
            return Err(Violation::new(PeerRule::NotAllowed, detail));
        }
        if let Some(violation) = self.peers.conduct.cut_off(&claimed, now) {
            return Err(violation);
        }
        if let Some(session) = self.peers.session_on(connection).filter(|s| s.domain != claimed) {
            let detail = format!("{} has already said hello on this connection", session.domain);
            return Err(Violation::new(PeerRule::OutOfTurn, detail));
        }
        let manifest = self.directory.check_presented(&claimed, &hello.manifest).await?;
        let listed = node_key_of(&peer).is_some_and(|key| manifest.lists_node(&key, now));
        if claimed == self.local.domain || !listed {
            let detail =
                format!("the node {peer} is not listed in the manifest of {claimed}, or not at this time");
            return Err(Violation::new(PeerRule::NotANode, detail));
        }
        let versions = (hello.min_version, hello.max_version);
        self.peers.peer(&claimed).record_hello(HelloInfo { at: now, versions, clock: hello.now });
        Ok(manifest)
    }
}

fn check_version(hello: &Hello) -> Result<(), Violation> {
    let (lowest, highest) = (hello.min_version.max(MIN_PEER_VERSION), hello.max_version.min(PEER_VERSION));
    if lowest <= highest {
        return Ok(());
    }
    let (min, max) = (hello.min_version, hello.max_version);
    let detail = format!(
        "versions {min} to {max} were offered, this relay supports {MIN_PEER_VERSION} to {PEER_VERSION}"
    );
    Err(Violation::new(PeerRule::Version, detail))
}

fn check_clock(local: &Domain, ours: Millis, other: &Domain, theirs: Millis) -> Result<(), Violation> {
    let apart = ours.abs_diff(theirs);
    if apart <= MAX_CLOCK_SKEW_MS {
        return Ok(());
    }
    let how = if theirs > ours { "ahead of" } else { "behind" };
    let detail = format!(
        "the clock of {other} is {} s {how} the clock of {local}; {} s are allowed. Correct the clock that \
         is wrong",
        apart / 1000,
        MAX_CLOCK_SKEW_MS / 1000
    );
    Err(Violation::new(PeerRule::ClockSkew, detail))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_off_by_a_day_is_named_with_its_owner() {
        let local: Domain = "a.example".parse().expect("a domain");
        let other: Domain = "b.example".parse().expect("a domain");
        let day = 24 * 60 * 60 * 1000;
        let ahead = check_clock(&local, Millis(day), &other, Millis(2 * day)).expect_err("a day");
        assert_eq!(ahead.rule, PeerRule::ClockSkew);
        assert!(ahead.detail.contains("b.example is 86400 s ahead of"), "{ahead}");
        let behind = check_clock(&local, Millis(2 * day), &other, Millis(day)).expect_err("a day");
        assert!(behind.detail.contains("behind"), "{behind}");
        assert!(check_clock(&local, Millis(day), &other, Millis(day + MAX_CLOCK_SKEW_MS)).is_ok());
    }
}
