//! The request with which an upload begins and ends.

use std::sync::Arc;

use posthouse_spec::BlobName;
use posthouse_spec::Millis;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::http::{Base64, BlobAnnouncement, BlobStatus};
use reqwest::Method;

use crate::context::Context;
use crate::error::{ClientError, VaultError};
use crate::model::file::StoredFile;

/// Announces a file with all its chunks. Returns which of them the relay lacks.
pub(crate) async fn announce(
    context: &Context,
    file: &StoredFile,
    shape: BlobShape,
    chunks: &[BlobName],
) -> Result<BlobStatus, ClientError> {
    let announcement = BlobAnnouncement {
        blob: file.blob,
        length: shape.content(),
        token: file.secret.0.read_token().hash(),
        chunks: Base64(chunks.iter().flat_map(|chunk| *chunk.as_bytes()).collect()),
    };
    context.relay.ask(&context.owner, "upload a file", Method::POST, "/v1/blobs", Some(&announcement)).await
}

/// Uploads a file of one chunk, unless the relay has it. Returns until when the relay keeps it.
pub(crate) async fn upload_chunk(
    context: &Context,
    file: &StoredFile,
    sealed: Vec<u8>,
) -> Result<Millis, ClientError> {
    let shape = BlobShape::of_file(file.size)
        .ok_or_else(|| VaultError::Content("the length of a file".to_owned()))?;
    let BlobStatus { missing, expires } = announce(context, file, shape, &[file.blob]).await?;
    if missing.is_empty() {
        return Ok(expires);
    }
    let path = format!("/v1/blobs/{0}/{0}", file.blob);
    let transfers = Arc::clone(&context.transfers);
    context.relay.put_chunk(&context.owner, &path, sealed.into(), move |_| transfers.note_progress()).await?;
    Ok(announce(context, file, shape, &[file.blob]).await?.expires)
}
