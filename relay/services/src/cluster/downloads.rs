//! Downloads of files from the shared storage. The owner only says whether a client may read; the bytes do not pass it.
//!
//! Everything else is forwarded: ranges, redirects, and chunks that are missing or damaged.

use std::sync::Arc;

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::header::{ACCEPT_RANGES, RANGE};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse as _, Response};
use axum::routing::any;
use bytes::Bytes;
use futures::TryStreamExt as _;
use posthouse_crypto::chunk_name;
use posthouse_relay_store::blocking;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

use super::forward::forward;
use super::owner::{Owner, Port};
use crate::blobs::storage::{ChunkKey, ChunkStorage};
use crate::blobs::traffic::Traffic;

/// Maximum chunks in memory. Further downloads pass the owner.
const MAX_CHUNKS: usize = 64;
/// Size above which a stored object cannot be a chunk, bytes.
const MAX_SIZE: u64 = 2 * 1024 * 1024;

#[derive(Clone)]
struct Downloads {
    owner: Owner,
    storage: ChunkStorage,
    permits: Arc<Semaphore>,
}

/// A chunk that counts towards the limit until it is sent.
struct HeldChunk {
    bytes: Vec<u8>,
    _permit: OwnedSemaphorePermit,
}

impl AsRef<[u8]> for HeldChunk {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

/// Returns the router that serves chunks from `storage` if the owner permits it.
pub fn router(owner: &Owner, storage: ChunkStorage) -> Router {
    let state = Downloads { owner: owner.clone(), storage, permits: Arc::new(Semaphore::new(MAX_CHUNKS)) };
    Router::new().route("/v1/blobs/{blob}/{chunk}", any(download)).with_state(state)
}

async fn download(State(node): State<Downloads>, request: Request) -> Response {
    let (parts, body) = request.into_parts();
    if parts.method == Method::GET
        && !parts.headers.contains_key(RANGE)
        && let Some(chunk) = node.read(Request::from_parts(parts.clone(), Body::empty())).await
    {
        Traffic::Downloaded.count(chunk.len());
        return ([(ACCEPT_RANGES, "bytes")], chunk).into_response();
    }
    forward(&node.owner, Port::Clients, Request::from_parts(parts, body)).await
}

impl Downloads {
    async fn read(&self, request: Request) -> Option<Bytes> {
        let (blob, chunk) = request.uri().path().strip_prefix("/v1/blobs/")?.split_once('/')?;
        let key = ChunkKey { blob: blob.parse().ok()?, chunk: chunk.parse().ok()? };
        let (answer, _) = self.owner.send(Port::Nodes, request, Instant::now()).await?;
        if answer.status() != StatusCode::NO_CONTENT {
            return None;
        }
        let permit = Arc::clone(&self.permits).try_acquire_owned().ok()?;
        let read = self.storage.get(&key, None).await.ok()?.filter(|read| read.size <= MAX_SIZE)?;
        let bytes = read.bytes.try_collect::<Vec<_>>().await.ok()?.concat();
        let check = move || {
            (chunk_name(&bytes) == key.chunk).then(|| Bytes::from_owner(HeldChunk { bytes, _permit: permit }))
        };
        blocking::run(check).await.ok()?
    }
}
