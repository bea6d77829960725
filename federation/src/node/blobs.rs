//! Chunks of blobs, which one relay reads from another one. The bytes are passed on as they arrive.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::io::{ReadHalf, WriteHalf};
use futures::{AsyncReadExt, StreamExt as _};
use libp2p::Stream;
use posthouse_spec::Domain;
use posthouse_spec::cbor::Octets;
use posthouse_spec::limits::{MAX_BLOB_PART, MAX_DETAIL};
use posthouse_spec::peer::blob::{BlobFrame, BlobRefusal, BlobRequest};
use posthouse_spec::peer::hello::{BLOB_VERSION, PeerRule};
use tokio::sync::OwnedSemaphorePermit;

use super::connector::Connector;
use super::peers::{Peers, Session};
use super::refusal::{StreamViolation, WRITE_TIMEOUT};
use crate::behaviour::Protocol;
use crate::budget::RequestKind;
use crate::codec::{FrameReader, FrameWriter};
use crate::error::PeerError;
use crate::host::Service;
use crate::link::Violation;

/// Maximum size of a frame, bytes: a part with its head, or a refusal.
const MAX_FRAME: usize = MAX_BLOB_PART + MAX_DETAIL + 64;
/// Time without a byte after which a transfer is given up. A slow transfer has no time limit.
const SILENCE: Duration = Duration::from_secs(30);

/// Answer of another relay to a request for a chunk.
pub enum BlobAnswer {
    /// The relay sends the chunk.
    Found(BlobDownload),
    /// The relay does not have it, or does not send it.
    Refused(BlobRefusal),
}

/// A chunk that another relay is sending.
pub struct BlobDownload {
    len: u64,
    session: Arc<Session>,
    peers: Arc<Peers>,
    reader: FrameReader<ReadHalf<Stream>>,
    // Closing this half early would end the stream on some transports.
    _writer: FrameWriter<WriteHalf<Stream>>,
    _permits: [OwnedSemaphorePermit; 2],
}

impl BlobDownload {
    /// Returns the length of the whole chunk, bytes.
    #[must_use]
    pub fn chunk_len(&self) -> u64 {
        self.len
    }

    /// Returns the next bytes. The caller knows from the length when to stop.
    ///
    /// # Errors
    /// The connection was lost, nothing arrived for a while, or the other relay broke a rule.
    pub async fn next(&mut self) -> Result<Bytes, PeerError> {
        match next_frame(&mut self.reader, &self.peers, &self.session).await? {
            BlobFrame::Part(bytes) => Ok(bytes.into_bytes()),
            BlobFrame::Refused(refusal) => Err(unreachable(&self.session, refusal.detail)),
            BlobFrame::Found(_) | BlobFrame::Rejected(_) => {
                Err(unreachable(&self.session, "it sent something other than the requested chunk"))
            }
        }
    }
}

fn unreachable(session: &Session, why: impl std::fmt::Display) -> PeerError {
    PeerError::Unreachable { domain: session.domain.clone(), why: why.to_string() }
}

async fn next_frame(
    reader: &mut FrameReader<ReadHalf<Stream>>,
    peers: &Peers,
    session: &Session,
) -> Result<BlobFrame, PeerError> {
    // A closed connection does not wake the readers of its streams on every transport.
    tokio::select! {
        frame = reader.value::<BlobFrame>() => frame.map_err(|error| unreachable(session, error)),
        () = peers.until_closed(session.connection) => Err(unreachable(session, "the connection was closed")),
    }
}

