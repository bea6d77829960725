//! Requests to other relays: one stream for each, with a limit for simultaneous requests.

use std::sync::Arc;
use std::time::Duration;

use futures::AsyncReadExt;
use posthouse_spec::limits::{MAX_PEER_FRAME, MAX_ROOM_RESPONSE};
use posthouse_spec::peer::hello::{MIN_PEER_VERSION, PeerRefusal, PeerRule};
use posthouse_spec::peer::{
    KeysRequest, KeysResponse, MailbagRequest, MailbagResponse, RoomRequest, RoomResponse,
};
use posthouse_spec::{Cbor, Domain};
use tokio::time::Instant;

use super::connector::Connector;
use super::peers::{Session, wait_for_session};
use super::refusal::{penalize, report};
use crate::behaviour::Protocol;
use crate::codec::{FrameError, FrameReader, FrameWriter, transfer_time};
use crate::error::PeerError;
use crate::link::Violation;

/// Timeout for a request, including the connection attempt.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// Maximum number of attempts. A request is repeated on a new session if the previous one failed;
/// every request can be repeated.
const MAX_ATTEMPTS: usize = 3;
/// Time for which a request waits for a relay that is down. The dial goes on, for the next request. A client does its other work
/// only after the answer, and the relay may be gone for good.
const DOWN_TIMEOUT: Duration = Duration::from_secs(2);

/// Sends requests to other relays.
#[derive(Clone)]
pub(crate) struct Requests {
    pub(crate) connector: Connector,
}

/// Reason why an attempt failed.
enum Failed {
    /// The session is no longer usable.
    SessionLost(String),
    Error(PeerError),
}

impl Requests {
    pub(crate) async fn keys(
        &self,
        domain: &Domain,
        request: &KeysRequest,
    ) -> Result<KeysResponse, PeerError> {
        let check = |answer| match answer {
            KeysResponse::Rejected(refusal) => Err(refusal),
            answer => Ok(answer),
        };
        let what = "a request for keys";
        in_time(
            domain,
            what,
            Box::pin(self.ask(domain, Protocol::Keys, what, request.since(), request, check)),
        )
        .await
    }

    pub(crate) async fn room(
        &self,
        domain: &Domain,
        request: &RoomRequest,
    ) -> Result<RoomResponse, PeerError> {
        let check = |answer| match answer {
            RoomResponse::Rejected(refusal) => Err(refusal),
            answer => Ok(answer),
        };
        let what = "a request about a room";
        let exchange = Box::pin(self.ask(domain, Protocol::Room, what, request.since(), request, check));
        // These can have megabytes. With a fixed timeout, they would start again for ever on a slow link.
        let sent = match request {
            RoomRequest::Commit(upload) => upload.to_cbor().len(),
            RoomRequest::Entrance(_) | RoomRequest::Decisions(_) => 0,
            _ => return in_time(domain, what, exchange).await,
        };
        tokio::select! {
            answer = exchange => answer,
            after = self.until_stalled(domain, sent) => Err(PeerError::Timeout { domain: domain.clone(), what, after }),
        }
    }

    /// Waits as long as a request of `sent` bytes may take on a slow link, with a large answer. Returns that time.
    async fn until_stalled(&self, domain: &Domain, sent: usize) -> Duration {
        let (began, peer) = (Instant::now(), self.connector.peers.peer(domain));
        let mut allowed = REQUEST_TIMEOUT + transfer_time(sent);
        let longest = allowed + transfer_time(MAX_ROOM_RESPONSE);
        loop {
            tokio::time::sleep_until(began + allowed).await;
            if allowed >= longest || !peer.session().is_some_and(|session| session.activity.is_transferring())
            {
                return allowed;
            }
            allowed += REQUEST_TIMEOUT;
        }
    }

    pub(crate) async fn mailbag(
        &self,
        domain: &Domain,
        request: &MailbagRequest,
    ) -> Result<MailbagResponse, PeerError> {
        let check = |answer| match answer {
            MailbagResponse::Rejected(refusal) => Err(refusal),
            answer => Ok(answer),
        };
        let what = "a request about mailbags";
        in_time(
            domain,
            what,
            Box::pin(self.ask(domain, Protocol::Mailbag, what, MIN_PEER_VERSION, request, check)),
        )
        .await
    }

