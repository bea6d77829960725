//! Reaction to broken rules: log and metrics, penalties, and refusals in the format of each
//! protocol.

use std::time::Duration;

use futures::AsyncReadExt;
use futures::io::{ReadHalf, WriteHalf};
use libp2p::{PeerId, Stream};
use posthouse_spec::cbor::Text;
use posthouse_spec::client::Refusal;
use posthouse_spec::peer::hello::{HelloResponse, PeerRefusal, PeerRule};
use posthouse_spec::peer::{BlobFrame, KeysResponse, MailbagResponse, ReceiptFrame, RoomResponse};
use posthouse_spec::{Cbor, Domain, Millis};

use super::network::Network;
use super::peers::Peers;
use crate::behaviour::Protocol;
use crate::codec::FrameWriter;
use crate::conduct::{Treatment, penalty};
use crate::link::Violation;

/// Timeout for one write. After it the peer is considered disconnected.
pub(crate) const WRITE_TIMEOUT: Duration = Duration::from_secs(15);
/// Maximum time and number of bytes for which a refused stream is still read, so that a reset does
/// not discard the refusal.
const LINGER: Duration = Duration::from_secs(1);
const LINGER_BYTES: u64 = 64 * 1024;

/// A violation on a stream, before the refusal is sent.
pub(crate) struct StreamViolation {
    pub(crate) violation: Violation,
    /// The stream for the refusal, if it is still usable.
    pub(crate) stream: Option<Box<Stream>>,
}

impl StreamViolation {
    /// Creates a violation from the two halves of the stream.
    pub(crate) fn new(violation: Violation, reading: ReadHalf<Stream>, writing: WriteHalf<Stream>) -> Self {
        Self { violation, stream: reading.reunite(writing).ok().map(Box::new) }
    }

    /// Sends the refusal for this protocol version and closes the stream.
    pub(crate) async fn refuse(self, protocol: Protocol, version: u16) {
        if let Some(stream) = self.stream {
            refuse(*stream, protocol, &self.violation, version).await;
        }
    }
}

/// Response to a request.
pub(crate) trait Answer: Cbor {
    /// Returns the refusal if the response says that the peer broke a rule.
    fn rejection(&self) -> Option<&PeerRefusal>;

    /// Checks whether the request was for an unknown account.
    fn is_unknown_account(&self) -> bool {
        false
    }
}

impl Answer for RoomResponse {
    fn rejection(&self) -> Option<&PeerRefusal> {
        if let Self::Rejected(refusal) = self { Some(refusal) } else { None }
    }
}

impl Answer for KeysResponse {
    fn rejection(&self) -> Option<&PeerRefusal> {
        if let Self::Rejected(refusal) = self { Some(refusal) } else { None }
    }

    fn is_unknown_account(&self) -> bool {
        matches!(self, Self::Refused(refusal) if refusal.reason == Refusal::UnknownAccount)
    }
}

impl Answer for MailbagResponse {
    fn rejection(&self) -> Option<&PeerRefusal> {
        if let Self::Rejected(refusal) = self { Some(refusal) } else { None }
    }
}

/// Returns the violation if the response says that the peer broke a rule that costs penalty points.
pub(crate) fn broken_rule(answer: &impl Answer) -> Option<Violation> {
    let refusal = answer.rejection().filter(|refusal| penalty(refusal.rule) > 0)?;
    Some(Violation::new(refusal.rule, &refusal.detail))
}

/// Logs and counts a violation. The log level is reduced if there are very many.
pub(crate) fn report(peers: &Peers, peer: impl std::fmt::Display, protocol: Protocol, violation: &Violation) {
    let (protocol, rule, detail) = (protocol.name(), violation.rule.name(), &violation.detail);
    if peers.may_report() {
        tracing::warn!(%peer, protocol, rule, detail, "a peer broke a rule");
    } else {
        tracing::debug!(%peer, protocol, rule, detail, "a peer broke a rule, one of many");
    }
    metrics::counter!("posthouse_peer_refusals_total", "rule" => violation.rule.name()).increment(1);
}

/// Sends a refusal for this protocol version and closes the stream.
pub(crate) async fn refuse(stream: Stream, protocol: Protocol, violation: &Violation, version: u16) {
    let rule = violation.rule.for_version(version);
    let refusal = PeerRefusal { rule, detail: Text::clipped(&violation.detail) };
    let (mut reading, writing) = stream.split();
    let mut writer = FrameWriter::new(writing);
    let sending = async {
        match protocol {
            Protocol::Hello => writer.send(&HelloResponse::Refused(refusal)).await,
            Protocol::Deliver => writer.send(&ReceiptFrame::Refused(refusal)).await,
            Protocol::Room => writer.send(&RoomResponse::Rejected(refusal)).await,
            Protocol::Keys => writer.send(&KeysResponse::Rejected(refusal)).await,
            Protocol::Mailbag => writer.send(&MailbagResponse::Rejected(refusal)).await,
            Protocol::Blob => writer.send(&BlobFrame::Rejected(refusal)).await,
            // Ephemerals have no answer.
            Protocol::Ephemeral => Ok(()),
        }?;
        writer.close().await
    };
    // A refusal that the peer does not read is lost.
    let sent = tokio::time::timeout(WRITE_TIMEOUT, sending).await;
    if matches!(sent, Ok(Ok(()))) {
        let mut rest = (&mut reading).take(LINGER_BYTES);
        let mut nowhere = futures::io::sink();
        let draining = futures::io::copy(&mut rest, &mut nowhere);
        let _ = tokio::time::timeout(LINGER, draining).await;
    }
}

/// Records `times` violations of a rule by a relay, and disconnects it if it is cut off.
pub(super) async fn penalize(
    (peers, network): (&Peers, &Network),
    domain: &Domain,
    rule: PeerRule,
    times: u32,
    now: Millis,
) {
    if matches!(peers.conduct.record_violation(domain, rule, times, now), Treatment::CutOff(_)) {
        disconnect(peers, network, domain).await;
    }
}

/// Reports and penalizes a neighbour that has sent an invalid gossip message.
pub(super) async fn penalize_gossip(
    (peers, network): (&Peers, &Network),
    from: PeerId,
    why: &str,
    now: Millis,
) {
    let domain = peers.domain_of(from);
    let who = domain.as_ref().map_or_else(|| from.to_string(), ToString::to_string);
    let rule = PeerRule::BadGossip.name();
    tracing::warn!(peer = who, protocol = "gossip", rule, detail = why, "a peer broke a rule");
    metrics::counter!("posthouse_peer_refusals_total", "rule" => rule).increment(1);
    if let Some(domain) = domain {
        penalize((peers, network), &domain, PeerRule::BadGossip, 1, now).await;
    }
}

/// Closes all connections with a relay that is cut off.
pub(super) async fn disconnect(peers: &Peers, network: &Network, domain: &Domain) {
    for connection in peers.connections_of(|other| other == domain) {
        network.expel(connection).await;
    }
}