/// Requests a chunk from another relay.
pub(super) async fn request(
    connector: &Connector,
    domain: &Domain,
    request: &BlobRequest,
) -> Result<BlobAnswer, PeerError> {
    // First, so that a relay which the policy refuses gets no state.
    connector.session(domain).await?;
    let peer = connector.peers.peer(domain);
    let (blobs, exchanges) = (Arc::clone(&peer.blobs), Arc::clone(&peer.exchanges));
    // The semaphores are never closed, so permits are always granted.
    let (Ok(blob), Ok(exchange)) = (blobs.acquire_owned().await, exchanges.acquire_owned().await) else {
        return Err(PeerError::AtCapacity {
            domain: domain.clone(),
            why: "the node is shutting down".to_owned(),
        });
    };
    let session = connector.session(domain).await?;
    if session.version < BLOB_VERSION {
        let detail = format!("{domain} does not support files: its operator should upgrade");
        return Err(PeerError::Refused { domain: domain.clone(), rule: PeerRule::Version, detail });
    }
    let opening = connector.network.open(session.peer, session.connection, Protocol::Blob);
    let stream = opening.await.map_err(|why| unreachable(&session, why))?;
    let (reading, writing) = stream.split();
    let mut writer = FrameWriter::new(writing).with_timeout(WRITE_TIMEOUT);
    writer.send(request).await.map_err(|error| unreachable(&session, error))?;
    let mut reader = FrameReader::new(reading, MAX_FRAME).with_timeout(SILENCE);
    match next_frame(&mut reader, &connector.peers, &session).await? {
        BlobFrame::Found(len) => {
            let peers = Arc::clone(&connector.peers);
            let download =
                BlobDownload { len, session, peers, reader, _writer: writer, _permits: [blob, exchange] };
            Ok(BlobAnswer::Found(download))
        }
        BlobFrame::Refused(refusal) => Ok(BlobAnswer::Refused(refusal)),
        BlobFrame::Rejected(refusal) => {
            let (rule, detail) = (refusal.rule, refusal.detail.to_string());
            Err(PeerError::Refused { domain: domain.clone(), rule, detail })
        }
        BlobFrame::Part(_) => Err(unreachable(&session, "it sent a part before the chunk's length")),
    }
}

/// Sends a chunk to another relay that requests it. An error means that the peer broke a rule.
pub(super) async fn serve(
    host: &dyn Service,
    session: &Session,
    stream: Stream,
    budget: impl AsyncFnOnce(RequestKind) -> Result<(), Violation>,
) -> Result<(), StreamViolation> {
    let (reading, writing) = stream.split();
    let mut reader = FrameReader::new(reading, MAX_FRAME).with_timeout(SILENCE);
    let broken = match reader.value::<BlobRequest>().await {
        Ok(request) => match budget(RequestKind::Blob).await {
            Ok(()) => {
                let mut writer = FrameWriter::new(writing).with_timeout(SILENCE);
                if let Err(error) = send(host, session, request, &mut writer).await {
                    tracing::debug!(domain = %session.domain, %error, "a chunk was not sent to its end");
                }
                return Ok(());
            }
            Err(too_fast) => too_fast,
        },
        Err(error) => match error.rule() {
            Some(rule) => Violation::new(rule, error),
            None => return Ok(()),
        },
    };
    Err(StreamViolation::new(broken, reader.into_inner(), writing))
}

async fn send(
    host: &dyn Service,
    session: &Session,
    request: BlobRequest,
    writer: &mut FrameWriter<WriteHalf<Stream>>,
) -> std::io::Result<()> {
    let mut chunk = match host.blob(&session.domain, request).await {
        Ok(chunk) => chunk,
        Err(refusal) => {
            writer.send(&BlobFrame::Refused(refusal)).await?;
            return writer.close().await;
        }
    };
    writer.feed(&BlobFrame::Found(chunk.len)).await?;
    while let Some(bytes) = chunk.bytes.next().await {
        let mut bytes = bytes.map_err(std::io::Error::other)?;
        while !bytes.is_empty() {
            let part = bytes.split_to(bytes.len().min(MAX_BLOB_PART));
            let part = Octets::new(part).map_err(std::io::Error::other)?;
            writer.feed(&BlobFrame::Part(part)).await?;
        }
    }
    writer.close().await
}