    async fn ask<Q: Cbor + Sync, A: Cbor>(
        &self,
        domain: &Domain,
        protocol: Protocol,
        what: &'static str,
        since: u16,
        request: &Q,
        check: impl Fn(A) -> Result<A, PeerRefusal>,
    ) -> Result<A, PeerError> {
        let peer = self.connector.peers.peer(domain);
        // The semaphores are never closed, so permits are always granted.
        let _permits = (peer.requests.acquire().await, peer.exchanges.acquire().await);
        let mut why = String::new();
        for _ in 0..MAX_ATTEMPTS {
            let dial = self.connector.session(domain);
            let session = match peer.lasting_failure() {
                Some(error) => tokio::time::timeout(DOWN_TIMEOUT, dial).await.unwrap_or(Err(error))?,
                None => dial.await?,
            };
            if session.version < since {
                // The other relay would consider the request a broken rule.
                let detail = format!(
                    "{what} needs version {since} of the protocol, and {domain} supports {}: \
                         its operator should upgrade",
                    session.version
                );
                let rule = PeerRule::Version;
                return Err(PeerError::Refused { domain: domain.clone(), rule, detail });
            }
            match self.exchange(&session, protocol, request, &check).await {
                Ok(answer) => return Ok(answer),
                Err(Failed::Error(error)) => return Err(error),
                Err(Failed::SessionLost(reason)) => why = reason,
            }
        }
        Err(PeerError::Unreachable { domain: domain.clone(), why })
    }

    async fn exchange<Q: Cbor, A: Cbor>(
        &self,
        session: &Arc<Session>,
        protocol: Protocol,
        request: &Q,
        check: &impl Fn(A) -> Result<A, PeerRefusal>,
    ) -> Result<A, Failed> {
        let network = &self.connector.network;
        let stream = match network.open(session.peer, session.connection, protocol).await {
            Ok(stream) => stream,
            // The stream has waited behind a large frame, which a new connection would have to start again.
            Err(why) if session.activity.is_transferring() => return Err(Failed::SessionLost(why)),
            Err(why) => {
                // A connection on which no stream can be opened is useless.
                network.close(session.connection).await;
                self.wait_until_replaced(session).await;
                return Err(Failed::SessionLost(why));
            }
        };
        let (reading, writing) = stream.split();
        let mut writer = FrameWriter::new(writing).with_activity(&session.activity);
        // A refusal may arrive before everything is written. It is more useful than the write
        // error.
        let written = async {
            writer.send(request).await?;
            writer.close().await
        };
        let written = written.await;
        let refused =
            |rule, detail| Failed::Error(PeerError::Refused { domain: session.domain.clone(), rule, detail });
        let large_frames = Arc::clone(&self.connector.peers.peer(&session.domain).large_answers);
        let limit = if protocol == Protocol::Room { MAX_ROOM_RESPONSE } else { MAX_PEER_FRAME };
        let mut reader = FrameReader::new(reading, limit)
            .with_large_frame_permits(large_frames)
            .with_activity(&session.activity);
        // If this side closes the connection, for example a circuit after a direct connection was
        // established, yamux does not wake the readers of its streams.
        let answer = tokio::select! {
            answer = reader.value::<A>() => answer,
            () = self.connector.peers.until_closed(session.connection) => Err(FrameError::Ended),
        };
        let answer = match answer {
            Ok(answer) => answer,
            Err(error) => match error.rule() {
                Some(rule) => {
                    let violation = Violation::new(rule, format!("its answer: {error}"));
                    let Connector { peers, local, .. } = &self.connector;
                    report(peers, &session.domain, protocol, &violation);
                    penalize((peers, network), &session.domain, rule, 1, local.now()).await;
                    return Err(refused(rule, violation.detail));
                }
                None => {
                    let why = written.err().map_or_else(|| error.to_string(), |e| e.to_string());
                    return Err(Failed::SessionLost(why));
                }
            },
        };
        match check(answer) {
            Ok(answer) => Ok(answer),
            // The other relay has lost the session, so hello is necessary again.
            Err(refusal) if refusal.rule == PeerRule::NoHello => {
                network.close(session.connection).await;
                self.wait_until_replaced(session).await;
                Err(Failed::SessionLost(refusal.detail.to_string()))
            }
            Err(refusal) => Err(refused(refusal.rule, refusal.detail.to_string())),
        }
    }

    /// Waits until the session of a closed connection is no longer current.
    async fn wait_until_replaced(&self, session: &Session) {
        let mut watch = self.connector.peers.peer(&session.domain).watch();
        let other = |current: &Option<Arc<Session>>| {
            current.as_ref().is_none_or(|current| current.connection != session.connection)
        };
        wait_for_session(&mut watch, other).await;
    }
}

/// Limits an exchange to [`REQUEST_TIMEOUT`].
async fn in_time<A>(
    domain: &Domain,
    what: &'static str,
    exchange: impl Future<Output = Result<A, PeerError>>,
) -> Result<A, PeerError> {
    let answer = tokio::time::timeout(REQUEST_TIMEOUT, exchange).await;
    answer
        .unwrap_or_else(|_| Err(PeerError::Timeout { domain: domain.clone(), what, after: REQUEST_TIMEOUT }))
}
