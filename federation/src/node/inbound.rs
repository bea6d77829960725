//! Server for inbound streams. Each stream runs in its own task; their number is limited.

use std::sync::Arc;
use std::time::Duration;

use futures::AsyncReadExt;
use libp2p::Stream;
use libp2p::swarm::ConnectionId;
use posthouse_spec::limits::MAX_PEER_FRAME;
use posthouse_spec::peer::MailbagResponse;
use posthouse_spec::peer::hello::{MIN_PEER_VERSION, PeerRule};
use posthouse_spec::{Cbor, Domain};
use tokio::sync::mpsc;

use super::hello::{FailedHello, Handshake};
use super::lane_receiver::LaneReceiver;
use super::network::Network;
use super::peers::{Peers, Session, wait_for_session};
use super::refusal::{
    Answer, StreamViolation, WRITE_TIMEOUT, broken_rule, disconnect, penalize, refuse, report,
};
use super::tasks::Tasks;
use super::{blobs, ephemerals};
use crate::behaviour::{Admission, InboundStream, Protocol};
use crate::budget::RequestKind;
use crate::codec::{FrameError, FrameReader, FrameWriter};
use crate::conduct::Treatment;
use crate::host::Host;
use crate::link::Violation;

/// Maximum number of streams of all peers that wait to be served. Further ones are reset.
pub(crate) const MAX_WAITING: usize = 1024;
/// Timeout for the first byte and for further progress of a request, and timeout for the answer of
/// this relay.
const READ_TIMEOUT: Duration = Duration::from_secs(15);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(30);
/// Delay of the answer to a request for an unknown account. It is hardly noticeable after a typing
/// error, and makes it slow to guess names.
const UNKNOWN_ACCOUNT_DELAY: Duration = Duration::from_millis(250);
/// Timeout for the hello that this relay itself is sending on the same connection.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);

/// Serves inbound streams.
pub(crate) struct InboundServer {
    pub(crate) host: Arc<dyn Host>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) network: Network,
    pub(crate) handshake: Arc<Handshake>,
    pub(crate) lane_receiver: LaneReceiver,
    pub(crate) tasks: Tasks,
}

impl InboundServer {
    /// Serves streams until the node ends.
    pub(crate) async fn run(self: Arc<Self>, mut inbound: mpsc::Receiver<InboundStream>) {
        while let Some(Some(inbound)) = self.tasks.cancel.run_until_cancelled(inbound.recv()).await {
            let this = Arc::clone(&self);
            drop(self.tasks.spawn(async move { this.serve(inbound).await }));
        }
    }

