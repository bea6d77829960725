//! The request with which an upload begins and ends.

use posthouse_spec::BlobName;
use posthouse_spec::blob::BlobShape;
use posthouse_spec::client::http::{Base64, BlobAnnouncement, BlobStatus};
use reqwest::Method;

use crate::context::Context;
use crate::error::ClientError;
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
