//! Other relays, as far as chunks are read from them.

use async_trait::async_trait;
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::{self, BoxStream};
use posthouse_federation::{BlobAnswer, PeerError};
use posthouse_spec::peer::blob::{BlobRefusal, BlobRequest};
use posthouse_spec::{AccountId, Domain, Millis};

use crate::error::ApiResult;
use crate::network::Network;

/// Relays from which chunks are read.
#[async_trait]
pub(super) trait Sources: Send + Sync {
    /// Looks a relay up for an account, unless it is known.
    async fn find(&self, by: AccountId, relay: &Domain, now: Millis) -> ApiResult<()>;

    /// Requests a chunk from a relay.
    async fn request(&self, relay: &Domain, request: &BlobRequest) -> Result<SourceAnswer, PeerError>;
}

/// Answer of a relay.
pub(super) enum SourceAnswer {
    /// The relay sends the chunk.
    Found {
        /// Length of the whole chunk, bytes.
        len: u64,
        /// The bytes from the requested position on. The stream does not end by itself.
        bytes: BoxStream<'static, Result<Bytes, PeerError>>,
    },
    /// The relay does not have it, or does not send it.
    Refused(BlobRefusal),
}

#[async_trait]
impl Sources for Network {
    async fn find(&self, by: AccountId, relay: &Domain, now: Millis) -> ApiResult<()> {
        self.discover_peer(by, relay, now).await
    }

    async fn request(&self, relay: &Domain, request: &BlobRequest) -> Result<SourceAnswer, PeerError> {
        Ok(match self.blob(relay, request).await? {
            BlobAnswer::Found(download) => {
                let len = download.chunk_len();
                let next = |mut download: posthouse_federation::BlobDownload| async {
                    Some((download.next().await, download))
                };
                SourceAnswer::Found { len, bytes: stream::unfold(download, next).boxed() }
            }
            BlobAnswer::Refused(refusal) => SourceAnswer::Refused(refusal),
        })
    }
}