    async fn serve(&self, inbound: InboundStream) {
        let InboundStream { peer, connection, protocol, stream, admission, resets } = inbound;
        if resets > 0 {
            self.record_early_violation(connection, PeerRule::TooManyStreams, resets).await;
        }
        // The permit is released when this function returns.
        let _permit = match admission {
            Admission::Admitted(permit) => permit,
            Admission::Reset => return,
            Admission::Refused(_permit) => {
                let detail = "more streams are open than one peer may have: close some first";
                let violation = Violation::new(PeerRule::TooManyStreams, detail);
                return self.reject(&peer, connection, protocol, stream, &violation).await;
            }
        };
        if !self.is_admitted(connection).await {
            return;
        }
        if protocol == Protocol::Hello {
            // A hello may be interrupted when the node ends.
            let handling = self.handle_hello(stream, peer, connection);
            let _ = self.tasks.cancel.run_until_cancelled(handling).await;
            return;
        }
        let Some(session) = self.session(connection).await else {
            let violation = Violation::new(PeerRule::NoHello, "say hello on this connection first");
            return self.reject(&peer, connection, protocol, stream, &violation).await;
        };
        if !self.handshake.local.permits(&session.domain) {
            let detail = format!("the operator of {} does not federate with it", self.handshake.local.domain);
            let violation = Violation::new(PeerRule::NotAllowed, detail);
            return self.reject(&peer, connection, protocol, stream, &violation).await;
        }
        let served = match protocol {
            Protocol::Deliver => self.lane_receiver.serve(stream, &session).await,
            Protocol::Room => {
                let host = &*self.host;
                let domain = &session.domain;
                let room = |request| host.room(domain, request);
                self.answer(stream, (protocol, RequestKind::Room), room, &session).await
            }
            Protocol::Mailbag => {
                let host = &*self.host;
                let domain = &session.domain;
                let version = session.version;
                let mailbag = async |request| match host.mailbag(domain, request).await {
                    MailbagResponse::Rejected(mut refusal) => {
                        refusal.rule = refusal.rule.for_version(version);
                        MailbagResponse::Rejected(refusal)
                    }
                    answer => answer,
                };
                self.answer(stream, (protocol, RequestKind::Mailbag), mailbag, &session).await
            }
            Protocol::Ephemeral => {
                let now = self.handshake.local.now();
                ephemerals::receive(&*self.host, &self.peers, &session, stream, now).await
            }
            Protocol::Blob => {
                let budget = async |kind| self.wait_for_budget(&session, kind).await;
                blobs::serve(&*self.host, &session, stream, budget).await
            }
            Protocol::Keys | Protocol::Hello => {
                let host = &*self.host;
                let domain = &session.domain;
                let keys = |request| host.keys(domain, request);
                self.answer(stream, (protocol, RequestKind::Keys), keys, &session).await
            }
        };
        if let Err(broken) = served {
            report(&self.peers, &session.domain, protocol, &broken.violation);
            // The violation is recorded before the refusal is sent, which may take long, and for
            // the relay of this session, because the connection may be replaced meanwhile.
            self.penalize(&session.domain, broken.violation.rule, 1).await;
            broken.refuse(protocol, session.version).await;
        }
    }

    async fn handle_hello(&self, stream: Stream, peer: libp2p::PeerId, connection: ConnectionId) {
        let Err(failed) = self.handshake.accept(stream, peer, connection).await else { return };
        let FailedHello { broken, offender, version } = failed;
        let rule = broken.violation.rule;
        match offender {
            Some(domain) => self.penalize(&domain, rule, 1).await,
            None => self.record_early_violation(connection, rule, 1).await,
        }
        broken.refuse(Protocol::Hello, version).await;
        if rule == PeerRule::CutOff {
            self.network.expel(connection).await;
        }
    }

    /// Delays the stream of a slowed relay. Returns `false` for a relay that is cut off, and closes
    /// its connections.
    async fn is_admitted(&self, connection: ConnectionId) -> bool {
        let Some(session) = self.peers.session_on(connection) else { return true };
        match self.peers.conduct.treatment(&session.domain, self.handshake.local.now()) {
            Treatment::Normal => true,
            Treatment::Slowed(ms) => {
                let waiting = tokio::time::sleep(Duration::from_millis(ms));
                self.tasks.cancel.run_until_cancelled(waiting).await.is_some()
            }
            Treatment::CutOff(_) => {
                disconnect(&self.peers, &self.network, &session.domain).await;
                false
            }
        }
    }

    /// Waits until the rate limit permits the request. Refuses it if too many requests wait.
    async fn wait_for_budget(&self, session: &Session, kind: RequestKind) -> Result<(), Violation> {
        let peer = self.peers.peer(&session.domain);
        match peer.handle_request(kind, self.handshake.local.now()) {
            Ok(0) => Ok(()),
            Ok(wait) => {
                tokio::time::sleep(Duration::from_millis(wait)).await;
                Ok(())
            }
            Err(wait) => {
                let detail = format!("too many requests: try again in {wait} ms");
                Err(Violation::new(PeerRule::TooFast, detail))
            }
        }
    }

    /// Returns the session of a connection. On a connection that this relay has dialled, waits for
    /// its own hello.
    async fn session(&self, connection: ConnectionId) -> Option<Arc<Session>> {
        if let Some(session) = self.peers.session_on(connection) {
            return Some(session);
        }
        let mut watch = self.peers.awaited_session(connection)?;
        tokio::time::timeout(HELLO_TIMEOUT, wait_for_session(&mut watch, Option::is_some)).await.ok()?
    }

