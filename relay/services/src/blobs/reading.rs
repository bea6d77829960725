//! Reads chunks for clients and for other relays.

use std::sync::Arc;

use bytes::Bytes;
use futures::stream::BoxStream;
use futures::{StreamExt as _, TryStreamExt as _};
use posthouse_crypto::BlobToken;
use posthouse_spec::client::Refusal;
use posthouse_spec::limits::MAX_BLOB_CHUNK;
use posthouse_spec::{AccountId, BlobName, Domain};
use url::Url;

use super::service::{Blobs, LIST, expected_len, unavailable};
use super::storage::ChunkKey;
use super::traffic::Traffic;
use crate::accounts::service::store_failed;
use crate::budget::Turn;
use crate::error::{ApiError, ApiResult};

/// A chunk, or a part of it, for a reader.
pub struct ChunkBody {
    /// Length of the whole chunk, bytes.
    pub len: u64,
    /// The bytes from the requested position on.
    pub bytes: BoxStream<'static, Result<Bytes, std::io::Error>>,
}

/// A part of a download. The download counts for its account until the connection has sent the last one.
struct UnsentPart {
    bytes: Bytes,
    _turn: Arc<Turn>,
}

impl AsRef<[u8]> for UnsentPart {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

/// How a stored chunk is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReadMode {
    /// The whole chunk. The relay checks its hash, and deletes it if it is damaged.
    Checked,
    /// From this position on. Only the reader checks the hash, which saves the relay most of its work.
    From(u64),
}

impl ReadMode {
    /// Returns the mode that checks as much as is possible from a position on.
    #[must_use]
    pub fn checked_from(offset: u64) -> Self {
        if offset == 0 { Self::Checked } else { Self::From(offset) }
    }

    fn offset(self) -> u64 {
        match self {
            Self::Checked => 0,
            Self::From(offset) => offset,
        }
    }
}

impl Blobs {
    /// Returns a chunk: from this relay, or from one of the relays in `from`. What comes from another relay is always checked.
    ///
    /// # Errors
    /// The token is wrong, or no relay has the chunk.
    pub async fn get(
        &self,
        reader: AccountId,
        blob: BlobName,
        chunk: BlobName,
        token: &BlobToken,
        mode: ReadMode,
        from: &[Domain],
    ) -> ApiResult<ChunkBody> {
        let turn = Arc::new(self.inner.downloads.take(reader).await);
        let mut body = match self.own_chunk(blob, chunk, token, mode).await? {
            Some(body) => body,
            None => self.pull(reader, blob, chunk, token, mode.offset(), self.other_relays(from)?).await?,
        };
        let send = move |bytes: Bytes| {
            Traffic::Downloaded.count(bytes.len());
            Bytes::from_owner(UnsentPart { bytes, _turn: Arc::clone(&turn) })
        };
        body.bytes = body.bytes.map_ok(send).boxed();
        Ok(body)
    }

    fn other_relays(&self, from: &[Domain]) -> ApiResult<Vec<Domain>> {
        let own = self.inner.store.domain();
        let others: Vec<_> = from.iter().filter(|domain| *domain != own).cloned().collect();
        if others.is_empty() {
            let detail = "this relay does not have the file: it has expired, or was deleted";
            return Err(ApiError::new(Refusal::NotFound, detail));
        }
        Ok(others)
    }

    /// Checks that this relay knows a blob, and that the token is its own.
    pub(crate) async fn may_read(&self, blob: &BlobName, token: &BlobToken) -> ApiResult<bool> {
        let stored = self.inner.store.blob_token(blob).await.map_err(store_failed(LIST))?;
        Ok(stored == Some(token.hash()))
    }

    /// Returns a URL from which a client can download a chunk itself, if this relay has the chunk in a bucket that permits it.
    pub async fn download_url(
        &self,
        blob: BlobName,
        chunk: BlobName,
        token: &BlobToken,
    ) -> ApiResult<Option<Url>> {
        if !self.inner.storage.may_redirect() || !self.may_read(&blob, token).await? {
            return Ok(None);
        }
        let url = self.inner.storage.download_url(&ChunkKey { blob, chunk }).await;
        url.map_err(|error| unavailable(&error))
    }

    /// Returns a chunk that this relay has; `None` if it lacks it, or the token is wrong.
    pub(crate) async fn own_chunk(
        &self,
        blob: BlobName,
        chunk: BlobName,
        token: &BlobToken,
        mode: ReadMode,
    ) -> ApiResult<Option<ChunkBody>> {
        if !self.may_read(&blob, token).await? {
            return self.check_not_refused(&blob).await.map(|()| None);
        }
        let key = ChunkKey { blob, chunk };
        let found = self.inner.storage.get(&key, Some(mode.offset()..u64::MAX)).await;
        let Some(read) = found.map_err(|error| unavailable(&error))? else { return Ok(None) };
        let is_possible = mode.offset() < read.size && read.size <= MAX_BLOB_CHUNK as u64;
        if !is_possible || mode == ReadMode::Checked {
            // The row lists all chunks, so it is long for a large file.
            let row = self.inner.store.blob(&blob).await.map_err(store_failed(LIST))?;
            let expected = row.and_then(|row| expected_len(&row, &chunk));
            if read.size == 0 || expected.is_some_and(|expected| expected as u64 != read.size) {
                self.delete_damaged(&key).await;
                return Ok(None);
            }
        }
        let bytes = match mode {
            ReadMode::Checked => self.checked(key, read.bytes),
            ReadMode::From(_) => read.bytes.map_err(std::io::Error::other).boxed(),
        };
        Ok(Some(ChunkBody { len: read.size, bytes }))
    }
}