    async fn reject(
        &self,
        peer: &libp2p::PeerId,
        connection: ConnectionId,
        protocol: Protocol,
        stream: Stream,
        violation: &Violation,
    ) {
        let session = self.peers.session_on(connection);
        let who = session.as_ref().map_or_else(|| peer.to_string(), |session| session.domain.to_string());
        report(&self.peers, who, protocol, violation);
        let version = session.map_or(MIN_PEER_VERSION, |session| session.version);
        // The violation is recorded first, so that a peer cannot delay it by not reading the
        // refusal.
        self.record_early_violation(connection, violation.rule, 1).await;
        refuse(stream, protocol, violation, version).await;
    }

    /// Records violations on a connection. After hello the relay is penalized; before hello the
    /// connection is closed after too many.
    async fn record_early_violation(&self, connection: ConnectionId, rule: PeerRule, times: u32) {
        if let Some(session) = self.peers.session_on(connection) {
            self.penalize(&session.domain, rule, times).await;
        } else if self.peers.record_early_violation(connection, times) {
            tracing::warn!(%connection, "an unknown peer broke too many rules; its connection is closed");
            self.network.expel(connection).await;
        }
    }

    async fn penalize(&self, domain: &Domain, rule: PeerRule, times: u32) {
        penalize((&self.peers, &self.network), domain, rule, times, self.handshake.local.now()).await;
    }

    async fn answer<Q, A, F>(
        &self,
        stream: Stream,
        (protocol, kind): (Protocol, RequestKind),
        service: impl FnOnce(Q) -> F,
        session: &Session,
    ) -> Result<(), StreamViolation>
    where
        Q: Cbor,
        A: Answer,
        F: Future<Output = A>,
    {
        let (reading, writing) = stream.split();
        let large_frames = Arc::clone(&self.peers.peer(&session.domain).large_frames);
        let mut reader = FrameReader::new(reading, MAX_PEER_FRAME)
            .with_large_frame_permits(large_frames)
            .with_activity(&session.activity)
            .with_timeout(READ_TIMEOUT);
        let reading = reader.value::<Q>();
        let Some(read) = self.tasks.cancel.run_until_cancelled(reading).await else { return Ok(()) };
        let refusal = match read {
            Ok(request) => match self.wait_for_budget(session, kind).await {
                Ok(()) => match tokio::time::timeout(ANSWER_TIMEOUT, service(request)).await {
                    Ok(answer) => {
                        // The violation is recorded before the answer is sent, as everywhere.
                        if let Some(violation) = broken_rule(&answer) {
                            report(&self.peers, &session.domain, protocol, &violation);
                            self.penalize(&session.domain, violation.rule, 1).await;
                        }
                        if answer.is_unknown_account() {
                            tokio::time::sleep(UNKNOWN_ACCOUNT_DELAY).await;
                        }
                        let writer = FrameWriter::new(writing).with_activity(&session.activity);
                        if writer.finish(&answer, WRITE_TIMEOUT).await.is_err() {
                            tracing::debug!(domain = %session.domain, "the peer disconnected before it was answered");
                        }
                        return Ok(());
                    }
                    Err(_) => Violation::new(PeerRule::Unavailable, "no answer in time: try again later"),
                },
                Err(too_fast) => too_fast,
            },
            Err(FrameError::Late { received: 0 }) => {
                Violation::new(PeerRule::OutOfTurn, "the stream was opened, but no request was sent")
            }
            // A slow or interrupted connection is not the peer's fault.
            Err(late @ FrameError::Late { .. }) => Violation::new(PeerRule::Unavailable, late),
            Err(error) => match error.rule() {
                Some(rule) => Violation::new(rule, error),
                // The peer has disconnected, so no refusal can be sent.
                None => return Ok(()),
            },
        };
        let broken = StreamViolation::new(refusal, reader.into_inner(), writing);
        if broken.violation.rule != PeerRule::Unavailable {
            return Err(broken);
        }
        broken.refuse(protocol, session.version).await;
        Ok(())
    }
}
